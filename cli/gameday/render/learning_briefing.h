#pragma once
// The results of `calibrate` and `gameday measure`, in the form that a report shows.

#include "chokepoint/v1/comparison.pb.h"
#include "chokepoint/v1/measurement.pb.h"
#include "chokepoint/v1/page.pb.h"

namespace chokepoint::cli {

v1::Briefing calibration_briefing(const v1::Calibration& calibration);
v1::Briefing measurement_briefing(const v1::Measurement& measurement);

// A game day beside the runs of the calibrated design. A fit is no prediction, so it has no
// verdict.
v1::ObservedGameDay fitted_game_day(const v1::Comparison& after);

}  // namespace chokepoint::cli
