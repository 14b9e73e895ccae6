#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "analysis/judge/record/played_design.h"
#include "base/sorted.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/cluster_faults.h"
#include "gameday/plan/faults/commands.h"
#include "gameday/plan/faults/differences.h"
#include "gameday/plan/faults/primitives.h"
#include "gameday/plan/faults/reduce.h"
#include "gameday/plan/faults/schedule.h"
#include "scenarios/model/alternatives.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/names.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/places.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

// A shorter start hardly differs from the time that connections need after a partition.
constexpr double kNoticeableStartup = 5;

bool restart_takes_over(double seconds, const v1::Component& spec) {
  return !spec.restarts() || longest_of(spec.startup()) > seconds;
}

std::vector<std::string> without_restart(const std::string& name, const v1::Component& spec) {
  std::vector<std::string> overrides = {fmt::format("components.{}.startup=0s", name)};
  if (!spec.restarts()) overrides.push_back(fmt::format("components.{}.restarts=true", name));
  return overrides;
}

// The key of a fault that names its targets: down, slow.
std::string state_key(v1::State state) {
  return v1::Fault::descriptor()->FindFieldByNumber(state)->name();
}

class InjectionCheck {
 public:
  explicit InjectionCheck(const StagedRun& run)
      : run_(run),
        names_(run.scenario),
        reduced_(reduce(run.record, run.scenario, run.deployment, 1)) {}

  std::vector<Difference> differences() {
    if (reduced_.injections.empty()) return {};
    std::map<std::string, std::map<std::string, v1::Injection>> by_fault;  // then by target
    for (const v1::Injection& injection : run_.record.injections()) {
      if (injection.is_reverted() || !run_.scenario.faults().contains(injection.fault())) continue;
      by_fault[injection.fault()].try_emplace(injection.target(), injection);
    }
    for (const auto& [fault, targets] : by_fault) {
      const auto is_its_own = [&](const auto& target) { return is_commanded(target.second); };
      if (!std::ranges::all_of(targets, is_its_own)) check_fault(fault, targets);
    }
    check_spared_nodes();
    std::ranges::move(cluster_differences(run_, reduced_.injections), std::back_inserter(found_));
    return std::move(found_);
  }

 private:
  using Targets = std::map<std::string, v1::Injection>;

  // The fault that is being checked can then fail, but not hold.
  void spare(std::string text, std::string advice) {
    found_.push_back(
        {.text = std::move(text), .advice = std::move(advice), .milder_faults = {fault_}});
  }

  // The owner of a command says that it plays all of its target.
  bool is_commanded(const v1::Injection& injection) const {
    return !commands_for(injection, run_.scenario, run_.deployment).empty();
  }

  // Whether nothing else in the scenario reacts to a fault.
  bool is_independent() const {
    return run_.scenario.teams().empty() &&
           std::ranges::none_of(run_.scenario.faults(),
                                [](const auto& entry) { return entry.second.has_when(); });
  }

  const v1::UnboundInjection* find_unbound(const v1::Injection& injection) const {
    const auto found = std::ranges::find_if(reduced_.unbound, [&](const auto& one) {
      return one.injection().fault() == injection.fault() &&
             one.injection().target() == injection.target();
    });
    return found == reduced_.unbound.end() ? nullptr : &*found;
  }

