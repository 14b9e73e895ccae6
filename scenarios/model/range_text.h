#pragma once
// Finds the two ends of a range as people type it: 1s..30s, 1s-30s, 1-30s, from 1s to 30s.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace chokepoint {

struct TypedEnd {
  std::string text;  // empty if that end is open
  // Where it stands in the text of the range, in bytes.
  std::size_t offset = 0;
  std::size_t length = 0;
};

struct TypedEnds {
  TypedEnd least;
  TypedEnd most;
};

// Empty if the text is no range. Only dots may leave an end open. A hyphen counts only between two
// numbers, so -5degC, 1e-3, 2026-05-07 and zone-1 are no ranges.
std::optional<TypedEnds> typed_ends(std::string_view text);

// A bare lower end has the unit of the upper one: 1s for 1 and 30s. A price also gets its period.
std::string with_unit_of(std::string_view least, std::string_view most);

// "write 08:00..09:00" where a hyphen may also be a minus sign or a time zone. Otherwise empty.
std::string advice_on_hyphen(std::string_view text);

}  // namespace chokepoint
