#pragma once
// When a fault without a time of its own begins.

#include <algorithm>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// Seconds after the start: queues and caches have settled by then, and most of the run is left.
inline double steady_at(const v1::Scenario& scenario) {
  constexpr double kEnough = 600;
  return scenario.has_horizon() ? std::min(kEnough, scenario.horizon() / 10) : kEnough;
}

}  // namespace chokepoint
