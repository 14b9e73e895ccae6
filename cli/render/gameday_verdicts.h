#pragma once
// The two verdicts on a game day, and what it played.

#include <string>

#include "chokepoint/v1/comparison.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

Tone verdict_tone(v1::GameDayVerdict::Result result);

// "2026-05-07 23:20 UTC"; empty for 0.
std::string start_date(double seconds_since_1970);

// What each fault touched, both verdicts with their reasons, the warnings, and the changes since
// the previous game day.
std::string game_day_verdicts(const v1::Comparison& comparison, const v1::RunRecord& record,
                              Colour colour);

// Whether users are back, in one line.
std::string recovery_text(const v1::Recovery& recovery, Colour colour);

}  // namespace chokepoint::cli
