// A fault that the agents play in each chosen pod, also in those that start while it lasts.
//
// Whole nodes are cut off before their pods. Otherwise a kubelet could still report that its pods
// fail their probes, and Services would drop them sooner than after a real loss.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <random>
#include <set>
#include <utility>

#include "controller/cluster/action.h"
#include "controller/cluster/agent_parts.h"
#include "controller/cluster/pod_choice.h"
#include "controller/cluster/tally.h"
#include "controller/probes/one_line.h"
#include "gameday/plan/local_data.h"
#include "infra/kubernetes/cluster_state.h"
#include "scenarios/model/pod_address.h"
#include "scenarios/model/protected_ports.h"

namespace chokepoint::controller {
namespace {

constexpr double kToPreview = 6;  // seconds
constexpr const char* kCheckCluster = "`chokepoint check --cluster` says where agents cannot run";

// A kill begins with what a crashed program looks like to its peers.
v1::PrimitiveFault fault_in_each_pod(const v1::ClusterFault& whole) {
  v1::PrimitiveFault fault = whole.each();
  fault.set_duration(whole.has_kill() ? whole.duration()
                                      : std::min(fault.duration(), whole.duration()));
  if (!whole.has_kill()) return fault;
  fault.mutable_packet_reject()->set_interface(PodAddress{kEachPod, kEachPod}.name());
  fault.mutable_packet_reject()->set_direction(v1::DIRECTION_BOTH);
  return fault;
}

Result<Tolerations> read_tolerations(LiveCluster& cluster) {
  Tolerations seconds;
  const auto read = [&](const KubeApi::Json& pod) {
    for (const KubeApi::Json& one : kubernetes::at(pod, {"spec", "tolerations"})) {
      const std::string key = kubernetes::text(kubernetes::at(one, "key"));
      const std::string effect = kubernetes::text(kubernetes::at(one, "effect"));
      if ((!key.empty() && key != "node.kubernetes.io/unreachable") || effect.ends_with("Schedule"))
        continue;
      seconds.emplace(kubernetes::text(kubernetes::at(pod, {"metadata", "uid"})),
                      one.contains("tolerationSeconds")
                          ? kubernetes::number(one["tolerationSeconds"])
                          : HUGE_VAL);
    }
  };
  for (const std::string& space : cluster.access().namespaces()) {
    if (const Status listed = cluster.api().for_each({"pods", space}, {}, read); !listed)
      return listed.error();
  }
  return seconds;
}

class PodFaults final : public ClusterAction {
 public:
  PodFaults(const ActionContext& context, const std::string& id, v1::ClusterFault fault)
      : context_(context),
        fault_(std::move(fault)),
        each_(fault_in_each_pod(fault_)),
        target_(PodAddress::parse(target_name(each_)).value_or(PodAddress())),
        parts_(context.registry, part_prefix(id)) {}

  Result<std::vector<std::string>> preview(const v1::ClusterState& now) override {
    if (target_.pod != kEachPod) return Error{.message = "the fault must name the pod */*"};
    if (Status allowed = check_nodes(now); !allowed) return allowed.error();
    if (fault_.whole_nodes()) {
      const Result<Tolerations> stays = read_tolerations(context_.cluster);
      const Status safe = stays ? check_evictions(fault_, now, *stays) : stays.error();
      if (!safe) return safe.error();
    }
    const Result<ChosenPods> pods = living_pods(fault_.pods(), now);
    if (!pods) return pods.error();
    std::vector<std::pair<std::string, v1::ToAgent>> orders;
    std::optional<Error> refusal;
    const unsigned turn = std::random_device()();
    const auto ask = [&](const v1::ClusterNode& node, const v1::PrimitiveFault& fault) {
      v1::ToAgent& order = orders.emplace_back(node.agent(), v1::ToAgent()).second;
      order.set_order(fmt::format("plan-{:08x}-{}", turn, orders.size()));
      *order.mutable_plan()->mutable_fault() = fault;
    };
    for (const v1::ClusterNode* node : chosen_nodes(now)) {
      if (!obstacle_of(*node, now)) ask(*node, node_fault());
    }
    for (const v1::ClusterPod* pod : *pods) {
      if (const std::optional<Obstacle> obstacle = obstacle_of(*pod, now)) {
        refusal = error_of(pod->name(), *obstacle);
      } else if (pod->is_ready()) {
        for (const auto& fault : faults_in(*pod)) ask(*find_node(now, pod->node()), fault);
      }
    }
    if (orders.empty())
      return refusal.value_or(
          Error{.code = Code::not_found, .message = "none of its pods is ready"});
    return ask_agents(orders);
  }

