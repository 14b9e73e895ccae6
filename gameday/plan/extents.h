#pragma once
// What each fault of a game day is to hit, and what agents leave out of that.

#include <algorithm>
#include <string>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "gameday/plan/faults/differences.h"

namespace chokepoint::controller {

class FaultExtents {
 public:
  // `run` is one of `played`, before any difference has changed its faults. `written` is the
  // scenario before the plan chose their times.
  FaultExtents(const v1::Scenario& written, const v1::Scenario& played, const v1::RunRecord& run);

  // True if it makes a fault milder or narrower, by more than its restart.
  bool add(const Difference& difference);

  // By the name of the fault, and without times.
  const std::vector<v1::FaultExtent>& all() const { return extents_; }

 private:
  std::vector<v1::FaultExtent> extents_;
  std::vector<std::vector<std::string>> hit_;  // by extent: the targets of its injections
};

// Whether a plan or a game day plays a fault of which the simulator has no model.
template <class Day>
bool lacks_prediction(const Day& day) {
  return std::ranges::contains(day.extents(), v1::STATE_STARVED, &v1::FaultExtent::state);
}
inline constexpr const char* kNoPrediction = "the simulator has no model of 'starved'";

// Gives each extent of the plan the times of its injections.
void set_extent_times(v1::GameDayPlan& plan);

}  // namespace chokepoint::controller
