#pragma once
// Judges the cases of one event, finds the worst, and the conditions under which all of them hold.

#include <vector>

#include "analysis/play/event.h"
#include "analysis/play/verdicts.h"
#include "base/result.h"

namespace chokepoint::sim {

Result<Verdicts> judge_cases(const std::vector<EventCase>& cases, const Effort& effort);

}  // namespace chokepoint::sim
