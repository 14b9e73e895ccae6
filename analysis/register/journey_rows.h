#pragma once
// Each journey's availability against its target.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/register/books.h"
#include "chokepoint/v1/register.pb.h"

namespace chokepoint::sim {

// The busiest journey comes first. Each row has a cell for each of these designs.
std::vector<v1::JourneyRow> journey_rows(const Books& books,
                                         const std::vector<std::size_t>& columns);

// "3 of 5"; empty if the design has no target.
std::string targets_met_text(const Books& books, std::size_t design);

}  // namespace chokepoint::sim
