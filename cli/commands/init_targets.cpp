#include "cli/commands/init_targets.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "import/facts.h"

namespace chokepoint::cli {

Result<std::map<std::string, Running>> choose_targets(const std::vector<std::string>& components,
                                                      const Candidates& candidates,
                                                      const InitArguments& arguments) {
  std::map<std::string, Running> targets;
  std::set<std::string> choices;  // all valid values of --target
  std::vector<std::string> ambiguous;
  for (const std::string& component : std::set(components.begin(), components.end())) {
    const auto matches = candidates.find(import::key_of(component));
    if (matches == candidates.end()) continue;
    std::set<std::string> ids;
    std::vector<Running> chosen;
    for (const Running& match : matches->second) {
      const std::string choice = component + "=" + match.id;
      choices.insert(choice);
      ids.insert(match.id);
      if (std::ranges::count(arguments.targets, choice) > 0) chosen.push_back(match);
    }
    if (chosen.empty()) chosen = matches->second;
    if (std::ranges::all_of(chosen, [](const Running& one) { return one.port == 0; })) continue;
    if (chosen.size() == 1) {
      targets.emplace(component, chosen.front());
    } else {
      ambiguous.push_back(fmt::format("'{}' can be {}", component, fmt::join(ids, " or ")));
    }
  }
  for (const std::string& target : arguments.targets) {
    if (choices.contains(target)) continue;
    return Error{.code = Code::not_found,
                 .message = fmt::format("--target '{}' matches nothing", target),
                 .hint = choices.empty() ? "nothing runs under the name of a component"
                                         : fmt::format("choose from {}", fmt::join(choices, ", "))};
  }
  if (ambiguous.empty()) return targets;
  const bool has_all_namespaces = !arguments.cluster.empty() && arguments.in_namespace.empty();
  return Error{.code = Code::conflict,
               .message = fmt::format("ambiguous target: {}", fmt::join(ambiguous, "; ")),
               .hint = fmt::format("choose with {}--target COMPONENT=CHOICE; nothing was written",
                                   has_all_namespaces ? "--namespace NAME or " : "")};
}

}  // namespace chokepoint::cli
