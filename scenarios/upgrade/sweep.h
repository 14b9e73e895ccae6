#pragma once
// Converts a sweep together with its scenario, whose fields it names.

#include "scenarios/loader/document.h"
#include "scenarios/upgrade/upgrade.h"

namespace chokepoint::upgrade {

// When neither file is of 0.1, the result has `is_current` and no files.
Conversion convert_sweep(const NodePtr& root, const Request& request);

}  // namespace chokepoint::upgrade
