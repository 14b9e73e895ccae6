// The part of a plan that all trials of a measurement share.
#include "base/assert.h"
#include "gameday/plan/deployment/derive_deployment.h"
#include "gameday/plan/sha256.h"
#include "gameday/planner/planner.h"
#include "scenarios/loader/digest.h"

namespace chokepoint::controller {

bool GameDayPlanner::has_own_outside_band() const {
  return own_guards(file_, deployment().guards()).outside_band.has_value();
}

Errors GameDayPlanner::plan_for_trials(v1::GameDayPlan& made) {
  constexpr double kDay = 86400;
  CHOKEPOINT_ASSERT(baseline_.has_value(), "trials need a measurement of the healthy system");
  const v1::Baseline& baseline = *baseline_;
  if (is_partial_) {
    fit_to_trials(scenario(), baseline, own_guards(file_, deployment().guards()), derived_);
    if (Errors errors = complete(); !errors.empty()) return errors;
  }
  made.set_scenario(scenario().scenario());
  made.set_variant(selection_.variant);
  made.set_digest(loaded_.digest);
  made.set_scenario_sha256(sha256(bytes_of(scenario())));
  made.set_deployment_sha256(sha256(bound_.text));
  made.set_pace(1);
  *made.mutable_deployment() = deployment();
  *made.mutable_baseline() = baseline;
  for (const v1::PlannedRate& rate : simulator_.rates(scenario(), kDay)) *made.add_rates() = rate;
  made.mutable_warnings()->Assign(warnings_.begin(), warnings_.end());
  return {};
}

}  // namespace chokepoint::controller
