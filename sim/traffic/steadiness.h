#pragma once
// Thresholds for skipping time that apply to a whole pool and to each of its priorities.

#include <algorithm>
#include <cstdint>

#include "sim/traffic/station_state.h"

namespace chokepoint::sim::traffic {

inline constexpr double kSameCount = .05;   // a smaller share of a count is negligible
inline constexpr double kFlatQueue = .005;  // growth for each request that comes
inline constexpr std::uint64_t kBudgetForFigures = 1'000'000;  // events since the last upset

// By how many requests a stable queue varies, with packets of this size.
inline double queue_noise(double packet) { return 3 * packet + 10; }

// The requests by which a backlog may shrink in one leap. `leaves`: requests per second.
inline double skippable_backlog(const StationState& station, double length, double leaves) {
  return std::max(0.0, (length - 1.5 * station.patience * leaves) * .75);
}

}  // namespace chokepoint::sim::traffic
