#pragma once
// An incident has happened, so only objectives that somebody has stated can judge it.

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::findings {

// Whether the run replays an incident, and its judgement rests on default objectives alone.
bool has_no_verdict(const v1::RunRecord& record);

}  // namespace chokepoint::findings
