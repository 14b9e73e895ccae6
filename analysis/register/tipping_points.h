#pragma once
// Which guesses could change the choice of a design, or the number of targets that it meets. The
// sums are linear in each guess, so this needs no run.

#include <cstddef>
#include <vector>

#include "analysis/register/books.h"
#include "chokepoint/v1/register.pb.h"

namespace chokepoint::sim {

// Sets `tipping_points` and `margin`, for the design that ranks first.
void add_tipping_points(const Books& books, const std::vector<std::size_t>& ranking,
                        v1::RiskRegister& result);

}  // namespace chokepoint::sim
