#include "controller/record/earlier_rules.h"

#include <algorithm>
#include <set>
#include <string>

#include "gameday/verdict/observation.h"

namespace chokepoint::controller {
namespace {

// Up to 0.4, the start and the end of an outage were judged, or else the time with slow answers.
bool was_judged_up_to_0_4(const v1::Band& band, const v1::GameDayPlan& plan,
                          const v1::RunRecord& record) {
  const bool was_down = measure_of(record, band.capability(), "outage").value_or(0) > 0;
  if (band.measure() == "onset" || band.measure() == "recovery_time")
    return was_down && band.share() >= 1;
  return band.measure() == "slow_time" && !was_down &&
         !std::ranges::contains(plan.windows(), band.capability(), &v1::DownWindow::capability);
}

}  // namespace

std::optional<RowRule> earlier_rule_for(const Compared& one, const v1::GameDayPlan& plan,
                                        const v1::RunRecord& record) {
  // 0.2 stored only a final state. The watch for the recovery came with 0.5.
  const bool is_of_0_2 = !record.game_day().has_objectives();
  const bool was_met = is_of_0_2 && record.outcome() == v1::OUTCOME_MET;
  if (!record.game_day().has_recovery() && was_judged_up_to_0_4(one.predicted, plan, record)) {
    const double resolution = resolution_of(plan, one.predicted.capability());
    return RowRule{.is_listed = true,
                   .is_met = was_met || (one.observed && one.outside_by() <= resolution)};
  }
  if (!is_of_0_2) return std::nullopt;
  return RowRule{.is_listed = one.predicted.measure() == "outage",
                 .is_met = was_met || one.is_inside()};
}

std::vector<std::string> played_faults(const v1::GameDayPlan& plan) {
  if (!plan.faults().empty()) return {plan.faults().begin(), plan.faults().end()};
  std::set<std::string> causes;
  for (const v1::PlannedInjection& planned : plan.injections()) causes.insert(planned.cause());
  causes.erase("");
  return {causes.begin(), causes.end()};
}

}  // namespace chokepoint::controller
