#pragma once
// What a number must be, as people write it: 3, 7h..9h, ..5min, 9s..

#include <string>

#include "chokepoint/v1/values.pb.h"

namespace chokepoint {

// Ends included, and what rounding adds.
bool allows(const v1::Bounds& bounds, double value);

// "7h to 9h", "at most 5min", "at least 9s", "3".
std::string in_words(const v1::Bounds& bounds, v1::Unit unit);

}  // namespace chokepoint
