#pragma once
// Kinds of corrections that a game day's plan makes to its scenario.

#include <algorithm>
#include <string_view>

#include "chokepoint/v1/baseline.pb.h"

namespace chokepoint {

// Whether it moves copies to other places. That makes another design, unlike a measured value.
inline bool moves_copies(const v1::Correction& correction) {
  return std::ranges::any_of(correction.overrides(), [](std::string_view change) {
    const std::string_view path = change.substr(0, change.find('='));
    return path.ends_with(".in") || path.ends_with(".first_leader");
  });
}

}  // namespace chokepoint
