#include "gameday/plan/local_data.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "gameday/plan/chosen_pods.h"
#include "gameday/plan/faults/primitives.h"
#include "gameday/plan/phrases.h"
#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::controller {
namespace {

ChosenPods removed_pods(const v1::ClusterFault& fault, const v1::ClusterState& cluster,
                        const Tolerations& tolerations = {}) {
  constexpr double kDefaultToleration = 300;  // seconds that a pod stays on an unreachable node
  if (fault.has_drain()) {
    const std::vector<std::string> nodes = drained_nodes(fault.pods(), cluster);
    ChosenPods pods;
    for (const v1::ClusterPod& pod : cluster.pods()) {
      if (std::ranges::binary_search(nodes, pod.node()) && is_evicted_by_drain(pod))
        pods.push_back(&pod);
    }
    return pods;
  }
  ChosenPods pods = chosen_pods(fault.pods(), cluster);
  if (!fault.has_each()) return pods;
  std::erase_if(pods, [&](const v1::ClusterPod* pod) {
    const double stays_s =
        tolerations.contains(pod->uid()) ? tolerations.at(pod->uid()) : kDefaultToleration;
    const bool evicts = fault.whole_nodes() && fault.duration() - kAgentMargin > stays_s;
    return !evicts || kubernetes::ObjectPath(pod->workload()).middle == "daemonset";
  });
  return pods;
}

}  // namespace

bool keeps_data_of(const v1::ClusterFault& fault, const v1::ClusterPod& pod) {
  const bool is_named =
      std::ranges::contains(fault.pods().names(), pod.namespace_() + "/" + pod.name()) ||
      (std::ranges::contains(fault.pods().workloads(), pod.workload()) &&
       !std::ranges::contains(fault.bloat().other_readers(), pod.workload()));
  return !pod.local_data().empty() && !is_named && !fault.deletes_local_data();
}

std::string local_data_text(const v1::ClusterPod& pod) {
  return fmt::format("{}/{} ({})", pod.namespace_(), pod.name(), fmt::join(pod.local_data(), ", "));
}

std::string spared_for_data(const v1::ClusterPod& pod) {
  return fmt::format("{} was spared, because it has local data in {}", pod.name(),
                     fmt::join(pod.local_data(), " and "));
}

LocalData local_data_of(const v1::ClusterFault& fault, const v1::ClusterState& cluster) {
  LocalData data;
  for (const v1::ClusterPod* pod : removed_pods(fault, cluster)) {
    if (pod->is_alive() && !pod->local_data().empty())
      (keeps_data_of(fault, *pod) ? data.kept : data.deleted).push_back(local_data_text(*pod));
  }
  return data;
}

Status check_evictions(const v1::ClusterFault& fault, const v1::ClusterState& cluster,
                       const Tolerations& tolerations) {
  if (!fault.has_each() || fault.deletes_local_data()) return Ok{};
  std::vector<std::string> lost;
  for (const v1::ClusterPod* pod : removed_pods(fault, cluster, tolerations)) {
    if (kubernetes::ObjectPath(pod->workload()).middle == "pod") {
      lost.push_back(fmt::format("the pod {} (nothing replaces it)", pod->name()));
    } else if (keeps_data_of(fault, *pod)) {
      lost.push_back("the local data of " + local_data_text(*pod));
    }
  }
  if (lost.empty()) return Ok{};
  return Error{
      .code = Code::denied,
      .message =
          "Kubernetes evicts the pods of a node that is cut off for so long, which would delete " +
          words::some_of(lost),
      .hint = fmt::format(
          "shorten the fault to their `tolerationSeconds`, by default with --for 5min; {}",
          kAllowDataLoss)};
}

}  // namespace chokepoint::controller
