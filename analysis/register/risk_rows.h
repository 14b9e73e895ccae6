#pragma once
// The rows of a risk register that say where the loss comes from.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/register/books.h"
#include "chokepoint/v1/register.pb.h"

namespace chokepoint::sim {

// One section for money and one for downtime without a price, as far as any design has them. The
// first of the columns is the first design.
std::vector<v1::RiskSection> risk_sections(const Books& books,
                                           const std::vector<std::size_t>& columns);

// "aamva +3".
std::string first_and_more(const std::vector<std::string>& names);

}  // namespace chokepoint::sim
