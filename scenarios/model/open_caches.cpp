#include "scenarios/model/open_caches.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/reachable.h"

namespace chokepoint {
namespace {

// Whether a miss of the capability requires a call that some other one does not make.
bool needs_more_than_others(const v1::Scenario& scenario, const std::vector<std::string>& behind,
                            const std::string& capability,
                            const std::vector<std::string>& capabilities) {
  const auto is_its_own = [&](const v1::Need& need) {
    return !need.optional() && is_for(need, capability) &&
           !std::ranges::all_of(capabilities, [&](const auto& one) { return is_for(need, one); });
  };
  return std::ranges::any_of(behind, [&](const std::string& name) {
    return std::ranges::any_of(scenario.components().at(name).needs(), is_its_own);
  });
}

}  // namespace

std::string OpenCache::warning() const {
  return fmt::format("'{}' is assumed to answer '{}' from its cache, without what that needs", name,
                     doubtful);
}

std::string OpenCache::hint() const {
  return fmt::format("name what it can cache, for example 'hits_for: [{}]'",
                     fmt::join(others, ", "));
}

std::vector<OpenCache> open_caches(const v1::Scenario& scenario) {
  std::vector<OpenCache> found;
  std::map<std::string, std::set<std::string>> needed;  // by capability, once it is asked for
  for (const std::string& name : sorted_names(scenario.components())) {
    const v1::Component& cache = scenario.components().at(name);
    if (cache.hits() <= 0 || !cache.hits_for().empty() || needed_by(cache).empty()) continue;
    std::vector<std::string> passing = sorted_names(scenario.capabilities());
    std::erase_if(passing, [&](const std::string& capability) {
      const auto [entry, is_new] = needed.try_emplace(capability);
      if (is_new) entry->second = needed_for(capability, scenario);
      return !entry->second.contains(name);
    });
    if (passing.size() < 2) continue;
    const std::vector<std::string> behind = reachable(
        scenario, {name},
        [](const std::string& /*name*/, const v1::Component& spec) { return needed_to_run(spec); });
    const auto doubt = [&](const std::string& capability) {
      const bool earns = scenario.capabilities().at(capability).value() > 0;
      const bool needs_more = needs_more_than_others(scenario, behind, capability, passing);
      return needs_more || (earns && cache.external()) ? 1 + (earns ? 1 : 0) : 0;
    };
    const auto doubtful = std::ranges::max_element(passing, {}, doubt);
    if (doubt(*doubtful) == 0) continue;
    OpenCache& open = found.emplace_back(OpenCache{name, *doubtful, passing});
    std::erase(open.others, open.doubtful);
  }
  return found;
}

}  // namespace chokepoint
