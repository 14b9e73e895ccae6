#include "gameday/verdict/predicted_verdict.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "gameday/verdict/blind_probes.h"
#include "gameday/verdict/judged_day.h"
#include "gameday/verdict/objective_results.h"
#include "gameday/verdict/service_bands.h"

namespace chokepoint::controller {
namespace {

// `predicted_met` omits the failures that users retry, which a probe sees.
bool loses_more_than(double rto_s, const std::string& capability, const Prediction& prediction) {
  const auto lost = lost_time_band(prediction, capability, prediction.horizon_s);
  return lost && lost->high() > rto_s;
}

// By its own measure. The judge also counts brief harm, which the few tests of a probe can miss.
bool is_always_missed(const v1::PlannedObjective& objective, const Prediction& prediction) {
  const v1::Band* band = prediction.band(objective.capability(), objective.measure());
  return objective.predicted_met() <= 0 && (band == nullptr || band->low() > objective.at_most());
}

// Few lost answers can all have been those of health checks.
std::optional<VerdictSurprise> surprise_of_duplicates(bool are_predicted,
                                                      const v1::GameDayOrigin& day, bool is_whole) {
  constexpr std::uint64_t kEnoughLosses = 10;
  std::uint64_t losses = 0;
  for (const v1::InjectionImpact& impact : day.impacts()) losses += impact.count();
  const v1::WriteCheck* clean = nullptr;
  for (const v1::WriteCheck& check : day.writes()) {
    const auto is_seen = [&](const v1::FaultExtent& fault) {
      return sees_duplicates_of(check, fault);
    };
    if (check.duplicated() == 0 && std::ranges::any_of(day.extents(), is_seen)) clean = &check;
    if (check.duplicated() == 0) continue;
    if (are_predicted) return std::nullopt;
    return VerdictSurprise{check.capability(), "it has duplicates, which no simulation had", true};
  }
  if (!are_predicted || !is_whole || clean == nullptr || losses < kEnoughLosses)
    return std::nullopt;
  return VerdictSurprise{clean->capability(), "it has no duplicates, unlike the simulation", false};
}

}  // namespace

std::vector<VerdictSurprise> verdict_surprises(const Prediction& prediction,
                                               const v1::RunRecord& record, bool is_whole) {
  if (!prediction.objectives || prediction.is_absent) return {};
  if (prediction.has_duplicates) {
    if (const auto surprise =
            surprise_of_duplicates(*prediction.has_duplicates, record.game_day(), is_whole))
      return {*surprise};
  }
  const std::vector<ObjectiveResult> results = objective_results(prediction, record, is_whole);
  std::vector<VerdictSurprise> worse;
  std::vector<VerdictSurprise> better;
  bool may_fail = false;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const v1::PlannedObjective& objective = (*prediction.objectives)[i];
    const auto stated = stated_objective(objective);
    if (!stated) continue;
    const bool is_observed = stated->kind == "rpo"
                                 ? write_check_of(record, stated->capability) != nullptr
                                 : record.game_day().resolution_s().contains(stated->capability);
    if (!is_observed) continue;
    may_fail = may_fail || objective.predicted_met() < 1 ||
               (stated->kind == "rto" &&
                loses_more_than(objective.at_most(), stated->capability, prediction));
    if (results[i].status == ObjectiveResult::Status::exceeded) {
      worse.push_back({stated->capability,
                       "it misses the " + objective.name() + ", which every simulation met", true});
    } else if (results[i].status == ObjectiveResult::Status::met &&
               is_always_missed(objective, prediction)) {
      better.push_back({stated->capability,
                        "it meets the " + objective.name() + ", which every simulation missed",
                        false});
    }
  }
  if (worse.empty()) return better;
  return may_fail ? std::vector<VerdictSurprise>() : worse;
}

}  // namespace chokepoint::controller
