#pragma once
// Which values of a design nobody wrote.

#include <algorithm>
#include <string>
#include <string_view>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// Whether a field with a plausible range, such as "health_check.every", has its default.
inline bool uses_default(const v1::Scenario& design, const std::string& component,
                         std::string_view field) {
  return std::ranges::binary_search(design.defaults_used(), component + "." + std::string(field));
}

}  // namespace chokepoint
