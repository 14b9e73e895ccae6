#pragma once
// The risk register of a table whose days stand for a whole year.

#include "analysis/compare/days/design_choice.h"
#include "chokepoint/v1/year.pb.h"

namespace chokepoint::sim {

// The table must have its headline.
void add_register(Comparison& comparison);

// What `year` reports for such a table.
v1::YearReport year_of_table(const Comparison& comparison);

}  // namespace chokepoint::sim
