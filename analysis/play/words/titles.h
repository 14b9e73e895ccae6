#pragma once
// Failures in words.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/design/failures/failures.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// "db crashes, hangs or returns errors". The first set leads; the others are alternatives to it.
std::string title_of(const v1::Scenario& scenario, const std::vector<Failures>& sets);

// "a, b, c or 4 more".
std::string any_of_list(const std::vector<std::string>& names, std::size_t most = 3);

}  // namespace chokepoint::sim
