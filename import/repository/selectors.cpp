// The values of --unit that lead to the units that were not chosen.
#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "import/repository/choice.h"

namespace chokepoint::import::repository {

std::vector<std::string> selectors_of(const std::vector<const Unit*>& some,
                                      const std::vector<const Unit*>& chosen) {
  const auto group_of = [](const Unit* unit) {
    const Environment& environment = unit->environment;
    if (!environment.cluster.empty()) return environment.cluster;
    return environment.is_clear ? environment.label : std::string();
  };
  // An environment stands for its units, unless it is the chosen one, or they all belong to it.
  std::map<std::string, std::ptrdiff_t> surplus;
  for (const Unit* unit : some) surplus[group_of(unit)] += std::ssize(unit->workloads) + 1;
  const bool has_groups = !chosen.empty() || surplus.size() > 1;
  for (const Unit* unit : chosen) surplus[group_of(unit)] -= 2 * std::ssize(unit->workloads) + 1;
  const std::string main = chosen.empty() ? "" : group_of(chosen.front());
  std::vector<std::string> selectors;
  for (const Unit* unit : some) {
    const std::string group = group_of(unit);
    const bool is_whole = has_groups && !group.empty() && group != main && surplus[group] > 0;
    const std::string& selector = is_whole ? group : unit->name;
    if (!std::ranges::contains(selectors, selector)) selectors.push_back(selector);
  }
  return selectors;
}

}  // namespace chokepoint::import::repository