  Result<Stage> advance(const v1::ClusterState& now, double at_s) override {
    if (!has_begun_) {
      if (target_.pod != kEachPod) return Error{.message = "the fault must name the pod */*"};
      if (Status allowed = check_nodes(now); !allowed) return allowed.error();
    }
    follow_nodes(now, at_s);
    if (!std::exchange(has_begun_, true) && fault_.has_kill()) {
      for (const v1::ClusterPod* pod : chosen_pods(fault_.pods(), now)) {
        if (const auto obstacle = obstacle_of(*pod, now)) return error_of(pod->name(), *obstacle);
        if (keeps_data_of(fault_, *pod))
          return Error{
              .code = Code::denied, .message = spared_for_data(*pod), .hint = kAllowDataLoss};
        victims_.insert(pod->uid());
      }
    }
    if (!are_nodes_cut_ && parts_.is_any_ordered()) return Stage::starting;
    are_nodes_cut_ = true;
    ChosenPods pods = chosen_pods(fault_.pods(), now);
    // The successor of a StatefulSet's pod has the same name.
    if (fault_.has_kill())
      std::erase_if(pods,
                    [&](const v1::ClusterPod* pod) { return !victims_.contains(pod->uid()); });
    restarts_.see(pods);
    const bool has_all_answers = follow_pods(pods, now, at_s);
    if (!is_active_ && !has_all_answers) return Stage::starting;
    if (!std::exchange(is_active_, true) && !is_any_part_hit_ && !pods_.is_anything_hit() &&
        !nodes_.is_anything_hit()) {
      const std::optional<Obstacle>& obstacle = pods_.first_obstacle();
      return obstacle ? error_of("its pods", *obstacle)
                      : Error{.code = Code::not_found, .message = "none of its pods runs"};
    }
    return fault_.has_kill() ? delete_pods(pods) : Stage::active;
  }

  Result<bool> revert(const v1::ClusterState& latest, double at_s) override {
    return parts_.revert_all(latest, at_s);
  }

  v1::Touched touched() const override {
    // The packets for a node that is cut off never reach the counters of its pods.
    v1::Touched touched = fault_.whole_nodes() ? v1::Touched() : parts_.touched();
    if (fault_.whole_nodes()) *touched.add_census() = nodes_.census("nodes");
    v1::Census& pods = *touched.add_census() = pods_.census("pods");
    pods.set_restarts(restarts_.total());
    pods.mutable_deleted_data()->Assign(deleted_data_.begin(), deleted_data_.end());
    return touched;
  }

  void renew() override { parts_.renew(); }
  void hear(const std::string& agent, const v1::OrderOutcome& outcome) override {
    parts_.hear(agent, outcome);
  }
  void hear(const v1::Hello& hello) override { parts_.hear(hello); }

 private:
  static Error error_of(const std::string& name, const Obstacle& obstacle) {
    return {.code = Code::unavailable,
            .message = fmt::format("the fault cannot reach {}: {}", name, obstacle.reason),
            .hint = obstacle.cure};
  }

  std::vector<const v1::ClusterNode*> chosen_nodes(const v1::ClusterState& now) const {
    std::vector<const v1::ClusterNode*> nodes;
    for (const v1::ClusterNode& node : now.nodes()) {
      if (fault_.whole_nodes() && kubernetes::is_in_places(node, fault_.pods()))
        nodes.push_back(&node);
    }
    return nodes;
  }

  Status check_nodes(const v1::ClusterState& now) const {
    if (fault_.whole_nodes() && (!now.may_change_nodes() || !each_.has_packet_loss())) {
      return Error{.code = Code::denied,
                   .message = "this controller may not do that to whole nodes",
                   .hint = "see 'nodes' of 'cluster' in its configuration; nothing was touched"};
    }
    if (!std::ranges::contains(chosen_nodes(now), now.controller_node(), &v1::ClusterNode::name))
      return Ok{};
    return Error{.code = Code::conflict,
                 .message = fmt::format("the controller runs on {}, which the fault cuts off",
                                        now.controller_node()),
                 .hint = "`gameday run --cluster` moves it to another node first"};
  }

