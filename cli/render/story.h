#pragma once
// A run on one screen: what nobody can do, for how long, why, and what it costs.

#include <string>

#include "chokepoint/v1/findings.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

Tone tone_of(v1::Severity severity);

// The screen that `chokepoint run` prints. No line is wider than kLineWidth.
std::string story(const v1::RunRecord& record, Colour colour);

// Without a verdict, for a terminal that waits for it.
std::string provisional_story(const v1::RunRecord& record, Colour colour);

}  // namespace chokepoint::cli
