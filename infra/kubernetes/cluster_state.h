#pragma once
// What runs in a cluster at one moment, as game days need to know it.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::kubernetes {

// The nodes, and the pods and Services of these namespaces, each sorted by name. Pods that have
// ended are left out. ConfigMaps among the objects give the files of pods, and more servers that
// they call. EndpointSlices give the parts of the platform. It knows nothing of agents.
v1::ClusterState cluster_state(const Objects& objects, const std::vector<std::string>& namespaces);

// Makes the same state from one pod at a time, so that nobody must hold the JSON of all pods.
class StateReader {
 public:
  // `objects` has all but the pods, and must outlive the reader.
  StateReader(const Objects& objects, const std::vector<std::string>& namespaces);

  void add_pod(Json pod);
  void add_pod(const Object& object);
  // Call it once.
  v1::ClusterState take();

 private:
  struct Service {
    v1::ClusterService* state;
    Selector selector;
    std::vector<const Json*> ports = {};  // in the order of `state`
  };

  const Objects& objects_;
  v1::ClusterState state_;
  std::vector<Service> services_;                                       // those that select pods
  std::map<std::pair<std::string, std::string>, v1::ClusterPod> pods_;  // by name and namespace
  std::map<std::string, std::set<std::uint32_t>> served_;               // target ports by workload
};

// The annotation of a pod template with which `kubectl rollout restart` replaces the pods.
inline constexpr const char* kRestartedAt = "kubectl.kubernetes.io/restartedAt";

// The name of a node as it stands in the name of its agent, with dashes for dots.
std::string node_key(std::string name);

// Whether one of the `places` is its zone, or its name in either spelling.
bool is_in_places(const v1::ClusterNode& node, const v1::PodChoice& choice);

// The Service with this address or DNS name, as a pod in `from_space` would write it. Without that
// namespace, a bare name must be the only one. Null if there is none.
const v1::ClusterService* find_service(const v1::ClusterState& cluster, const std::string& host,
                                       const std::string& from_space);

// The parts of NAMESPACE/KIND/NAME, or of NAMESPACE/CONFIGMAP/KEY. Missing ones are empty.
struct ObjectPath {
  explicit ObjectPath(const std::string& text);

  std::string space;
  std::string middle;
  std::string last;
};

}  // namespace chokepoint::kubernetes
