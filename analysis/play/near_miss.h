#pragma once
// When the error of the simulator's shortcuts could decide a verdict.

#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Whether an outage is within that error below its limit, and an exact run is cheap.
bool needs_exact_run(const v1::Scenario& design, const v1::RunRecord& record);

}  // namespace chokepoint::sim
