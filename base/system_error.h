#pragma once
// Turns an errno value into an Error.

#include <filesystem>
#include <string_view>

#include "base/result.h"

namespace chokepoint {

// For example "cannot write 'x': No space left on device", where `doing` is "write".
Error system_error(int number, std::string_view doing, const std::filesystem::path& path);

}  // namespace chokepoint