  void check_fault(const std::string& name, const Targets& targets) {
    const v1::Fault& fault = run_.scenario.faults().at(name);
    const v1::Injection& first = targets.begin()->second;
    fault_ = name;
    // Cooling acts through the racks that trip.
    if (first.state() == v1::STATE_HOT) return;
    std::vector<std::string> played;
    std::vector<std::string> gaps;
    bool has_racks = false;
    for (const auto& [target, injection] : targets) {
      if (is_commanded(injection)) {
        played.push_back(target);
        continue;
      }
      const Named named = names_.find(target).value_or(Named{.kind = Kind::team});
      has_racks |= named.kind == Kind::rack;
      check_whole_process(injection, named);
      if (const v1::UnboundInjection* unbound = find_unbound(injection)) {
        gaps.push_back(fmt::format("{} is only simulated: {}", target, unbound->reason()));
      } else if (named.kind == Kind::component) {
        check_component(injection, played, gaps);
      } else {
        played.push_back(target);
        if (named.kind == Kind::need) check_need(named);
        if (named.kind == Kind::software) check_software(injection);
        if (named.kind == Kind::place) check_place(injection);
      }
    }
    const bool passes_checks = fault.has_lying() || error_status_of(fault) == kErrorInBodyStatus;
    if (fault.gray() && !passes_checks && !played.empty()) {
      spare(fmt::format("Agents cannot hide the gray fault {} from health checks.", name),
            "If the checks use another port, or ignore the answer, play it without 'gray'.");
    }
    if (gaps.empty() && first.state() == v1::STATE_BAD_VERSION) {
      if (run_.deployment.cluster().has_own_controller()) return;
      for (const auto& [target, injection] : targets) check_readers(target);
      return check_rollouts(targets);
    }
    if (gaps.empty()) return check_restarts(name, targets);
    Difference difference{
        .text = fmt::format("In the fault {}, {}{}.", name, gaps.front(),
                            gaps.size() > 1 ? ", and there is more" : ""),
        .advice = played.empty() ? "Name the other faults with --fault."
                                 : "Bind the rest, or describe the staging system with --set.",
        .milder_faults = {name}};
    const bool is_of_answers = first.state() == v1::STATE_FAILING && fault.share() < 1;
    if (played.empty()) {
      if (first.state() != v1::STATE_BUSY) {
        difference.unplayed_fault = name;
        if (fault.has_at() && is_independent())
          difference.overrides = sim::disable_fault(name, fault);
      }
    } else if (!has_racks && !is_of_answers) {
      difference.overrides = {fmt::format("faults.{}.{}=[{}]", name, state_key(first.state()),
                                          fmt::join(played, ", "))};
      if (fault.share() < 1) difference.overrides.push_back("faults." + name + ".share=100%");
    }
    found_.push_back(std::move(difference));
  }

  // The controller then counts the pods that a fault hits while it is played.
  bool has_workloads(const std::string& component) const {
    const auto bound = run_.deployment.components().find(component);
    return run_.deployment.has_cluster() && bound != run_.deployment.components().end() &&
           !bound->second.workloads().empty();
  }

  // `injection` names a component.
  std::vector<std::string> reached_replicas(const v1::Injection& injection) const {
    const v1::Component& spec = run_.scenario.components().at(injection.target());
    std::vector<std::string> reached;
    for (std::uint32_t i = 0; i < spec.replicas().least(); ++i) {
      v1::Injection one = injection;
      one.set_target(fmt::format("{}/{}", injection.target(), i));
      if (!primitives_of(one, names_, run_.scenario, run_.deployment).faults.empty()) {
        reached.push_back(one.target());
      }
    }
    return reached;
  }

  void check_component(const v1::Injection& injection, std::vector<std::string>& played,
                       std::vector<std::string>& gaps) {
    const std::string& name = injection.target();
    const v1::Component& spec = run_.scenario.components().at(name);
    if (has_workloads(name)) return played.push_back(name);
    const std::vector<std::string> reached = reached_replicas(injection);
    if (spec.external() || reached.empty()) check_callers(injection);
    if (spec.external() || reached.empty() || reached.size() == spec.replicas().least()) {
      played.push_back(name);
      return;
    }
    gaps.push_back(
        fmt::format("agents reach only {} of the {} replicas of {}: the deployment "
                    "binds no more members",
                    reached.size(), spec.replicas().least(), name));
    played.insert(played.end(), reached.begin(), reached.end());
  }

  void check_software(const v1::Injection& injection) {
    for (const std::string& name : sorted_names(run_.scenario.components())) {
      const v1::Component& spec = run_.scenario.components().at(name);
      if (spec.software() != injection.target()) continue;
      v1::Injection one = injection;
      one.set_target(name);
      check_whole_process(one, {.kind = Kind::component, .whole = name});
      const std::size_t reached = reached_replicas(one).size();
      if (reached >= spec.replicas().least() || has_workloads(name)) continue;
      spare(fmt::format("Agents reach only {} of the {} replicas of {}, which runs {}.", reached,
                        spec.replicas().least(), name, injection.target()),
            "Bind the rest, or describe the staging system with --set.");
    }
  }

