// Drains the nodes of the chosen pods in turn, as an upgrade of the cluster does.
//
// It evicts all pods of the allowed namespaces, except those of DaemonSets and those that nothing
// would replace. Evictions respect disruption budgets. The next node follows when the pods are
// gone. While a replacement fits on no other node, the cordon stays for that node's share of the
// time: maintenance takes a while.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "base/wall_clock.h"
#include "controller/cluster/action.h"
#include "controller/cluster/object_changes.h"
#include "controller/cluster/pod_choice.h"
#include "gameday/plan/primitives.h"
#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::controller {
namespace {

constexpr double kEvictAgainAfter = 1;  // seconds

bool is_evicted_by_drain(const v1::ClusterPod& pod) {
  const std::string kind = kubernetes::ObjectPath(pod.workload()).middle;
  return kind != "daemonset" && kind != "pod" && kind != "node";
}

class NodeDrain final : public ClusterAction {
 public:
  NodeDrain(const ActionContext& context, v1::ClusterFault fault)
      : cluster_(context.cluster), fault_(std::move(fault)) {}

  Result<std::vector<std::string>> preview(const v1::ClusterState& now) override {
    if (Status chosen = choose_nodes(now); !chosen) return chosen.error();
    return std::vector{fmt::format("cordon and drain {} in turn", fmt::join(nodes_, ", "))};
  }

  Result<Stage> advance(const v1::ClusterState& now, double at_s) override {
    if (nodes_.empty()) {
      if (Status chosen = choose_nodes(now); !chosen) return chosen.error();
    }
    const ChosenPods pods = chosen_pods(fault_.pods(), now);
    restarts_.see(pods);
    if (turn_ == nodes_.size())
      return settling_.is_settled(pods, at_s) ? Stage::finished : Stage::active;
    if (Status held = hold_cordon(at_s); !held) return held.error();
    const Result<bool> is_empty = evict_pods(now, at_s);
    if (!is_empty) return is_empty.error();
    if (!*is_empty) return Stage::active;
    drained_ = turn_ + 1;
    if (waits_for_node(pods, at_s)) return Stage::active;
    if (Status ended = end_cordon(); !ended) return ended.error();
    ++turn_;
    return Stage::active;
  }

  Result<bool> revert(const v1::ClusterState& /*latest*/, double /*at_s*/) override {
    const Status ended = end_cordon();
    return ended ? Result<bool>(true) : ended.error();
  }

  v1::Touched touched() const override {
    v1::Touched touched;
    touched.set_unit("pods");
    touched.set_count(evicted_.size());
    v1::Census& census = *touched.add_census();
    census.set_unit("nodes");
    census.set_hit(static_cast<std::uint32_t>(begun_));
    census.set_total(static_cast<std::uint32_t>(nodes_.size()));
    census.set_restarts(restarts_.total());
    if (drained_ == nodes_.size()) return touched;
    census.set_gap(blocked_pod_.empty()
                       ? fmt::format("the drain of {} had not ended", nodes_[drained_])
                       : fmt::format("a disruption budget forbade the eviction of {} from {}",
                                     blocked_pod_, nodes_[drained_]));
    census.set_cure(blocked_pod_.empty() ? "play the fault for longer"
                                         : "add a replica, or loosen the budget");
    return touched;
  }

 private:
  Status choose_nodes(const v1::ClusterState& now) {
    if (!cluster_.has_own_controller()) return needs_chart("drain a node");
    if (!now.may_change_nodes()) {
      return Error{.code = Code::denied,
                   .message = "this controller may not cordon nodes",
                   .hint = "install the chart with --set nodes=true; nothing was touched"};
    }
    const Result<ChosenPods> pods = living_pods(fault_.pods(), now);
    if (!pods) return pods.error();
    std::set<std::string> nodes;
    for (const v1::ClusterPod* pod : *pods) {
      if (is_evicted_by_drain(*pod)) nodes.insert(pod->node());
    }
    nodes_.assign(nodes.begin(), nodes.end());
    pods_before_ = pods->size();
    settling_ = Settling(pods_before_);
    if (!nodes_.empty()) return Ok{};
    return Error{.message =
                     "a drain evicts neither the pods of a DaemonSet nor those without an owner"};
  }

  ObjectName present_node() const { return {.kind = "nodes", .name = nodes_[turn_]}; }

  Status hold_cordon(double at_s) {
    if (!turn_began_s_) {
      turn_began_s_ = at_s;
      ++begun_;
      may_be_cordoned_ = true;  // also if the answer gets lost
      const Result<bool> is_ours =
          cordon(cluster_.api(), nodes_[turn_], seconds_since_1970() + fault_.duration() - at_s);
      if (!is_ours) return is_ours.error();
      may_be_cordoned_ = *is_ours;
      return Ok{};
    }
    const Result<bool> stands =
        may_be_cordoned_ ? is_changed(cluster_.api(), present_node()) : true;
    if (!stands || *stands) return Ok{};
    return Error{.code = Code::conflict, .message = "somebody uncordoned " + nodes_[turn_]};
  }

  Status end_cordon() {
    if (may_be_cordoned_) {
      if (Status ended = revert_change(cluster_.api(), present_node()); !ended) return ended;
    }
    may_be_cordoned_ = false;
    turn_began_s_.reset();
    return Ok{};
  }

  // Whether no pod to evict is left on the node.
  Result<bool> evict_pods(const v1::ClusterState& now, double at_s) {
    const bool is_due = at_s >= next_evictions_s_;
    if (is_due) {
      next_evictions_s_ = at_s + kEvictAgainAfter;
      blocked_pod_.clear();
    }
    // This look may be older than the cordon.
    bool is_empty = turn_began_s_ != at_s;
    for (const v1::ClusterPod& pod : now.pods()) {
      if (pod.node() != nodes_[turn_] || !is_evicted_by_drain(pod)) continue;
      is_empty = false;
      if (!is_due || !pod.is_alive()) continue;
      const Status evicted =
          cluster_.api().evict_pod({"pods", pod.namespace_(), pod.name()}, pod.uid());
      if (evicted) {
        evicted_.insert(pod.uid());
      } else if (evicted.error().code == Code::conflict) {
        blocked_pod_ = pod.name();
      } else if (evicted.error().code != Code::not_found) {
        return evicted.error();
      }
    }
    return is_empty;
  }

  bool waits_for_node(const ChosenPods& pods, double at_s) const {
    const double share_s = (fault_.duration() - kAgentMargin) / static_cast<double>(nodes_.size());
    const bool has_time =
        turn_ + 1 == nodes_.size() || at_s < share_s * static_cast<double>(turn_ + 1);
    return has_time &&
           std::cmp_less(std::ranges::count_if(pods, &v1::ClusterPod::is_alive), pods_before_);
  }

  LiveCluster& cluster_;
  const v1::ClusterFault fault_;
  std::vector<std::string> nodes_;
  std::size_t turn_ = 0;     // the position of the present node
  std::size_t begun_ = 0;    // nodes
  std::size_t drained_ = 0;  // nodes
  std::optional<double> turn_began_s_;
  std::size_t pods_before_ = 0;
  bool may_be_cordoned_ = false;
  double next_evictions_s_ = 0;
  std::set<std::string> evicted_;  // by UID
  std::string blocked_pod_;        // at the latest evictions
  Settling settling_;
  RestartCounter restarts_;
};

}  // namespace

std::unique_ptr<ClusterAction> make_node_drain(const ActionContext& context,
                                               v1::ClusterFault fault) {
  return std::make_unique<NodeDrain>(context, std::move(fault));
}

}  // namespace chokepoint::controller
