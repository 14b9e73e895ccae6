#pragma once
// Plays the failures of one row again, in the design that a user gets by following its conditions.

#include <vector>

#include "analysis/design/failures/failures.h"
#include "analysis/play/trials/search_options.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Whether all of them hold there, also with further seeds and at the ends of the remaining guesses.
// `options.budget` limits the runs. False if they are refused or cancelled.
bool holds_as_followed(const v1::Scenario& followed, const std::vector<Failures>& sets,
                       const SearchOptions& options);

}  // namespace chokepoint::sim
