#pragma once
// Turns the figures of a year into its risk register. Terminal and pages only show that.

#include <string>

#include "chokepoint/v1/year.pb.h"

namespace chokepoint::sim {

// Fills the register, the net gains and the verdict on each capability from the figures alone.
void add_year_verdict(v1::YearReport& report);

// Sets the register, and the headline and summary that repeat it.
void set_register(v1::RiskRegister result, v1::YearReport& report);

// The first design is over a budget, or misses a stated objective in a single fault. Some overlap
// defeats nearly every design, so those are only reported.
bool misses_slo(const v1::YearReport& report);

std::string not_counted_caveat(const v1::YearOfDesign& design);

// Only the sentences of each capability, and on lost writes.
void add_year_texts(v1::YearReport& report);

}  // namespace chokepoint::sim
