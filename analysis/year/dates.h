#pragma once
// The dates of a year at which faults are tried: spread evenly, so that a quiet night counts too,
// and more of them where most requests come, and before peaks, however rare these are.

#include <cstddef>
#include <vector>

#include "sim/users/demand.h"
#include "sim/work_progress.h"

namespace chokepoint::sim {

struct Date {
  double at;      // seconds after the start of the scenario's demand
  double weight;  // how much of the time it stands for: 1 on average over all times
};

// `lasts`: how long faults last, seconds.
std::vector<Date> dates_of(const Demand& demand, const std::vector<std::string>& capabilities,
                           double lasts, std::size_t count, const OnProgress& progress = {});

}  // namespace chokepoint::sim
