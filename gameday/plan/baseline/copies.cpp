#include "gameday/plan/baseline/copies.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/sorted.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/cluster_faults.h"
#include "gameday/plan/faults/primitives.h"
#include "gameday/plan/make_plan.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {
namespace {

using Copies = std::vector<const v1::CopyBaseline*>;

// A service names its port. A process can have others, such as one for replication.
v1::CopyBaseline copy_of(const v1::MemberBinding& member) {
  v1::CopyBaseline copy;
  copy.set_agent(member.agent());
  if (!member.service().empty()) {
    copy.mutable_target()->set_service(member.service());
  } else if (!process_to_pause(member).empty()) {
    copy.mutable_target()->set_process(process_to_pause(member));
  } else {
    copy.set_reason("the deployment binds no service or process to it");
  }
  return copy;
}

std::string key_of_copy(const v1::CopyBaseline& copy) {
  return fmt::format("{}\n{}\n{}", copy.agent(), copy.target().service(), copy.target().process());
}

// Points each target of a member that is a pod at another pod of its component.
void move_to_pod(const PodAddress& pod, v1::MemberBinding& member) {
  std::vector targets{member.mutable_service(), member.mutable_pause(), member.mutable_interface()};
  for (auto& [callee, call] : *member.mutable_calls()) targets.push_back(&call);
  for (std::string* target : targets) {
    std::optional<PodAddress> address = PodAddress::parse(*target);
    if (!address) continue;
    address->space = pod.space;
    address->pod = pod.pod;
    *target = address->name();
  }
}

bool offers_target(const v1::Hello& hello, const v1::CountedTarget& target) {
  return std::ranges::any_of(hello.offers(), [&](const v1::OfferedTarget& offer) {
    if (offer.is_absent() || offer.is_remote()) return false;
    if (target.has_service()) return offer.kind() == "services" && offer.name() == target.service();
    const bool is_process =
        offer.kind() == "processes" || offer.kind() == "units" || offer.kind() == "containers";
    return is_process && offer.name() == target.process();
  });
}

class CopyList {
 public:
  CopyList(const v1::Deployment& deployment, const v1::AgentsReply& offered)
      : deployment_(deployment), offered_(offered), agents_(agents_in(deployment)) {
    for (const v1::AgentStatus& agent : offered.agents()) known_[agent.hello().agent()] = &agent;
  }

  std::vector<v1::ComponentBaseline> list() {
    const std::vector<std::string> names = sorted_names(deployment_.components());
    for (const std::string& name : names) {
      const v1::ComponentBinding& binding = deployment_.components().at(name);
      for (const v1::MemberBinding& member : binding.members()) add(name, copy_of(member));
      if (binding.has_standby()) add(name, copy_of(binding.standby()));
    }
    for (const std::string& name : names) {
      const v1::ComponentBinding& binding = deployment_.components().at(name);
      if (binding.has_standby() && !binding.members().empty()) {
        add_spares(name, binding.members(0));
        add_spare_pods(name, binding);
      }
      for (const v1::MemberBinding& member : binding.members()) add_calls(name, member);
    }
    std::vector<v1::ComponentBaseline> all;
    all.reserve(components_.size());
    for (auto& [name, component] : components_) all.push_back(std::move(component));
    return all;
  }

 private:
  void add(const std::string& name, v1::CopyBaseline copy) {
    if (copy.has_target() && !listed_.emplace(name, key_of_copy(copy)).second) return;
    const auto agent = known_.find(copy.agent());
    if (agent == known_.end() || !agent->second->is_connected()) {
      copy.set_reason("its agent is not connected");
    }
    components_[name].set_component(name);
    *components_[name].add_copies() = std::move(copy);
  }

  void add_spares(const std::string& name, const v1::MemberBinding& first) {
    v1::CopyBaseline copy = copy_of(first);
    for (const v1::AgentStatus& agent : offered_.agents()) {
      const bool belongs = deployment_.places().empty() || agents_.contains(agent.hello().agent());
      if (!belongs || !agent.is_connected() || !offers_target(agent.hello(), copy.target()))
        continue;
      copy.set_agent(agent.hello().agent());
      if (!is_of_other_component(name, copy)) add(name, copy);
    }
  }

  void add_spare_pods(const std::string& name, const v1::ComponentBinding& binding) {
    const v1::ClusterState& cluster = offered_.cluster();
    for (const v1::ClusterPod& pod : cluster.pods()) {
      if (!pod.is_alive() || !std::ranges::contains(binding.workloads(), pod.workload())) continue;
      const auto node = std::ranges::find(cluster.nodes(), pod.node(), &v1::ClusterNode::name);
      if (node == cluster.nodes().end() || node->agent().empty()) continue;
      v1::MemberBinding spare = binding.members(0);
      spare.set_agent(node->agent());
      move_to_pod({pod.namespace_(), pod.name()}, spare);
      add(name, copy_of(spare));
    }
  }