  std::optional<Obstacle> obstacle_at_agent(const std::string& name,
                                            const v1::ClusterState& now) const {
    const v1::ClusterNode* node = find_node(now, name);
    if (node == nullptr || node->agent().empty())
      return Obstacle{fmt::format("no agent is connected on {}", name), kCheckCluster};
    if (parts_.has_room_for(node->agent(), context_.blast_radius)) return std::nullopt;
    return Obstacle{fmt::format("the blast radius is {}", context_.blast_radius),
                    "raise it in the configuration of the controller"};
  }

  std::optional<Obstacle> obstacle_of(const v1::ClusterNode& node,
                                      const v1::ClusterState& now) const {
    if (node.is_control_plane())
      return Obstacle{"it runs the control plane", "choose a zone of worker nodes"};
    if (auto obstacle = obstacle_at_agent(node.name(), now)) return obstacle;
    if (node.can_be_cut_off()) return std::nullopt;
    return Obstacle{"its agent may not cut it off", "restart the agents with 'nodes' allowed"};
  }

  std::optional<Obstacle> obstacle_of(const v1::ClusterPod& pod,
                                      const v1::ClusterState& now) const {
    if (auto obstacle = obstacle_at_agent(pod.node(), now)) return obstacle;
    if (fault_.has_kill() && kubernetes::ObjectPath(pod.workload()).middle == "pod")
      return Obstacle{"it has no owner that would replace it", "play 'cut_off' instead"};
    if (pod.uses_host_network() && target_.path.empty() && !each_.has_process_pause())
      return Obstacle{"it uses the network of its node", "play the loss of its node or zone"};
    if (!faults_in(pod).empty()) return std::nullopt;
    return Obstacle{"it has no Service, and declares no port", "declare its 'containerPort'"};
  }

  // What goes on working in a pod that has the fault, and why.
  std::optional<std::pair<std::string, Obstacle>> spared_part(const v1::ClusterPod& pod) const {
    if (each_.has_process_pause() && pod.has_sidecars()) {
      return {{"a container of " + pod.name(),
               {"agents pause only one in each pod", "play 'cut_off' instead"}}};
    }
    const auto port = std::ranges::find_first_of(pod.ports(), kPortsLeftAlone);
    const bool is_for_all_ports = target_.port.value_or(0) == 0 && target_.path.empty();
    if (port == pod.ports().end() || !is_for_all_ports || each_.has_process_pause() ||
        fault_.has_kill() || cut_nodes_.contains(pod.node()))
      return std::nullopt;
    return {{fmt::format("port {} of {}", *port, pod.name()), {"agents never disturb that port"}}};
  }

  v1::PrimitiveFault node_fault() const {
    v1::PrimitiveFault fault = each_;
    set_target_name(kNodeInterface, fault);
    return fault;
  }

  std::vector<v1::PrimitiveFault> faults_in(const v1::ClusterPod& pod) const {
    std::vector<v1::PrimitiveFault> faults;
    PodAddress address = target_;
    address.space = pod.namespace_();
    address.pod = pod.name();
    if (target_.port != 0U) set_target_name(address.name(), faults.emplace_back(each_));
    for (int i = 0; target_.port == 0U && i < pod.ports_size(); ++i) {
      address.port = pod.ports(i);
      if (!std::ranges::contains(kPortsLeftAlone, pod.ports(i)))
        set_target_name(address.name(), faults.emplace_back(each_));
    }
    return faults;
  }

  Result<std::vector<std::string>> ask_agents(
      const std::vector<std::pair<std::string, v1::ToAgent>>& orders) const {
    std::set<std::string> agents;
    for (const auto& [agent, order] : orders) agents.insert(agent);
    if (agents.size() > context_.blast_radius) {
      return Error{.code = Code::denied,
                   .message = fmt::format("{} nodes would have faults at the same time; the blast "
                                          "radius of this controller is {}",
                                          agents.size(), context_.blast_radius),
                   .hint = "choose a smaller fault, or raise it in the controller's configuration"};
    }
    const auto outcomes = context_.registry.ask(orders, kToPreview);
    std::vector<std::string> lines;
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      if (!outcomes[i]) return outcomes[i].error();
      const std::string target = target_name(orders[i].second.plan().fault());
      if (outcomes[i]->code() != v1::OUTCOME_CODE_DONE) {
        return Error{
            .code = Code::denied,
            .message = fmt::format("{} on {}: {}", target, orders[i].first, outcomes[i]->message()),
            .hint = outcomes[i]->hint()};
      }
      lines.push_back(fmt::format("{} on {}", target, orders[i].first));
    }
    return lines;
  }

