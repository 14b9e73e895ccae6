#pragma once
// The score that a calibration minimises: that of a comparison, which sees only what faults change,
// plus the error in the usual response times.

#include <vector>

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

// At least one run. Half or twice the usual response time costs about 0.3.
double fit_score(const std::vector<v1::RunRecord>& runs, const v1::RunRecord& observed);

// One standard error of that score, because probes send few requests and date changes late.
double fit_score_error(const v1::RunRecord& observed);

}  // namespace chokepoint::controller
