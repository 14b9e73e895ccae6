#pragma once
// The chain of a change: the lines that lead from a capability to what it makes worse.

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// Fills in `location.lines` of each change of the report that makes things worse. The line of the
// change itself is left out.
void add_change_chains(const v1::Scenario& design, v1::SearchReport& report);

}  // namespace chokepoint::sim
