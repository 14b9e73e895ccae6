#pragma once
// Runs a program of the system and reads what it says.

#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::agents {

// What the program wrote to standard output, without the last line end. Waits for its end. Errors:
// unavailable when it cannot be started or fails, with the last line that it wrote.
Result<std::string> output_of(const std::vector<std::string>& command);

}  // namespace chokepoint::agents
