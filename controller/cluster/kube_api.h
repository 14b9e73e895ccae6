#pragma once
// The calls that the controller makes to the API of a Kubernetes cluster. Each ends within seconds.
// Thread rule: any thread.
//
// Errors: not_found; denied (a missing right); conflict (the object has changed, or a disruption
// budget forbids an eviction); unavailable.

#include <memory>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/controller.pb.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::controller {

// A kind as the API's paths have it: pods, nodes, services, configmaps, deployments, statefulsets
// or daemonsets.
struct ObjectName {
  std::string kind;
  std::string space = {};  // empty for a node
  std::string name = {};   // empty for a list
};

class KubeApi {
 public:
  using Json = kubernetes::Json;

  virtual ~KubeApi() = default;

  // An array of objects, each with its `kind`. With a `label`, only those that have it.
  virtual Result<Json> list(const ObjectName& objects, const std::string& label) = 0;
  virtual Result<Json> get(const ObjectName& object) = 0;
  // A JSON merge patch. `name` may end with a subresource, such as /scale.
  virtual Status patch(const ObjectName& object, const Json& changes) = 0;
  // Its containers get one second to end.
  virtual Status delete_pod(const ObjectName& pod, const std::string& uid) = 0;
  virtual Status evict_pod(const ObjectName& pod, const std::string& uid) = 0;
};

// Asks the API server that the environment of a pod names, with the token in this folder.
Result<std::unique_ptr<KubeApi>> api_of_service_account(const std::string& folder);
// Runs the `kubectl` on the PATH. It evicts nothing.
Result<std::unique_ptr<KubeApi>> api_of_kubectl();

inline Result<std::unique_ptr<KubeApi>> open_kube_api(const v1::ClusterAccess& access) {
  return access.service_account().empty() ? api_of_kubectl()
                                          : api_of_service_account(access.service_account());
}

}  // namespace chokepoint::controller