  // Before the fault counts as active, there is no time to wait for it to arrive.
  void note(Tally& tally, const std::string& key, const std::string& name,
            const AgentParts::Part& part, double at_s) const {
    const Obstacle obstacle{part.problem.empty() ? "its fault came late" : part.problem};
    if (is_active_) {
      tally.miss(key, name, obstacle, at_s);
    } else if (!part.problem.empty()) {
      tally.spare(key, name, obstacle);
    }
  }

  void follow_nodes(const v1::ClusterState& now, double at_s) {
    cut_nodes_.clear();
    for (const v1::ClusterNode* node : chosen_nodes(now)) {
      if (const std::optional<Obstacle> obstacle = obstacle_of(*node, now)) {
        nodes_.spare(node->name(), node->name(), *obstacle);
        continue;
      }
      const AgentParts::Part& part = parts_.want(node->name(), *node, node_fault(), at_s);
      if (part.step != AgentParts::Step::injected) {
        note(nodes_, node->name(), node->name(), part, at_s);
        if (!part.problem.empty()) are_nodes_cut_ = true;  // waiting would not help
        continue;
      }
      nodes_.hit(node->name());
      cut_nodes_.insert(node->name());
    }
  }

  // Whether each ready pod is hit, or known not to be.
  bool follow_pods(const ChosenPods& pods, const v1::ClusterState& now, double at_s) {
    bool has_all_answers = true;
    for (const v1::ClusterPod* pod : pods) {
      if (!pod->is_alive()) continue;
      const std::optional<Obstacle> obstacle = obstacle_of(*pod, now);
      if (obstacle) {
        if (cut_nodes_.contains(pod->node())) {
          pods_.hit(pod->uid());
        } else if (!pod->address().empty()) {
          pods_.spare(pod->uid(), pod->name(), *obstacle);
        }
      } else if (const AgentParts::Part* missing = order_faults(*pod, now, at_s)) {
        if (!pod->is_ready()) continue;
        note(pods_, pod->uid(), pod->name(), *missing, at_s);
        has_all_answers = has_all_answers && !missing->problem.empty();
      } else if (const auto part = spared_part(*pod)) {
        pods_.spare(pod->uid(), part->first, part->second);
        is_any_part_hit_ = true;
      } else {
        pods_.hit(pod->uid());
      }
    }
    return has_all_answers;
  }

  // Returns a part that is not in place; null if all are.
  const AgentParts::Part* order_faults(const v1::ClusterPod& pod, const v1::ClusterState& now,
                                       double at_s) {
    const AgentParts::Part* missing = nullptr;
    for (const v1::PrimitiveFault& fault : faults_in(pod)) {
      const AgentParts::Part& part =
          parts_.want(pod.uid(), *find_node(now, pod.node()), fault, at_s);
      if (part.step != AgentParts::Step::injected) missing = &part;
    }
    return missing;
  }

  Result<Stage> delete_pods(const ChosenPods& pods) {
    for (const v1::ClusterPod* pod : pods) {
      if (!pod->is_alive()) continue;
      const Status deleted = context_.cluster.api().delete_pod(
          {"pods", pod->namespace_(), pod->name()}, pod->uid(), /*at_once=*/true);
      if (!deleted && deleted.error().code != Code::not_found &&
          deleted.error().code != Code::conflict)
        return deleted.error();
      if (!pod->local_data().empty()) deleted_data_.insert(local_data_text(*pod));
    }
    return pods.empty() ? Stage::finished : Stage::active;
  }

  const ActionContext context_;
  const v1::ClusterFault fault_;
  const v1::PrimitiveFault each_;
  const PodAddress target_;  // of `each_`
  AgentParts parts_;
  Tally pods_;
  Tally nodes_;
  RestartCounter restarts_;
  std::set<std::string> victims_;    // of a kill, by UID
  std::set<std::string> cut_nodes_;  // at the latest look
  std::set<std::string> deleted_data_;
  bool has_begun_ = false;
  bool are_nodes_cut_ = false;
  bool is_active_ = false;
  bool is_any_part_hit_ = false;  // of a pod that counts as spared
};

}  // namespace

std::unique_ptr<ClusterAction> make_pod_faults(const ActionContext& context, const std::string& id,
                                               v1::ClusterFault fault) {
  return std::make_unique<PodFaults>(context, id, std::move(fault));
}

}  // namespace chokepoint::controller
