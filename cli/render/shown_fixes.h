#pragma once
// Which simulated fixes the first screen of a review has room for.

#include "chokepoint/v1/search.pb.h"

namespace chokepoint::cli {

// False if the screen stays the same even with the shortest fix for this finding.
bool screen_would_show_fix(const v1::SearchReport& report, int finding);

}  // namespace chokepoint::cli
