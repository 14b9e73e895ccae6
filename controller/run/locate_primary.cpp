#include "controller/run/locate_primary.h"

#include <fmt/format.h>

#include <set>

#include "controller/probes/command_run.h"
#include "controller/probes/known_secrets.h"
#include "controller/probes/one_line.h"

namespace chokepoint::controller {
namespace {

constexpr double kLocateTimeout = 10;  // seconds

std::set<std::string> agents_with_address(const Registry& registry, const std::string& address) {
  std::set<std::string> agents;
  for (const KnownAgent& known : registry.all()) {
    if (!known.is_connected) continue;
    for (const v1::OfferedTarget& offer : known.hello.offers()) {
      for (const std::string& network : offer.addresses()) {
        if (network.substr(0, network.find('/')) == address) agents.insert(known.hello.agent());
      }
    }
  }
  return agents;
}

}  // namespace

Result<std::string> locate_primary(const std::string& name, const v1::ControllerConfig& config,
                                   const Registry& registry) {
  const auto found = config.primaries().find(name);
  if (found == config.primaries().end()) {
    return Error{.code = Code::not_found,
                 .message = fmt::format("the controller has no command '{}' that locates a primary",
                                        one_line(name)),
                 .hint = "add it to 'primaries' in the configuration of the controller"};
  }
  const auto failure = [&](const std::string& why) {
    return Error{
        .code = Code::unavailable,
        .message = fmt::format("the command '{}' located no primary: {}", name, why),
        .hint = "run it on the host of the controller; it must print the name of an agent"};
  };
  const auto& words = found->second.command();
  if (Status runnable = check_command(words); !runnable) return failure(runnable.error().message);
  const Deadline deadline(kLocateTimeout);
  const CommandRun::Outcome outcome =
      CommandRun({words.begin(), words.end()}, {.separates_errors = true}).run(deadline);
  if (!outcome.has_ended || outcome.exit_code != 0) {
    return failure(one_line(describe(outcome, deadline)));
  }
  const std::string printed = one_line(outcome.last_line, kLongestAgentName);
  if (printed.empty()) return failure("it printed nothing");
  if (registry.find(printed)) return printed;
  const std::set<std::string> agents = agents_with_address(registry, printed);
  if (agents.size() == 1) return *agents.begin();
  return failure(agents.empty()
                     ? fmt::format("'{}' is no known agent",
                                   one_line(without_secrets(outcome.last_line), kLongestAgentName))
                     : fmt::format("{} agents have the address {}", agents.size(), printed));
}

}  // namespace chokepoint::controller
