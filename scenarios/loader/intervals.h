#pragma once
// Refuses an `every` that is shorter than what it repeats. It is nearly always 6m meant as months,
// which would multiply the yearly harm by 43,830.

#include "chokepoint/v1/bad_days.pb.h"
#include "scenarios/loader/validation.h"

namespace chokepoint {

// The `every` of a scenario's own fault counts from its end, so a short one makes it flap. Only `m`
// is refused there, and gets a warning where the fault is shorter or has no end.
void check_fault_intervals(const Validation& v);
Errors unclear_intervals(const Node& tree, const v1::Scenario& scenario);

void check_day_interval(const Reading& read, const v1::BadDay& day, const Path& path);

}  // namespace chokepoint
