#pragma once
// What a finding costs in a year, so that a review ranks as the risk register does. Each failure
// gets the frequency and the length of the day of design-review that is most like it.

#include <span>

#include "analysis/search/review/exposure.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Sets the two yearly losses of each outcome of one finding. Of those that stand for the same day
// at the same target, the finding counts the largest.
void set_yearly_losses(const v1::Scenario& design, std::span<Evidence* const> finding);

}  // namespace chokepoint::sim
