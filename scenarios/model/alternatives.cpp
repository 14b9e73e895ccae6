#include "scenarios/model/alternatives.h"

#include <algorithm>
#include <cstddef>

#include "scenarios/model/needs.h"
#include "scenarios/model/replicas.h"

namespace chokepoint {

std::vector<std::string> through_choices(std::vector<std::string> names,
                                         const v1::Scenario& scenario) {
  std::vector<std::string> found;
  for (std::size_t next = 0; next < names.size(); ++next) {
    const auto spec = scenario.components().find(names[next]);
    if (spec == scenario.components().end()) continue;
    if (!is_direct_choice(spec->second)) {
      found.push_back(spec->first);
      continue;
    }
    for (const v1::Choice& choice : spec->second.one_of()) {
      if (!std::ranges::contains(names, choice.name())) names.push_back(choice.name());
    }
  }
  return found;
}

bool connects_to(const v1::Component& caller, const std::string& callee,
                 const v1::Scenario& scenario) {
  const std::vector<std::string> needed = needed_to_run(caller);
  return !is_direct_choice(caller) &&
         (std::ranges::contains(needed, callee) ||
          std::ranges::contains(through_choices(needed, scenario), callee));
}

bool offers_fallbacks(const v1::Component& spec) {
  return spec.one_of_size() > 1 && is_direct_choice(spec) && !spec.has_shard_size();
}

bool falls_back(const v1::Retry& retry, const v1::Component& callee) {
  return retry.next_replica() && retry.attempts() > 0 && offers_fallbacks(callee);
}

}  // namespace chokepoint
