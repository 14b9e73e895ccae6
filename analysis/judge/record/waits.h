#pragma once
// Why a cause stays out, and what ends that: a team's step, a standby, or the end of a fault.

#include <string>

#include "chokepoint/v1/course.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::findings {

// Seconds until a change has spread. What follows it sooner happens at the same time.
inline constexpr double kSpreadsIn = 60;

// How far from the end of a wait an event can be, and still have ended it.
double lag_of(double from_s, double to_s);

// Adds `reasons` and `until` to the component's longest spans as a cause, and its `work`.
void explain_waits(const v1::RunRecord& record, v1::PartCourse& component);

// 'responders finish "switch off"', if a step on something that the capability needs is done just
// before `at_s`. Otherwise empty.
std::string step_that_frees(const v1::RunRecord& record, const std::string& capability,
                            double at_s);

}  // namespace chokepoint::findings
