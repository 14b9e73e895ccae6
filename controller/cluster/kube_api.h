#pragma once
// The calls that the controller makes to the API of a Kubernetes cluster. Each ends within seconds.
// Thread rule: any thread.
//
// Errors: not_found; denied (a missing right); conflict (the object has changed); timed_out (the
// server asks for a longer pause than a call may wait); unavailable.

#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/controller.pb.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::controller {

// A kind as the API's paths have it: pods, nodes, services, configmaps, endpointslices, events,
// deployments, statefulsets or daemonsets.
struct ObjectName {
  std::string kind;
  std::string space = {};  // empty for a node, or for a list over all namespaces
  std::string name = {};   // empty for a list
};

// The label selector and the field selector of a list, such as "app=web" and "spec.nodeName=a".
struct ListFilter {
  std::string labels = {};
  std::string fields = {};

  auto operator<=>(const ListFilter&) const = default;
};

class KubeApi {
 public:
  using Json = kubernetes::Json;

  virtual ~KubeApi() = default;

  using Visit = std::function<void(Json)>;

  // Gives each object to `visit`, with its `kind`, and keeps none.
  virtual Status for_each(const ObjectName& objects, const ListFilter& filter,
                          const Visit& visit) = 0;
  // The same as an array, for short lists.
  Result<Json> list(const ObjectName& objects, const std::string& labels);
  virtual Status create(const ObjectName& objects, const Json& object) = 0;
  virtual Result<Json> get(const ObjectName& object) = 0;
  // A JSON merge patch. `name` may end with a subresource, such as /scale.
  virtual Status patch(const ObjectName& object, const Json& changes) = 0;
  // With `at_once`, its containers get one second to end, and otherwise their usual time.
  virtual Status delete_pod(const ObjectName& pod, const std::string& uid, bool at_once) = 0;
  // False if a disruption budget forbids it.
  virtual Result<bool> evict_pod(const ObjectName& pod, const std::string& uid) = 0;
};

// Visits the items of one page of a list while it parses them. Gives the token of the next page,
// which is empty after the last one.
Result<std::string> read_list_page(const std::string& page, const std::string& kind,
                                   const KubeApi::Visit& visit);

// "StatefulSet" for "statefulsets"; empty for a kind that ObjectName does not list.
std::string kind_of_resource(const std::string& resource);

// Asks the API server that the environment of a pod names, with the token in this folder.
Result<std::unique_ptr<KubeApi>> api_of_service_account(const std::string& folder);
// Runs the `kubectl` on the PATH. It evicts nothing.
Result<std::unique_ptr<KubeApi>> api_of_kubectl();

inline Result<std::unique_ptr<KubeApi>> open_kube_api(const v1::ClusterAccess& access) {
  return access.service_account().empty() ? api_of_kubectl()
                                          : api_of_service_account(access.service_account());
}

}  // namespace chokepoint::controller
