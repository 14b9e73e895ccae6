#include "gameday/plan/faults/primitives.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/sorted.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/cluster_faults.h"
#include "gameday/plan/faults/commands.h"
#include "gameday/plan/faults/methods.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/places.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/standbys.h"

namespace chokepoint::controller {
namespace {

using Members = std::vector<v1::MemberBinding>;
using Networks = std::vector<std::string>;

constexpr double kFewestCores = 0.01;

Primitives none(std::string why) { return {.why_none = std::move(why)}; }

std::string percent(double share) { return format_quantity(share, v1::UNIT_RATIO); }

// Empty if the member has no process and no control group.
std::string pause_fault(const v1::MemberBinding& member) {
  if (const std::string& process = process_to_pause(member); !process.empty())
    return fmt::format("process_pause: {{process: {}}}", in_quotes(process));
  if (member.cgroup().empty()) return "";
  return fmt::format("cgroup_freeze: {{cgroup: {}}}", in_quotes(member.cgroup()));
}

std::string http_error_fields(const v1::Fault& fault) {
  if (!describes_http_errors(fault)) return "";
  std::string fields = fmt::format(", status: {}", error_status_of(fault));
  if (fault.has_retry_after()) fields += ", retry_after: " + format_duration(fault.retry_after());
  if (fault.has_rpc_error()) fields += fmt::format(", rpc_error: {}", fault.rpc_error());
  return fields;
}

// What a state does to one member, apart from a pause. Empty: the binding lacks what it takes.
std::string body_for(const v1::Injection& injection, const v1::Scenario& scenario,
                     const v1::MemberBinding& on) {
  if (const v1::Fault& fault = fault_behind(injection, scenario); fault.has_with())
    return method_on_member(injection, fault, on);
  const v1::State state = injection.state();
  if (state == v1::STATE_DOWN && !on.interface().empty()) {
    return fmt::format("packet_reject: {{interface: {}}}", in_quotes(on.interface()));
  }
  if (state == v1::STATE_DOWN && !on.process().empty()) {
    return fmt::format("process_stop: {{process: {}}}", in_quotes(on.process()));
  }
  if (state == v1::STATE_CUT_OFF && !on.interface().empty()) {
    return fmt::format("packet_loss: {{interface: {}}}", in_quotes(on.interface()));
  }
  if (injection.packet_loss() > 0 && !on.interface().empty()) {
    return fmt::format("packet_loss: {{interface: {}, share: {}}}", in_quotes(on.interface()),
                       percent(injection.packet_loss()));
  }
  if (state == v1::STATE_SLOW && injection.factor() > 1 && !on.cgroup().empty()) {
    return fmt::format("cpu_limit: {{cgroup: {}, cores: {}}}", in_quotes(on.cgroup()),
                       percent(std::max(kFewestCores, on.cores() / injection.factor())));
  }
  if (state == v1::STATE_LYING && !on.service().empty() &&
      (on.stale() || !on.false_result().empty())) {
    const bool is_part = injection.amount() > 0 && injection.amount() < 1;
    return fmt::format(
        "rpc_answer: {{service: {}, {}{}}}", in_quotes(on.service()),
        on.false_result().empty() ? "stale: true" : "false_result: " + in_quotes(on.false_result()),
        is_part ? ", share: " + percent(injection.amount()) : "");
  }
  return service_fault(injection, scenario, on.service(), on.all_ports());
}

// A process behind blocked ports would still call its peers, so it is paused too.
void add_member_faults(const v1::Injection& injection, const v1::Scenario& scenario, Kind kind,
                       const v1::MemberBinding& member, Primitives& made) {
  const auto add = [&](const std::string& body) {
    const BoundFault fault{member.agent(), body + "\n"};
    // Members on one host share its load and its disk.
    const bool is_shared =
        injection.state() == v1::STATE_STARVED && std::ranges::contains(made.faults, fault);
    if (!body.empty() && !is_shared) made.faults.push_back(fault);
  };
  const bool is_down = injection.state() == v1::STATE_DOWN;
  const std::string pause = pause_fault(member);
  if (is_down && kind == Kind::control_plane && !pause.empty()) return add(pause);
  add(body_for(injection, scenario, member));
  const bool is_lost = is_down || injection.state() == v1::STATE_CUT_OFF;
  const bool is_stopped = is_down && !member.process().empty();
  if (!is_lost || is_stopped || !member.interface().empty()) return;
  add(pause);
  made.spares_process |= pause.empty() && !member.service().empty();
}

bool is_freeze(const v1::Injection& injection, const v1::Scenario& scenario) {
  return fault_behind(injection, scenario).frozen();
}

Primitives freeze(const Members& members) {
  Primitives made;
  for (const v1::MemberBinding& member : members) {
    if (const std::string pause = pause_fault(member); !pause.empty())
      made.faults.push_back({member.agent(), pause + "\n"});
  }
  return made.faults.empty() ? none(kNoProcess) : made;
}

std::string_view lacks(const v1::Injection& injection, const v1::Fault& fault) {
  if (const FaultMethod* method = method_of(fault); method != nullptr && !method->is_on_calls)
    return method->unit == v1::UNIT_BANDWIDTH ? kNoOwnInterface : "no agent runs beside it";
  const v1::State state = injection.state();
  if (state == v1::STATE_DOWN) return "the deployment binds no process, interface or service to it";
  if (state == v1::STATE_CUT_OFF) return "the deployment binds no interface or service to it";
  if (state == v1::STATE_LYING) return kNoLie;
  if (state == v1::STATE_SLOW && injection.factor() > 1) {
    return "the deployment binds no control group to it";
  }
  return "the deployment binds no service to it";
}

// What the deployment binds to a component, or to a part of it.
Members members_bound_to(const Named& named, const v1::Deployment& deployment) {
  const auto bound = deployment.components().find(named.whole);
  if (bound == deployment.components().end()) return {};
  const v1::ComponentBinding& binding = bound->second;
  const auto number = static_cast<int>(named.number);
  if (named.kind == Kind::component) return {binding.members().begin(), binding.members().end()};
  if (named.kind == Kind::replica && number < binding.members_size()) {
    return {binding.members(number)};
  }
  if (named.kind == Kind::standby && binding.has_standby()) return {binding.standby()};
  if (named.kind == Kind::control_plane && binding.has_control_plane()) {
    return {binding.control_plane()};
  }
  return {};
}

// A standby after the first of a bound component that the target includes; empty if there is none.
std::string unbound_standby_in(const std::string& target, const Named& named,
                               const v1::Scenario& scenario, const v1::Deployment& deployment) {
  const auto is_there = [&](const std::string& place) { return places_overlap(place, target); };
  for (const std::string& name : sorted_names(deployment.components())) {
    const auto spec = scenario.components().find(name);
    if (spec == scenario.components().end()) continue;
    const bool runs_it = named.kind == Kind::software && spec->second.software() == target;
    for (const v1::Standby& standby : spec->second.standbys()) {
      if (runs_it || standby_target(name, standby) == target ||
          std::ranges::any_of(standby.in(), is_there))
        return standby_target(name, standby);
    }
  }
  return "";
}

// Adds the fault for the calls of one member to `callee`, once for each service of an agent.
void add_call_fault(const v1::Injection& injection, const v1::Scenario& scenario,
                    const v1::MemberBinding& caller, const std::string& service, Primitives& made) {
  const std::string body = service_fault(injection, scenario, service);
  const BoundFault fault{caller.agent(), body + "\n"};
  if (!body.empty() && std::ranges::find(made.faults, fault) == made.faults.end()) {
    made.faults.push_back(fault);
  }
}

Primitives on_need(const v1::Injection& injection, const Named& need, const v1::Scenario& scenario,
                   const v1::Deployment& deployment) {
  if (injection.state() == v1::STATE_SLOW && injection.amount() <= 0 &&
      injection.packet_loss() <= 0) {
    return none("agents delay a single need by a time, not by a factor");
  }
  Primitives made;
  for (const auto& caller :
       members_bound_to({.kind = Kind::component, .whole = need.whole}, deployment)) {
    add_call_fault(injection, scenario, caller,
                   called_service(caller, need.part, scenario, deployment), made);
  }
  if (!made.faults.empty()) return made;
  return none(fmt::format("no member of {} has {} in its 'calls'", need.whole, need.part));
}

// For a component that no agent can reach: disturbs the calls to it, at all bound callers.
void add_faults_at_callers(const v1::Injection& injection, const v1::Scenario& scenario,
                           const std::string& callee, const v1::Deployment& deployment,
                           Primitives& made) {
  for (const std::string& name : sorted_names(deployment.components())) {
    for (const v1::MemberBinding& caller : deployment.components().at(name).members()) {
      const auto call = caller.calls().find(callee);
      if (call != caller.calls().end())
        add_call_fault(injection, scenario, caller, call->second, made);
    }
  }
}

// A bad version outgrows the files that are bound to the component, unless they are denied.
Primitives on_files(const std::string& component, const v1::Fault& fault,
                    const v1::Deployment& deployment) {
  Primitives made;
  const auto bound = deployment.components().find(component);
  if (bound == deployment.components().end() || bound->second.files().empty()) {
    return none("the deployment binds no file to it");
  }
  for (const v1::FileBinding& file : bound->second.files()) {
    const std::uint32_t entries = file.entries() > 0 ? file.entries() : kDefaultBloatEntries;
    made.faults.push_back({file.agent(), denies_file(fault) ? denied_file_fault(file.file())
                                                            : bloat_fault(file.file(), entries)});
  }
  return made;
}

// Resolvers give no record, or give it late.
Primitives dns_answers(const v1::Injection& injection, const v1::ComponentBinding& bound) {
  const std::string answer =
      injection.state() == v1::STATE_SLOW
          ? fmt::format("slow, delay: {}", format_duration(injection.amount()))
          : "empty";
  Primitives made;
  for (const v1::MemberBinding& resolver : bound.resolvers()) {
    made.faults.push_back(
        {resolver.agent(), fmt::format("dns_answer: {{service: {}, answer: {}}}\n",
                                       in_quotes(resolver.service()), answer)});
  }
  return made;
}

// The binding of the place itself, or else those of the places in it.
std::vector<const v1::PlaceBinding*> bindings_in(const std::string& place,
                                                 const v1::Deployment& deployment) {
  if (deployment.places().contains(place)) return {&deployment.places().at(place)};
  std::vector<const v1::PlaceBinding*> inner;
  for (const std::string& name : sorted_names(deployment.places())) {
    if (is_within(name, place)) inner.push_back(&deployment.places().at(name));
  }
  return inner;
}

Networks networks_of(const std::string& place, const v1::Deployment& deployment) {
  Networks all;
  for (const v1::PlaceBinding* binding : bindings_in(place, deployment)) {
    all.insert(all.end(), binding->networks().begin(), binding->networks().end());
  }
  return all;
}

// Of every other place that is bound, and of those outside.
Networks networks_beyond(const std::string& place, const v1::Deployment& deployment) {
  Networks all;
  for (const std::string& other : sorted_names(deployment.places())) {
    if (places_overlap(other, place)) continue;
    for (std::string& network : networks_of(other, deployment)) all.push_back(std::move(network));
  }
  all.insert(all.end(), deployment.outside().begin(), deployment.outside().end());
  return all;
}

}  // namespace

const v1::Fault& fault_behind(const v1::Injection& injection, const v1::Scenario& scenario) {
  const auto fault = scenario.faults().find(injection.fault());
  return fault == scenario.faults().end() ? v1::Fault::default_instance() : fault->second;
}

std::string service_fault(const v1::Injection& injection, const v1::Scenario& scenario,
                          const std::string& name, bool all_ports) {
  if (name.empty()) return "";
  if (const v1::Fault& fault = fault_behind(injection, scenario); fault.has_with())
    return method_on_service(injection, fault, name);
  const std::string service = in_quotes(name);
  const char* const ports = all_ports ? ", all_ports: true" : "";
  switch (injection.state()) {
    case v1::STATE_DOWN:
      return fmt::format("service_block: {{service: {}, action: reject{}}}", service, ports);
    case v1::STATE_CUT_OFF:
      // A vendor's process is out of reach. Connections to it still open, and its answers wait.
      if (is_freeze(injection, scenario))
        return fmt::format("service_delay: {{service: {}, delay: 10min}}", service);
      return fmt::format("service_block: {{service: {}, action: drop{}}}", service, ports);
    case v1::STATE_SLOW:
      if (injection.packet_loss() > 0) {
        return fmt::format("service_block: {{service: {}, action: drop{}, share: {}}}", service,
                           ports, percent(injection.packet_loss()));
      }
      if (injection.amount() <= 0) return "";
      return fmt::format("service_delay: {{service: {}, delay: {}}}", service,
                         format_duration(injection.amount()));
    case v1::STATE_FAILING:
      return fmt::format("http_abort: {{service: {}, share: {}{}}}", service,
                         percent(injection.amount()),
                         http_error_fields(fault_behind(injection, scenario)));
    default:
      return "";
  }
}

Members members_of(const Named& named, const v1::Scenario& scenario,
                   const v1::Deployment& deployment) {
  if (named.kind == Kind::member) {
    const auto& all = scenario.components().at(named.whole).members();
    const auto found = std::find_if(all.begin(), all.end(), [&](const v1::Party& member) {
      return member.name() == named.part;
    });
    const auto number = static_cast<std::uint32_t>(found - all.begin());
    return members_bound_to({.kind = Kind::replica, .whole = named.whole, .number = number},
                            deployment);
  }
  if (named.kind != Kind::software) return members_bound_to(named, deployment);
  Members all;
  for (const std::string& component : sorted_names(scenario.components())) {
    if (scenario.components().at(component).software() != named.whole) continue;
    const Members found =
        members_bound_to({.kind = Kind::component, .whole = component}, deployment);
    all.insert(all.end(), found.begin(), found.end());
  }
  return all;
}

// A delay needs its peers written down, or it would also delay what hosts of the place send each
// other.
Primitives on_network(const v1::Injection& injection, const v1::Deployment& deployment) {
  const auto bindings = bindings_in(injection.target(), deployment);
  if (bindings.empty()) return none(fmt::format("{} this place", kNoAgent));
  const bool is_slow = injection.state() == v1::STATE_SLOW;
  Networks peers;
  if (!injection.towards().empty() ||
      (is_slow && !delays_all_peers(injection.target(), deployment))) {
    peers = injection.towards().empty() ? networks_beyond(injection.target(), deployment)
                                        : networks_of(injection.towards(), deployment);
    if (peers.empty()) {
      return none(fmt::format("{} {}", kNoNetworks,
                              injection.towards().empty() ? "other places" : injection.towards()));
    }
  }
  const bool is_lossy = injection.packet_loss() > 0;
  const std::string delay = is_slow && !is_lossy ? format_duration(injection.amount()) : "";
  const std::string share = is_lossy ? percent(injection.packet_loss()) : "";
  Primitives made;
  for (const v1::PlaceBinding* binding : bindings) {
    for (const std::string& agent : binding->agents()) {
      for (const std::string& interface : interfaces_of(agent, *binding, deployment)) {
        made.faults.push_back(packet_fault(agent, {interface, peers, delay, share}));
      }
    }
  }
  return made.faults.empty() ? none(kNoInterface) : made;
}

Primitives member_faults(const v1::Injection& injection, const v1::Scenario& scenario,
                         const v1::MemberBinding& member) {
  if (is_freeze(injection, scenario)) return freeze({member});
  Primitives made;
  add_member_faults(injection, scenario, Kind::component, member, made);
  return made;
}

std::string in_quotes(const std::string& text) {
  std::string all = "'";
  for (const char letter : text) all += letter == '\'' ? "''" : std::string(1, letter);
  return all + "'";
}

std::string bloat_fault(const std::string& file, std::uint32_t entries, const std::string& more) {
  return fmt::format("config_bloat: {{file: {}, entries: {}{}}}\n", in_quotes(file), entries, more);
}

BoundFault packet_fault(const std::string& agent, const PacketScope& scope) {
  std::string more;
  if (!scope.peers.empty()) {
    Networks peers = scope.peers;
    for (std::string& network : peers) network = in_quotes(network);
    more = fmt::format(", peers: [{}]", fmt::join(peers, ", "));
  }
  if (!scope.delay.empty()) more += ", direction: both, delay: " + scope.delay;
  if (!scope.share.empty()) more += ", share: " + scope.share;
  return {.agent = agent,
          .body = fmt::format("{}: {{interface: {}{}}}\n",
                              scope.delay.empty() ? "packet_loss" : "packet_delay",
                              in_quotes(scope.interface), more),
          .packets = scope};
}

Primitives primitives_of(const v1::Injection& injection, const Names& names,
                         const v1::Scenario& scenario, const v1::Deployment& deployment) {
  if (std::vector<BoundFault> own = commands_for(injection, scenario, deployment); !own.empty())
    return {.faults = std::move(own)};
  const auto named = names.find(injection.target());
  if (!named) return none("the scenario does not name it");
  if (const std::string far = unbound_standby_in(injection.target(), *named, scenario, deployment);
      !far.empty())
    return none("a deployment binds only the first standby of a component, and this fault hits " +
                far);
  if (deployment.has_cluster()) {
    if (auto made = cluster_primitives(injection, *named, scenario, deployment))
      return *std::move(made);
  }
  const bool is_place = named->kind == Kind::place || named->kind == Kind::rack;
  const v1::State state = injection.state();
  const v1::Fault& fault = fault_behind(injection, scenario);
  if (state == v1::STATE_BAD_VERSION || denies_file(fault))
    return on_files(named->whole, fault, deployment);
  switch (state) {
    case v1::STATE_HOT:
      return none("agents switch off hosts, not cooling");
    case v1::STATE_BUSY:
      return none("a load generator must send these requests");
    case v1::STATE_EMPTY:
      return none("agents empty no caches and queues");
    case v1::STATE_DESTROYED:
      return none("agents destroy no data, because they could not revert that");
    case v1::STATE_ROBBED:
      return none("a staging system holds no money");
    case v1::STATE_NODE_DOWN:
      return none("agents cut off a node only as a place");
    case v1::STATE_NODE_DRAIN:
      return none("agents drain nodes only with the Helm chart");
    case v1::STATE_NEW_VERSION:
      return none("agents start releases only in a Kubernetes cluster");
    case v1::STATE_CUT_OFF:
    case v1::STATE_SLOW:
      if (is_place) return on_network(injection, deployment);
      if (is_freeze(injection, scenario)) {
        Primitives paused = freeze(members_of(*named, scenario, deployment));
        const bool is_vendor =
            named->kind == Kind::component && scenario.components().at(named->whole).external();
        if (!paused.faults.empty() || !is_vendor) return paused;
      }
      break;
    default:
      break;
  }
  if (named->kind == Kind::team) return none("agents do not keep people away");
  if (named->kind == Kind::need) return on_need(injection, *named, scenario, deployment);
  if (state == v1::STATE_LYING && !injection.towards().empty()) {
    return none("agents cannot choose who is lied to");
  }
  if (is_place && state == v1::STATE_FAILING) {
    return none("agents give errors only to components; name them, and the place with 'in'");
  }
  if (is_place) return none("agents can only cut off or delay a place");
  const auto bound = deployment.components().find(named->whole);
  if (bound != deployment.components().end() && bound->second.resolvers_size() > 0 &&
      injection.packet_loss() <= 0 && !fault.has_with()) {
    return dns_answers(injection, bound->second);
  }
  Primitives made;
  for (const v1::MemberBinding& member : members_of(*named, scenario, deployment)) {
    add_member_faults(injection, scenario, named->kind, member, made);
  }
  if (named->kind == Kind::component &&
      (made.faults.empty() || scenario.components().at(named->whole).external())) {
    add_faults_at_callers(injection, scenario, named->whole, deployment, made);
    made.spares_process =
        !made.faults.empty() && (state == v1::STATE_DOWN || state == v1::STATE_CUT_OFF);
  }
  return made.faults.empty() ? none(std::string(lacks(injection, fault))) : made;
}

}  // namespace chokepoint::controller
