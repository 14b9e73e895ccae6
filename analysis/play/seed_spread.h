#pragma once
// Tells whether the figures of a run depend on its seed.

#include <string>
#include <vector>

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

// A sentence for readers; empty if enough `others` agree with the first run. `draw` is from
// draw_of_run. All records must contain their design.
std::string seed_spread_warning(const v1::RunRecord& first,
                                const std::vector<v1::RunRecord>& others, const std::string& draw);

}  // namespace chokepoint::sim