  bool is_of_other_component(const std::string& name, const v1::CopyBaseline& copy) const {
    return std::ranges::any_of(components_, [&](const auto& other) {
      return other.first != name && listed_.contains({other.first, key_of_copy(copy)});
    });
  }

  void add_calls(const std::string& caller, const v1::MemberBinding& member) {
    for (const std::string& callee : sorted_names(member.calls())) {
      v1::CopyBaseline copy;
      copy.set_agent(member.agent());
      copy.set_caller(caller);
      copy.mutable_target()->set_service(member.calls().at(callee));
      add(callee, std::move(copy));
    }
  }

  const v1::Deployment& deployment_;
  const v1::AgentsReply& offered_;
  const std::set<std::string> agents_;
  std::map<std::string, const v1::AgentStatus*> known_;
  std::map<std::string, v1::ComponentBaseline> components_;
  std::set<std::pair<std::string, std::string>> listed_;  // components, and keys of their copies
};

bool is_of_unlocated_pair(const v1::CopyBaseline* copy, const v1::Deployment& deployment,
                          const v1::Baseline& baseline) {
  return copy->caller().empty() &&
         std::ranges::any_of(baseline.components(), [&](const v1::ComponentBaseline& component) {
           const auto bound = deployment.components().find(component.component());
           return bound != deployment.components().end() && has_unlocated_standby(bound->second) &&
                  std::ranges::any_of(component.copies(),
                                      [&](const auto& other) { return &other == copy; });
         });
}

// The baseline leaves out probes that send no request to the system, such as Prometheus queries.
bool has_all_probes(const v1::Baseline& baseline, const v1::Deployment& deployment) {
  return baseline.capabilities_size() == deployment.probes_size();
}

}  // namespace

std::set<std::string> agents_in(const v1::Deployment& deployment) {
  std::set<std::string> agents;
  for (const auto& [name, place] : deployment.places()) {
    agents.insert(place.agents().begin(), place.agents().end());
  }
  for (const auto& [name, binding] : deployment.components()) {
    for (const v1::MemberBinding* member : all_members(binding)) agents.insert(member->agent());
    for (const v1::FileBinding& file : binding.files()) agents.insert(file.agent());
  }
  return agents;
}

std::vector<v1::ComponentBaseline> copies_to_count(const v1::Deployment& deployment,
                                                   const v1::AgentsReply& offered) {
  return CopyList(deployment, offered).list();
}

bool has_unlocated_standby(const v1::ComponentBinding& binding) {
  return binding.has_standby() && binding.primary().empty();
}

bool is_counted(const v1::CopyBaseline& copy) { return !copy.with_probe().empty(); }

std::string copy_name(const v1::CopyBaseline& copy, const v1::ComponentBaseline& component) {
  const bool shares_agent =
      std::ranges::count_if(component.copies(), [&](const v1::CopyBaseline& other) {
        return other.agent() == copy.agent() && other.caller() == copy.caller();
      }) > 1;
  const std::string target = copy.target().service() + copy.target().process();
  return shares_agent && !target.empty() ? copy.agent() + " (" + target + ")" : copy.agent();
}

Copies copies_hit(const v1::PlannedInjection& injection, const v1::Deployment& deployment,
                  const v1::Baseline& baseline) {
  if (const std::optional<v1::ClusterFault> fault = cluster_fault(injection)) {
    Copies hit;
    for (const v1::ComponentBaseline& component : baseline.components()) {
      for (const v1::CopyBaseline& copy : component.copies()) {
        if (hits_copy(*fault, component, copy, deployment)) hit.push_back(&copy);
      }
    }
    return hit;
  }
  const std::string object = object_of(injection);
  const auto is_on = [&](const char* kind, const std::string& name) {
    return !name.empty() &&
           object == fmt::format("{}, {}: {}", injection.agent(), kind, in_quotes(name));
  };
  std::set<std::string> members;
  for (const auto& [name, binding] : deployment.components()) {
    for (const v1::MemberBinding* member : all_members(binding)) {
      if (member->agent() == injection.agent() &&
          (is_on("process", process_to_pause(*member)) || is_on("cgroup", member->cgroup()) ||
           is_on("interface", member->interface()))) {
        members.insert(key_of_copy(copy_of(*member)));
      }
    }
  }
  const bool is_on_host = std::ranges::any_of(deployment.places(), [&](const auto& place) {
    return is_on("interface", place.second.interface());
  });
  // A starved host or disk hits the copies there that the scenario names.
  const bool is_starved = injection.state() == v1::STATE_STARVED && members.empty() &&
                          !primitive_fault(injection).has_stream_bandwidth();
  const std::string target = injection.target().substr(0, injection.target().find('/'));
  Copies hit;
  for (const v1::ComponentBaseline& component : baseline.components()) {
    for (const v1::CopyBaseline& copy : component.copies()) {
      if (copy.agent() != injection.agent()) continue;
      if (is_on_host || (is_starved && component.component() == target) ||
          is_on("service", copy.target().service()) || members.contains(key_of_copy(copy))) {
        hit.push_back(&copy);
      }
    }
  }
  return hit;
}

