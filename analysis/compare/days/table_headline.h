#pragma once
// Sums up a table of designs in one line.

#include <cstdint>
#include <string>

#include "analysis/compare/days/design_choice.h"
#include "chokepoint/v1/bad_days.pb.h"

namespace chokepoint::sim {

// Counts only bad days that find a target in some design.
std::uint32_t days_with(const v1::DesignTable& table, int design, v1::TableCell::Status status);

// Compares the best design with the first one, or with the second best. It needs the `ranking`.
std::string table_headline(const Comparison& comparison);

// The design that the headline compares with the first one: the best of the others.
int design_of_headline(const v1::DesignTable& table);

}  // namespace chokepoint::sim
