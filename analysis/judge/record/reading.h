#pragma once
// Numbers and names as people read them. Numbers are rounded; the record is exact.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/rule.pb.h"

namespace chokepoint::findings {

// 40 s, 5 min, 4 h 25 min, 24 h: readable_duration.
std::string length_of(double seconds);

// False for the `start` of a scenario that states none. No screen shows that date.
bool is_stated_start(const std::string& start);

// Durations as by length_of; shares near 100 % with as many nines as they have (99.9971%); counts
// from a thousand on as whole numbers in groups of three (94,123,456); money in words (6.98 billion
// EUR); everything else as format_quantity writes it. Without a currency, money is in USD.
std::string reading(double value, v1::Unit unit, std::string_view currency = "");

// Chooses singular or plural for this many things: "[has|have] one replica[| each]".
std::string agreeing(std::string text, std::size_t count);

// "Both", "All four", "All 12".
std::string all_of_count(std::size_t count);

// "a", "a and b", "a, b and c".
std::string listed(const std::vector<std::string>& names, std::string_view last = "and");

}  // namespace chokepoint::findings
