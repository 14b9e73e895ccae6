#pragma once
// How often a component meets a bad day.

#include <optional>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Until its last phase ends; 0 if it waits for a repair.
double length_of_day(const v1::BadDay& day);

// Times a year, by the component's own `risks`. Absent if they do not tell.
std::optional<double> stated_frequency(const v1::Component& spec, const v1::BadDay& day);

}  // namespace chokepoint::sim
