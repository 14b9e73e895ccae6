#include "gameday/verdict/predicted_verdict.h"

#include <algorithm>
#include <cstddef>
#include <string>

#include "analysis/judge/record/thresholds.h"
#include "gameday/verdict/judged_day.h"
#include "gameday/verdict/objective_results.h"
#include "gameday/verdict/service_bands.h"
#include "scenarios/model/objectives.h"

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

}  // namespace

std::string unpredicted_miss(const v1::CapabilityHarm& harm, const Prediction& prediction) {
  const std::string& capability = harm.capability();
  const auto do_all_meet = [&](const std::string& name) {
    return !prediction.objectives ||
           std::ranges::none_of(*prediction.objectives, [&](const v1::PlannedObjective& one) {
             return one.name() == name && one.predicted_met() < 1;
           });
  };
  const std::string rto = objective_name("rto", capability);
  const double rto_s = harm.has_rto_s() ? harm.rto_s() : sim::kDefaultRto;
  const v1::Band* outage = prediction.band(capability, "longest_outage");
  // Whether the requests of an outage fail or wait is chance, so a predicted one covers both.
  if (!do_all_meet(rto) || loses_more_than(rto_s, capability, prediction) ||
      (outage != nullptr && outage->high() > rto_s)) {
    return "";
  }
  if (harm.lost_s() > 0) return (harm.has_rto_s() ? "" : "default ") + rto;
  const std::string p95 = objective_name("p95", capability);
  return harm.is_too_slow() && do_all_meet(p95) ? p95 : "";
}

std::vector<VerdictSurprise> verdict_surprises(const Prediction& prediction,
                                               const v1::RunRecord& record, bool is_whole) {
  if (!prediction.objectives) return {};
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
