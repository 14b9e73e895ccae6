#include "analysis/design/failures/omissions.h"

#include <algorithm>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/target_kinds.h"
#include "scenarios/model/names.h"

namespace chokepoint::sim {

std::vector<std::string> omitted_faults(const v1::Scenario& scenario) {
  const Names names(scenario);
  const auto is_no_zone = [&](const std::string& place) {
    return equal_zone(scenario, place).empty() && !holds_everything(scenario, place);
  };
  const auto is_cooled = [](const auto& entry) { return entry.second.has_cooling(); };
  // Elsewhere, such a release is the crash of all replicas, which is tried.
  const auto is_service_with_standby = [](const auto& entry) {
    return entry.second.has_standby() && !is_rolled_out(entry.second) &&
           main_kind_of(entry.second) == TargetKind::service;
  };
  std::vector<std::string> words = {"errors in only some answers", "one broken connection",
                                    "the loss of a share of the replicas"};
  if (!names.of(Kind::place).empty()) words.emplace_back("one rack that loses power");
  if (names.of(Kind::place).size() > 1)
    words.emplace_back("errors in a zone that is built like a tried one");
  if (std::ranges::any_of(names.of(Kind::place), is_no_zone))
    words.emplace_back("errors in other places than zones");
  if (std::ranges::any_of(scenario.places(), is_cooled)) words.emplace_back("overheating");
  if (!names.of(Kind::software).empty())
    words.emplace_back("other faults of software than a crash");
  if (std::ranges::any_of(scenario.components(), is_service_with_standby))
    words.emplace_back("a bad release of a service with a standby and no paced 'rollout'");
  words.insert(words.end(), {"a hang that passes health checks", "other lengths of delay",
                             "a whole component that is slow, but faster than its timeouts"});
  return words;
}

}  // namespace chokepoint::sim