  // A port is no process: its peers may use other ports, and it still calls them.
  void check_whole_process(const v1::Injection& injection, const Named& named) {
    const auto spec = run_.scenario.components().find(named.whole);
    const bool is_external = spec != run_.scenario.components().end() && spec->second.external();
    if (named.kind == Kind::need || named.kind == Kind::software || is_external) return;
    const Primitives made = primitives_of(injection, names_, run_.scenario, run_.deployment);
    const auto count = [&](const char* part) {
      return std::ranges::count_if(
          made.faults, [&](const BoundFault& fault) { return fault.body.contains(part); });
    };
    const auto blocks = count("service_block: ");
    const auto pauses = count("process_pause: ") + count("cgroup_freeze: ");
    if (injection.packet_loss() > 0 && blocks > count("all_ports: true")) {
      spare(fmt::format("Only one port of {} loses packets.", named.whole),
            "Name its 'process' under 'services' in the agent's configuration.");
    } else if (made.spares_process) {
      spare(fmt::format("Only one port of {} is blocked; its process keeps running, and can still "
                        "talk to its peers.",
                        named.whole),
            "Allow its process, unit or container in the agent's configuration, or enrol its host "
            "again.");
    }
    if (injection.state() != v1::STATE_DOWN || named.kind == Kind::control_plane ||
        spec == run_.scenario.components().end() || !restart_takes_over(0, spec->second) ||
        pauses + blocks + count("packet_reject: ") == 0) {
      return;
    }
    found_.push_back(
        {.text = fmt::format("Agents do not kill {}, so it needs no restart.", named.whole),
         .overrides = pauses + blocks > 0 && count("process_stop: ") == 0
                          ? without_restart(named.whole, spec->second)
                          : std::vector<std::string>(),
         .advice =
             has_workloads(named.whole)
                 ? fmt::format("To kill a pod, play 'down: {}/0'.", named.whole)
                 : "Allow its unit or its container in the agent's configuration, or its process "
                   "with a 'pid_file' and a 'restart' command; state 'startup: 0s' if it starts at "
                   "once; or play 'cut_off'.",
         .milder_faults = {fault_},
         .spares_only_restart = true});
  }

  // A reader whose host offers no file keeps the good version.
  void check_readers(const std::string& config) {
    const auto files = run_.deployment.components().find(config);
    if (files == run_.deployment.components().end() || has_workloads(config)) return;
    std::set<std::string> agents;
    for (const auto& [reader, binding] : run_.deployment.components()) {
      if (!std::ranges::contains(needed_by(run_.scenario.components().at(reader)), config))
        continue;
      for (const v1::MemberBinding& member : binding.members()) agents.insert(member.agent());
    }
    const std::size_t readers = agents.size();
    for (const v1::FileBinding& file : files->second.files()) agents.erase(file.agent());
    // Without any file at a reader, they get it from somewhere else.
    if (agents.empty() || agents.size() == readers) return;
    spare(fmt::format("The readers of {} on {} keep their file.", config, fmt::join(agents, ", ")),
          fmt::format("Enrol these hosts again with --file {}=PATH.", config));
  }

  // Number of the caller's members whose calls to `callee` an agent can disturb.
  std::uint32_t bound_callers(const std::string& caller, const std::string& callee) const {
    const auto bound = run_.deployment.components().find(caller);
    if (bound == run_.deployment.components().end()) return 0;
    return static_cast<std::uint32_t>(
        std::ranges::count_if(bound->second.members(), [&](const v1::MemberBinding& member) {
          return !called_service(member, callee, run_.scenario, run_.deployment).empty();
        }));
  }

  void check_calls(const std::string& caller, const std::string& callee) {
    const std::uint32_t replicas = run_.scenario.components().at(caller).replicas().least();
    const std::uint32_t bound = bound_callers(caller, callee);
    if (bound >= replicas) return;
    spare(fmt::format("Agents disturb the calls to {} at only {} of the {} replicas of {}.", callee,
                      bound, replicas, caller),
          "Name the service in 'calls' of each member.");
  }

