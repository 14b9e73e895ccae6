#include "gameday/plan/chosen_pods.h"

#include <algorithm>
#include <set>

#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::controller {

ChosenPods chosen_pods(const v1::PodChoice& choice, const v1::ClusterState& cluster) {
  const auto allows = [](const auto& list, const std::string& value) {
    return list.empty() || std::ranges::contains(list, value);
  };
  ChosenPods pods;
  for (const v1::ClusterPod& pod : cluster.pods()) {
    const v1::ClusterNode* node = find_node(cluster, pod.node());
    if (allows(choice.workloads(), pod.workload()) &&
        allows(choice.names(), pod.namespace_() + "/" + pod.name()) &&
        (choice.places().empty() || (node != nullptr && kubernetes::is_in_places(*node, choice))))
      pods.push_back(&pod);
  }
  return pods;
}

const v1::ClusterNode* find_node(const v1::ClusterState& cluster, const std::string& name) {
  const auto found = std::ranges::lower_bound(cluster.nodes(), name, {}, &v1::ClusterNode::name);
  return found != cluster.nodes().end() && found->name() == name ? &*found : nullptr;
}

bool is_evicted_by_drain(const v1::ClusterPod& pod) {
  const std::string kind = kubernetes::ObjectPath(pod.workload()).middle;
  return kind != "daemonset" && kind != "pod" && kind != "node";
}

std::vector<std::string> drained_nodes(const v1::PodChoice& choice,
                                       const v1::ClusterState& cluster) {
  std::set<std::string> nodes;
  for (const v1::ClusterPod* pod : chosen_pods(choice, cluster)) {
    if (pod->is_alive() && is_evicted_by_drain(*pod)) nodes.insert(pod->node());
  }
  return {nodes.begin(), nodes.end()};
}

bool runs_to_completion(const v1::ClusterPod& pod) {
  const std::string kind = kubernetes::ObjectPath(pod.workload()).middle;
  return kind == "job" || kind == "workflow" || kind == "taskrun";
}

}  // namespace chokepoint::controller
