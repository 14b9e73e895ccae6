#include "gameday/plan/faults/bindings.h"

#include <algorithm>
#include <set>

#include "base/sorted.h"
#include "gameday/plan/faults/cluster_faults.h"
#include "gameday/plan/faults/commands.h"

namespace chokepoint::controller {

std::string binding_hint(std::string_view message) {
  if (std::string hint = cluster_hint(message); !hint.empty()) return hint;
  const auto has_reason = [&](const std::string& start) { return message.contains(": " + start); };
  if (has_reason(kNoInterface) || has_reason(kNoNetworks)) {
    return "a fault in a place needs network interfaces: enrol the hosts again with --replace "
           "--interface NAME (--peers NETWORK limits it), or write 'interface' and 'networks' of "
           "the places in the deployment; or choose a fault of a component with --fault NAME";
  }
  if (has_reason(kNoOwnInterface)) {
    return "write 'with: stream_bandwidth', or add 'interfaces: {NAME: {interface: eth0, peers: "
           "[NETWORK], component: COMPONENT}}' to the agent's configuration";
  }
  if (has_reason(kNoAgent)) {
    return "add a host there with `chokepoint init FILE --renew --host NAME=PLACE`, or name its "
           "agents under 'places' in the deployment";
  }
  if (has_reason(kNoProcess)) {
    return "agents find a process by its systemd unit, its container, or a file NAME.pid in /run "
           "or in its working folder; or write it under 'processes' in the agent's configuration";
  }
  if (has_reason(kNoLie)) {
    return "name its port with --target, or that of an external component with --calls. On another "
           "host, also add --stale NAME to enrol. Of several 'false_results', name one in the "
           "deployment";
  }
  if (has_reason("a load generator "))
    return "agents send no traffic; play a surge with your own load test, or as 'load' in the "
           "configuration of the controller beside another fault";
  // Such a reason states a limit of all agents.
  if (has_reason("agents "))
    return "change the fault, choose another with --fault NAME, or " +
           command_advice("fault: NAME");
  return "if its host has no agent, add it with `chokepoint init FILE --renew --host NAME=PLACE`, "
         "then enrol it; otherwise pass --target NAME=PORT, --file NAME=PATH or, for a need, "
         "--calls NAME=HOST:PORT to enrol or --local; or bind the target in the deployment";
}

std::string without_rack(const std::string& path) {
  constexpr std::string_view kRack = "/rack-";
  const std::size_t at = path.rfind(kRack);
  const bool is_rack = at != std::string::npos &&
                       path.find_first_not_of("0123456789", at + kRack.size()) == std::string::npos;
  return is_rack ? path.substr(0, at) : path;
}

std::string place_of_agent(const std::string& agent, const v1::Deployment& deployment) {
  std::string innermost;
  for (const std::string& place : sorted_names(deployment.places())) {
    const auto& agents = deployment.places().at(place).agents();
    if (place.size() > innermost.size() && std::ranges::find(agents, agent) != agents.end()) {
      innermost = place;
    }
  }
  return without_rack(innermost);
}

std::vector<const v1::MemberBinding*> all_members(const v1::ComponentBinding& binding) {
  std::vector<const v1::MemberBinding*> all;
  for (const v1::MemberBinding& member : binding.members()) all.push_back(&member);
  if (binding.has_standby()) all.push_back(&binding.standby());
  if (binding.has_control_plane()) all.push_back(&binding.control_plane());
  for (const v1::MemberBinding& resolver : binding.resolvers()) all.push_back(&resolver);
  return all;
}

std::vector<std::string> interfaces_of(const std::string& agent, const v1::PlaceBinding& place,
                                       const v1::Deployment& deployment) {
  if (!place.interface().empty()) return {place.interface()};
  std::set<std::string> found;
  for (const auto& [name, binding] : deployment.components()) {
    for (const v1::MemberBinding* member : all_members(binding)) {
      if (member->agent() == agent && !member->interface().empty()) {
        found.insert(member->interface());
      }
    }
  }
  return {found.begin(), found.end()};
}

bool delays_all_peers(const std::string& place, const v1::Deployment& deployment) {
  const auto bound = deployment.places().find(place);
  return bound != deployment.places().end() && deployment.outside().empty() &&
         bound->second.agents_size() == 1 &&
         interfaces_of(bound->second.agents(0), bound->second, deployment).size() == 1;
}

std::string called_service(const v1::MemberBinding& caller, const std::string& callee,
                           const v1::Scenario& scenario, const v1::Deployment& deployment) {
  if (caller.calls().contains(callee)) return caller.calls().at(callee);
  const auto spec = scenario.components().find(callee);
  const auto bound = deployment.components().find(callee);
  if (spec == scenario.components().end() || !spec->second.external() ||
      bound == deployment.components().end()) {
    return "";
  }
  // An external component is bound at its callers. A service that a member names is that member's.
  const auto is_claimed = [&](const std::string& service) {
    return std::ranges::any_of(deployment.components(), [&](const auto& entry) {
      return std::ranges::any_of(entry.second.members(), [&](const v1::MemberBinding& member) {
        return member.agent() == caller.agent() && member.calls().contains(callee) &&
               member.calls().at(callee) == service;
      });
    });
  };
  for (const v1::MemberBinding& member : bound->second.members()) {
    if (member.agent() == caller.agent() && !is_claimed(member.service())) return member.service();
  }
  return "";
}

}  // namespace chokepoint::controller
