#pragma once
// What runs in a cluster at one moment, as game days need to know it.

#include <string>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::kubernetes {

// The nodes, and the pods and Services of these namespaces, each sorted by name. Pods that have
// ended are left out. ConfigMaps among the objects give the files of pods, and more servers that
// they call. It knows nothing of agents.
v1::ClusterState cluster_state(const Objects& objects, const std::vector<std::string>& namespaces);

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