  // For a fault that is injected at the callers of a component.
  void check_callers(const v1::Injection& injection) {
    const std::string& callee = injection.target();
    const auto& components = run_.scenario.components();
    const bool is_at_callers = std::ranges::any_of(components, [&](const auto& entry) {
      return entry.first != callee && bound_callers(entry.first, callee) > 0;
    });
    if (!is_at_callers) return;
    for (const std::string& caller : sorted_names(components)) {
      if (connects_to(components.at(caller), callee, run_.scenario)) check_calls(caller, callee);
    }
  }

  void check_need(const Named& need) {
    check_calls(need.whole, need.part);
    const auto service_of = [&](const v1::MemberBinding& member) {
      return std::pair(member.agent(),
                       called_service(member, need.part, run_.scenario, run_.deployment));
    };
    std::set<std::pair<std::string, std::string>> disturbed;
    for (const auto& member : run_.deployment.components().at(need.whole).members()) {
      if (!service_of(member).second.empty()) disturbed.insert(service_of(member));
    }
    for (const std::string& other : sorted_names(run_.deployment.components())) {
      const bool shares_service =
          std::ranges::any_of(run_.deployment.components().at(other).members(),
                              [&](const auto& one) { return disturbed.contains(service_of(one)); });
      if (other == need.whole || !shares_service ||
          !connects_to(run_.scenario.components().at(other), need.part, run_.scenario)) {
        continue;
      }
      found_.push_back({.text = fmt::format("The fault also hits the calls of {} to {}, because it "
                                            "shares a host with {}.",
                                            other, need.part, need.whole)});
    }
  }

  // Whether a fault in the place affects only the interfaces of members, and spares the hosts.
  bool spares_hosts(const std::string& place) const {
    const auto bound = run_.deployment.places().find(place);
    return bound != run_.deployment.places().end() && bound->second.interface().empty();
  }

  bool is_placed_in(const v1::Component& spec, const std::string& place) const {
    return std::ranges::any_of(spec.in(),
                               [&](const std::string& in) { return places_overlap(in, place); });
  }

  void check_place(const v1::Injection& injection) {
    const std::string& place = injection.target();
    const bool takes_nodes = run_.deployment.cluster().nodes() &&
                             injection.state() != v1::STATE_SLOW && injection.towards().empty();
    if (injection.state() == v1::STATE_SLOW && injection.towards().empty() &&
        !run_.deployment.has_cluster() && run_.deployment.outside().empty() &&
        !delays_all_peers(place, run_.deployment)) {
      spare(fmt::format("Only traffic between {} and other bound places is affected.", place),
            "Name the networks of users in 'outside' of the deployment.");
    }
    for (const std::string& inner : sorted_names(run_.scenario.places())) {
      if (!is_within(inner, place)) continue;
      if (spares_hosts(inner) && !takes_nodes) check_members_in(inner, injection.state());
      const auto overlaps = [&](const auto& bound) { return places_overlap(bound.first, inner); };
      const auto runs_there = [&](const auto& one) {
        return !one.second.external() && is_placed_in(one.second, inner);
      };
      if (std::ranges::none_of(run_.deployment.places(), overlaps) &&
          std::ranges::any_of(run_.scenario.components(), runs_there)) {
        spare(fmt::format("No agent stands for {}.", inner),
              "Add a host there with `chokepoint init FILE --renew --host NAME=PLACE`.");
      }
    }
  }

  void check_members_in(const std::string& place, v1::State state) {
    if (state != v1::STATE_SLOW && !run_.deployment.has_cluster()) spared_.insert(place);
    for (const std::string& name : sorted_names(run_.scenario.components())) {
      const v1::Component& spec = run_.scenario.components().at(name);
      if (spec.external() || !spec.called() || !is_placed_in(spec, place)) continue;
      const auto bound = run_.deployment.components().find(name);
      const bool is_reached =
          bound != run_.deployment.components().end() && !bound->second.members().empty() &&
          std::ranges::none_of(all_members(bound->second), [&](const v1::MemberBinding* member) {
            return member->interface().empty() &&
                   place_of_agent(member->agent(), run_.deployment) == place;
          });
      if (is_reached || has_workloads(name)) continue;
      spare(fmt::format("The fault in {} spares {}.", place, name),
            run_.deployment.has_cluster()
                ? fmt::format("No pod has its name: add --target {}=WORKLOAD.", name)
                : "Bind its members with an 'interface'.");
    }
  }

