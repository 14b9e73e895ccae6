#pragma once
// The step after a verdict: at which values it would turn. It never changes the status, and it
// reports only values that runs have shown.

#include <vector>

#include "analysis/play/event.h"
#include "chokepoint/v1/verdicts.pb.h"

namespace chokepoint::sim {

// Whether this depth has anything to seek. `design` is that of the worst case.
bool has_limits_to_seek(const v1::Scenario& design, const v1::EventVerdicts& verdicts,
                        LimitDepth depth);

v1::EventLimits find_limits(const std::vector<EventCase>& cases, const v1::EventVerdicts& verdicts,
                            Effort effort);

// Words them in the judgement of the worst case.
void add_limits(const v1::Scenario& design, const v1::EventLimits& limits, LimitDepth depth,
                v1::Judgement& judgement);

}  // namespace chokepoint::sim
