#pragma once
// The plan and the result of `gameday measure`.

#include <string>

#include "chokepoint/v1/measurement.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

std::string measurement_plan(const v1::Measurement& measurement, Colour colour);

std::string measurement_text(const v1::Measurement& measurement, Colour colour);

}  // namespace chokepoint::cli
