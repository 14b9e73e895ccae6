#pragma once
// What the verdict of a search rests on: assumptions, and what was not tried.

#include "analysis/play/trials/failure_space.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// Fills `caveats`, `unused` and all `assumptions`. Needs the findings and the counts.
void add_verdict(const FailureSpace& space, const v1::SearchRun& baseline,
                 const TrialResults& results, v1::SearchReport& report);

// The same for a design that has only funds.
void add_verdict_on_funds(const v1::Scenario& scenario, v1::SearchReport& report);

}  // namespace chokepoint::sim