  // Agents imitate a lost place by dropping its packets, so nothing restarts afterwards.
  void check_restarts(const std::string& name, const Targets& targets) {
    const v1::Fault& fault = run_.scenario.faults().at(name);
    if (!fault.has_down()) return;
    bool restarts = false;
    bool is_noticeable = false;
    bool are_bound = fault.share() >= 1;  // as whole places
    for (const auto& [place, injection] : targets) {
      const auto named = names_.find(place);
      const bool is_place = named && (named->kind == Kind::place || named->kind == Kind::rack);
      are_bound &= run_.deployment.places().contains(place) && without_rack(place) == place;
      for (const auto& [component, spec] : run_.scenario.components()) {
        if (!is_place || !is_placed_in(spec, without_rack(place))) continue;
        restarts |= restart_takes_over(0, spec);
        is_noticeable |= restart_takes_over(kNoticeableStartup, spec);
      }
    }
    if (!restarts) return;
    Difference difference{
        .text = fmt::format("Agents cut off {}, so its programs keep running and need no restart.",
                            fmt::join(fault.down().of(), ", ")),
        .advice = "To judge the loss without the restart, play 'cut_off'.",
        .milder_faults = {name},
        .spares_only_restart = true,
        .needs_warning = is_noticeable};
    if (is_noticeable && are_bound && is_independent()) {
      difference.overrides = {
          fmt::format("faults.{}.cut_off=[{}]", name, fmt::join(fault.down().of(), ", "))};
    }
    found_.push_back(std::move(difference));
  }

  // Agents replace all files at once. Another time than the default of `type: config` may describe
  // how late programs notice that, so it stays.
  void check_rollouts(const Targets& targets) {
    constexpr double kDefaultRollout = 60;
    for (const auto& [name, injection] : targets) {
      const auto spec = run_.scenario.components().find(name);
      if (spec == run_.scenario.components().end()) continue;
      const v1::Rollout& rollout = spec->second.rollout();
      const double over = longest_of(rollout.over());
      if (over <= kNoticeableStartup && !rollout.has_canary()) continue;
      Difference difference{
          .text = fmt::format("Agents replace {} everywhere at once, without its rollout.", name)};
      const std::string path = fmt::format("components.{}.rollout", name);
      if (over == kDefaultRollout) difference.overrides.push_back(path + ".over=0s");
      if (rollout.has_canary()) difference.overrides.push_back(path + ".canary=null");
      found_.push_back(std::move(difference));
    }
  }

  void check_spared_nodes() {
    Difference difference;
    double grace = 0;
    for (const std::string& name : sorted_names(run_.scenario.components())) {
      const auto& check = run_.scenario.components().at(name).health_check();
      if (spared_.empty() || !check.has_node_grace()) continue;
      grace = std::max({grace, check.node_grace().to(), check.node_grace().mean()});
      difference.overrides.push_back(
          fmt::format("components.{}.health_check.node_grace=null", name));
    }
    if (difference.overrides.empty()) return;
    difference.text = fmt::format(
        "The nodes of {} are spared, so readiness probes detect the loss. A real loss is detected "
        "after up to {}.",
        fmt::join(spared_, ", "), exact_duration(grace));
    difference.advice = "To play that, draft the files with `init --cluster FILE --whole-nodes`.";
    difference.spared_targets = {spared_.begin(), spared_.end()};
    found_.push_back(std::move(difference));
  }

  const StagedRun& run_;
  const Names names_;
  const Reduced reduced_;
  std::string fault_;             // that is being checked
  std::set<std::string> spared_;  // lost places whose hosts keep their network
  std::vector<Difference> found_;
};

}  // namespace

std::vector<Difference> injection_differences(const StagedRun& run) {
  return InjectionCheck(run).differences();
}

}  // namespace chokepoint::controller
