#pragma once
// Converts the JSON of 0.1, whose keys differ. Readers of results call migration.h instead.

#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::upgrade {

// Whether it is a plan that 0.1 made, converted or not.
bool is_legacy_plan_json(const std::string& json);

// A result of 0.1 in today's format; any other text unchanged. The keys of 0.1 stay.
// Errors: a newer format, a damaged result of 0.1.
Result<std::string> upgrade_result(const std::string& json, const std::string& name,
                                   std::vector<std::string>& notes);

}  // namespace chokepoint::upgrade
