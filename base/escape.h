#pragma once
// Keeps text from files and flags from acting on a terminal or leaving a comment.

#include <string>
#include <string_view>

namespace chokepoint {

// Writes control characters, line separators and bidirectional overrides as \u001b, which means
// the same inside a string of JSON or YAML. Bytes that are not UTF-8 become \xff. Tabs stay.
// The result is one line.
std::string escape_line(std::string_view text);

// The same, but line ends (LF and CRLF) stay.
std::string escape_lines(std::string_view text);

}  // namespace chokepoint
