#pragma once
// Puts the figures of a year into sentences. Terminal and pages only show them.

#include <string>

#include "chokepoint/v1/year.pb.h"

namespace chokepoint::sim {

// Fills the headline, the summary and the verdict on each capability from the figures alone. If a
// design has a net gain, the last entry of the summary compares the designs, and displays lead with
// it.
void add_year_verdict(v1::YearReport& report);

// It is over its budget, or misses an objective without an overlap of faults. Some overlap defeats
// nearly every design, so those are only reported.
bool misses_slo(const v1::YearOfCapability& year);

std::string not_counted_caveat(const v1::YearOfDesign& design);

// Of all its capabilities.
double value_lost(const v1::YearOfDesign& design);

// What a recommendation of the design must add: sentences that each begin with a space.
std::string reservations_about(const v1::YearOfDesign& design);

}  // namespace chokepoint::sim
