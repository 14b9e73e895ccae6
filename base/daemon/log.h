#pragma once
// What a daemon says: lines for people on a terminal, JSON objects otherwise.

#include <string>

namespace chokepoint {

// Everything that is logged from now on, by any thread, goes to standard error.
void log_to_standard_error(const std::string& program);

// Like spdlog::set_pattern, but %v escapes control characters.
void set_log_pattern(const std::string& pattern);

}  // namespace chokepoint
