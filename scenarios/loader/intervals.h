#pragma once
// Refuses an `every` that is shorter than what it repeats. It is nearly always 6m meant as months,
// which would multiply the yearly harm by 43,830.

#include "chokepoint/v1/bad_days.pb.h"
#include "scenarios/loader/validation.h"

namespace chokepoint {

// The scenario's own faults.
void check_fault_intervals(const Validation& v);

void check_day_interval(const Reading& read, const v1::BadDay& day, const Path& path);

}  // namespace chokepoint
