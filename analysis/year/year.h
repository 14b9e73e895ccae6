#pragma once
// Availability per year, from the faults that say how often they happen. Each is simulated alone,
// with several seeds and at several times of the day, until all is well again. The time lost in a
// year is the sum of how often times how long, and of what pairs do only together: two independent
// faults, each there for d seconds r times a second, overlap for the share r1 d1 r2 d2 of the time.
// Pairs that could add less than 1 % all together are left out.

#include <cstdint>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/year.pb.h"
#include "sim/work_progress.h"

namespace chokepoint::sim {

struct YearOptions {
  std::uint64_t first_seed = 1;
  std::uint32_t seeds = 5;
  unsigned workers = 1;
  OnProgress progress = {};
};

// Of one design. An error if no fault says how often it happens, or a run dies.
Result<v1::YearOfDesign> year_of(const v1::Scenario& scenario, const YearOptions& options);

}  // namespace chokepoint::sim
