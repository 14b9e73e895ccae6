#pragma once
// The faults of a design's own file, as an event.

#include <string>
#include <vector>

#include "analysis/play/event.h"

namespace chokepoint::sim {

// The faults that have a time, and also the named ones. A named fault without a time happens once,
// at the peak of demand. Each choice for `any zone` or `any machine` is a case.
// Error (not_found): the design has no fault of that name.
Event own_faults(std::vector<std::string> names = {});

}  // namespace chokepoint::sim