void bind_primary(const v1::ComponentBaseline& measured, v1::ComponentBinding& binding) {
  const auto is_primary = [&](const v1::MemberBinding& member) {
    return std::ranges::any_of(measured.copies(), [&](const v1::CopyBaseline& copy) {
      return copy.reach() == v1::REACH_REACHED && key_of_copy(copy) == key_of_copy(copy_of(member));
    });
  };
  auto& members = *binding.mutable_members();
  if (members.empty()) return;
  // One agent can have several copies, in containers.
  if (const auto member = std::ranges::find_if(members, is_primary); member != members.end()) {
    members.SwapElements(0, static_cast<int>(member - members.begin()));
  } else if (binding.has_standby() && is_primary(binding.standby())) {
    members[0].Swap(binding.mutable_standby());
  } else {
    members[0].set_agent(measured.primary());
    for (const v1::CopyBaseline& copy : measured.copies()) {
      const auto pod = PodAddress::parse(copy.target().service() + copy.target().process());
      if (pod && copy.caller().empty() && copy.reach() == v1::REACH_REACHED)
        move_to_pod(*pod, members[0]);
    }
  }
}

std::optional<v1::Reach> reach_of(const v1::PlannedInjection& injection,
                                  const v1::Deployment& deployment, const v1::Baseline& baseline) {
  if (primitive_fault(injection).has_command()) return std::nullopt;  // only its check knows
  if (baseline.components().empty()) {
    // It was skipped, so nobody knows which copy is the primary.
    const auto may_hit_standby = [&](const auto& entry) {
      const auto is_there = [&](const v1::MemberBinding* one) {
        return one->agent() == injection.agent();
      };
      return has_unlocated_standby(entry.second) &&
             std::ranges::any_of(all_members(entry.second), is_there);
    };
    return !baseline.warnings().empty() &&
                   std::ranges::any_of(deployment.components(), may_hit_standby)
               ? std::optional(v1::REACH_UNKNOWN)
               : std::nullopt;
  }
  const Copies hit = copies_hit(injection, deployment, baseline);
  const auto any_is = [&](v1::Reach reach) {
    return std::ranges::any_of(hit, [&](const auto* copy) { return copy->reach() == reach; });
  };
  if (any_is(v1::REACH_REACHED)) return v1::REACH_REACHED;
  if (hit.empty()) return std::nullopt;
  if (!has_all_probes(baseline, deployment) ||
      !std::ranges::all_of(hit, [](const auto* copy) { return is_counted(*copy); })) {
    const bool may_be_standby = std::ranges::all_of(
        hit, [&](const auto* copy) { return is_of_unlocated_pair(copy, deployment, baseline); });
    return may_be_standby ? std::optional(v1::REACH_UNKNOWN) : std::nullopt;
  }
  return any_is(v1::REACH_UNKNOWN) ? v1::REACH_UNKNOWN : v1::REACH_NOT_REACHED;
}

std::vector<std::string> reach_warnings(const std::vector<v1::PlannedInjection>& injections,
                                        const v1::Deployment& deployment,
                                        const v1::Baseline& baseline) {
  std::map<std::string, std::string> by_fault;
  std::set<std::string> reached;
  for (const v1::PlannedInjection& injection : injections) {
    const std::string& fault = injection.cause();
    const std::optional<v1::Reach> reach = reach_of(injection, deployment, baseline);
    if (reach == v1::REACH_REACHED) {
      reached.insert(fault);
    } else if (reach == v1::REACH_NOT_REACHED) {
      by_fault.try_emplace(fault, fmt::format("The probes did not reach the target of {} on agent "
                                              "{}, so it may not be exercised.",
                                              fault, injection.agent()));
    } else {
      for (const v1::CopyBaseline* copy : copies_hit(injection, deployment, baseline)) {
        if (copy->reason().empty()) continue;
        by_fault[fault] =
            fmt::format("It is unknown whether the probes reach the target of {} on agent {}: {}.",
                        fault, copy->agent(), copy->reason());
      }
    }
  }
  std::vector<std::string> warnings;
  for (auto& [fault, warning] : by_fault) {
    if (!reached.contains(fault)) warnings.push_back(std::move(warning));
  }
  return warnings;
}

}  // namespace chokepoint::controller
