#pragma once
// boost::split, compiled once: its header adds 70,000 lines to each unit that includes it.

#include <string>
#include <string_view>
#include <vector>

namespace chokepoint {

// The non-empty parts between any of the separators.
std::vector<std::string_view> split(std::string_view text, std::string_view separators);

// All parts, also the empty ones.
std::vector<std::string> split_fields(std::string_view text, char separator);

}  // namespace chokepoint
