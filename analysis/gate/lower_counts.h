#pragma once
// Compares the thefts of a design with those of its baseline, by their counts.

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// A theft is a regression if the baseline needed more compromises for it, gave more notice, or
// lost clearly less. Which keys they are does not matter.
void compare_thefts(const v1::Scenario& design, const v1::SearchReport& baseline,
                    v1::SearchReport& report);

// It is about a theft, in any version's result.
bool is_theft_finding(const v1::Finding& finding);

// Whether all vaults of this theft of the baseline now need more compromises.
bool is_theft_resolved(const v1::Finding& old, const v1::SearchReport& report);

// Whether the baseline had an answer for the vaults of this row.
bool was_theft_known(const v1::EventVerdict& row, const v1::SearchReport& baseline);

}  // namespace chokepoint::sim
