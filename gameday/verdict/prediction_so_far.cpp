#include "gameday/verdict/prediction_so_far.h"

#include <algorithm>
#include <string>
#include <vector>

#include "gameday/plan/extents.h"
#include "gameday/plan/service/service.h"
#include "gameday/verdict/compare.h"
#include "gameday/verdict/observation.h"
#include "gameday/verdict/predicted_verdict.h"
#include "gameday/verdict/prediction.h"
#include "gameday/verdict/service_bands.h"
#include "gameday/verdict/system_verdict.h"
#include "gameday/verdict/verdicts.h"

namespace chokepoint::controller {
namespace {

v1::GameDayVerdict interim_verdict(v1::GameDayVerdict::Result result,
                                   const std::vector<std::string>& reasons = {}) {
  v1::GameDayVerdict verdict;
  verdict.set_result(result);
  verdict.mutable_reasons()->Assign(reasons.begin(), reasons.end());
  return verdict;
}

bool is_about_downtime(const Compared& one) {
  return one.predicted.measure() == "outage" || one.predicted.measure() == kLostTime;
}

// Response times are those of the fault period, which begins when an agent confirms a fault.
bool can_be_compared_yet(const Compared& one, const v1::RunRecord& so_far) {
  return one.decides && (is_about_downtime(one) || !so_far.injections().empty());
}

bool stays_worse(const Compared& one, const Prediction& prediction) {
  if (!one.is_worse() || one.predicted.measure() != kLostTime) return one.is_worse();
  // Harm that only comes sooner than predicted can still end within its band.
  const auto whole = lost_time_band(prediction, one.predicted.capability(), prediction.horizon_s);
  return whole && one.observed > whole->high() + one.tolerance_above;
}

std::vector<std::string> lasting_misses(const Prediction& prediction, const v1::RunRecord& so_far) {
  std::vector<std::string> misses;
  for (const Compared& one : compare(prediction, resolutions_of(so_far), so_far)) {
    if (can_be_compared_yet(one, so_far) && stays_worse(one, prediction))
      misses.push_back(text_of(one));
  }
  for (const VerdictSurprise& one : verdict_surprises(prediction, so_far, false)) {
    if (one.is_worse) misses.push_back(one.text);
  }
  return misses;
}

// How long the capability has been down by then in every predicting run.
double certain_outage_s(const Prediction& prediction, const std::string& capability,
                        double until_s) {
  constexpr double kAllRuns = 0.999;
  double total = 0;
  for (const v1::DownWindow& one : prediction.windows_of(capability)) {
    if (one.share() > kAllRuns)
      total += std::max(0.0, std::min(one.to_s(), until_s) - one.from_s());
  }
  return total;
}

// What would be outside if the faults had been planned to end now.
std::vector<std::string> present_deviations(const v1::GameDayPlan& plan,
                                            const v1::RunRecord& so_far) {
  Prediction prediction = prediction_of(plan);
  for (v1::PlannedInjection& one : prediction.injections) one.set_duration_s(0);
  std::vector<std::string> deviations;
  for (Compared& one : compare(prediction, resolutions_of(so_far), so_far)) {
    v1::Band& band = one.predicted;
    if (band.measure() == "outage" && so_far.horizon_s() < prediction.horizon_s) {
      band.set_low(std::min(band.low(),
                            certain_outage_s(prediction, band.capability(), so_far.horizon_s())));
    }
    // Tests that still wait may yet fail.
    if (is_about_downtime(one)) one.tolerance_below += resolution_of(plan, band.capability());
    if (can_be_compared_yet(one, so_far) && !one.is_inside()) deviations.push_back(text_of(one));
  }
  return deviations;
}

}  // namespace

v1::GameDayVerdict prediction_so_far(const v1::GameDayPlan& plan, const v1::RunRecord& so_far) {
  if (plan.has_trial() || plan.is_size_search() || lacks_prediction(plan) || stand_in_of(so_far))
    return interim_verdict(v1::GameDayVerdict::RESULT_NOT_APPLICABLE);
  const Prediction prediction = prediction_of(plan);
  const std::vector<std::string> misses = lasting_misses(prediction, so_far);
  if (!misses.empty()) {
    // The final verdict excuses the harm of a fault that outlasted its plan.
    v1::GameDayVerdict judged = judge_game_day(prediction, so_far, false).prediction;
    if (judged.result() != v1::GameDayVerdict::RESULT_MISSED) return judged;
    return interim_verdict(v1::GameDayVerdict::RESULT_MISSED, misses);
  }
  const std::vector<std::string> deviations = present_deviations(plan, so_far);
  return interim_verdict(
      deviations.empty() ? v1::GameDayVerdict::RESULT_MET : v1::GameDayVerdict::RESULT_UNKNOWN,
      deviations);
}

}  // namespace chokepoint::controller
