#pragma once
// The designs of a file: how many it can have, and which its field `designs` names.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "scenarios/loader/document.h"
#include "scenarios/loader/problems.h"

namespace chokepoint {

// Each variant, and each combination of switches, is merged and checked as a whole scenario.
// Returns whether that is within the limit.
bool check_design_count(const Node& root, Problems& problems);

// Says why the file has no design of this name.
using CheckDesignName = std::function<std::optional<Error>(const std::string&)>;

// The names in their written order; empty if the file has no such field.
std::vector<std::string> read_design_list(const Node& root, const CheckDesignName& check,
                                          Problems& problems);

}  // namespace chokepoint
