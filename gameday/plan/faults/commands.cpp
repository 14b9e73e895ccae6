#include "gameday/plan/faults/commands.h"

#include <fmt/format.h>

#include <algorithm>

#include "gameday/plan/faults/primitives.h"

namespace chokepoint::controller {
namespace {

// Whether its state and its target say all about the fault.
bool is_plain(const v1::Injection& injection, const v1::Scenario& scenario) {
  const auto fault = scenario.faults().find(injection.fault());
  return fault != scenario.faults().end() && fault->second.share() >= 1 &&
         fault->second.in().empty() && fault->second.towards().empty() && !fault->second.frozen() &&
         !fault->second.has_with();
}

}  // namespace

std::pair<std::string, std::string> key_and_target(const v1::PlayedFault& plays) {
  const auto* field = v1::PlayedFault::descriptor()->FindFieldByNumber(plays.kind_case());
  if (field == nullptr) return {};
  return {field->name(), v1::PlayedFault::GetReflection()->GetString(plays, field)};
}

std::vector<BoundFault> commands_for(const v1::Injection& injection, const v1::Scenario& scenario,
                                     const v1::Deployment& deployment) {
  std::vector<BoundFault> by_name;
  std::vector<BoundFault> by_state;
  for (const v1::CommandBinding& one : deployment.commands()) {
    const v1::PlayedFault& plays = one.plays();
    const bool has_state = static_cast<int>(plays.kind_case()) == injection.state() &&
                           key_and_target(plays).second == injection.target() &&
                           is_plain(injection, scenario);
    if (plays.has_fault() ? plays.fault() != injection.fault() : !has_state) continue;
    (plays.has_fault() ? by_name : by_state)
        .push_back(
            {one.agent(), fmt::format("command: {{command: {}}}\n", in_quotes(one.command()))});
  }
  return by_name.empty() ? by_state : by_name;
}

std::string command_advice(const std::string& plays) {
  return fmt::format(
      "list a command with 'plays: {{{}}}' under 'commands' in the configuration of an agent, and "
      "bind it in the deployment if that is complete; see `chokepoint explain agent.commands`",
      plays);
}

}  // namespace chokepoint::controller
