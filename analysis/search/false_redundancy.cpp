#include "analysis/search/false_redundancy.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "analysis/judge/thresholds.h"
#include "scenarios/model/pilot_light.h"

namespace chokepoint::sim {

std::vector<FalseRedundancy> false_redundancy(const FailureSpace& space,
                                              const v1::SearchRun& result) {
  const auto& harms = result.harm().capabilities();
  const auto seen = [&](const std::string& name) -> const v1::SearchComponent& {
    const auto found = std::ranges::find(result.components(), name, &v1::SearchComponent::name);
    return found == result.components().end() ? v1::SearchComponent::default_instance() : *found;
  };
  const auto is_left_without_alternative = [&](const std::string& name) {
    return space.scenario.components().at(name).one_of_size() > 1 && seen(name).down_s() > 0;
  };
  std::vector<FalseRedundancy> found;
  std::set<std::string> names;
  for (const auto& [name, spec] : space.scenario.components()) {
    if (spec.has_shard_size() || starts_without_replicas(spec)) names.insert(name);
  }
  for (const std::string& name : names) {
    const v1::Component& spec = space.scenario.components().at(name);
    const auto needs_it = [&](const v1::CapabilityHarm& harm) {
      return space.dependencies.is_needed_for(harm.capability(), name) &&
             (harm.has_user_share() || !spec.has_shard_size());
    };
    if (std::ranges::none_of(harms, needs_it)) continue;
    if (spec.has_shard_size()) {
      const bool is_hit =
          spec.one_of().empty() ? seen(name).lost_replicas() : seen(name).impaired_until_s() > 0;
      if (!is_hit) continue;
      found.push_back(
          {spec.shard_size() == 1 ? kOnlyOneShard : "some users lose all their shards of {}",
           name});
    } else if (seen(name).lost_replicas()) {
      // It could not have served either.
      if (std::ranges::any_of(spec.needs(), [&](const v1::Need& need) {
            return !need.optional() && 2 * seen(need.name()).down_s() >= kFailureLasts;
          }))
        continue;
      found.push_back({"{} must start from zero replicas", name});
    } else if (waits_for_team(spec) && std::ranges::any_of(space.dependencies.with_dependents(name),
                                                           is_left_without_alternative)) {
      found.push_back({"{} [has|have] no replicas, and nobody starts any", name});
    }
  }
  return found;
}

}  // namespace chokepoint::sim
