#pragma once
// Inside braces and brackets, YAML splits 100,000 USD at its comma. The pieces must never be read
// as values of their own.

#include <optional>

#include "scenarios/loader/document.h"
#include "scenarios/loader/problems.h"

namespace chokepoint {

// The problem, if the value ends in a digit, and a comma and a digit follow it directly.
std::optional<Problem> split_number(const Node& value);

// The same for an item of a list, but nothing for what is sound as a list: [100,200] or [1s,2s].
std::optional<Problem> split_number_in_list(const Node& item);

}  // namespace chokepoint
