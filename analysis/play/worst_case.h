#pragma once
// Judges the cases of one event, and finds the worst. It makes every run that can change the
// status.

#include <vector>

#include "analysis/play/event.h"
#include "analysis/play/experiment/work_budget.h"
#include "base/result.h"
#include "chokepoint/v1/verdicts.pb.h"

namespace chokepoint::sim {

// Without their limits: see event_limits.h.
Result<v1::EventVerdicts> judge_cases(const std::vector<EventCase>& cases, const Effort& effort);

// What a user gets who states these values and plays the event again.
bool holds_as_stated(std::vector<EventCase> cases, const std::vector<v1::Precondition>& stated,
                     Effort effort, WorkBudget& budget);

}  // namespace chokepoint::sim
