#pragma once
// Recognises the format of a configuration file, so that config bloat can keep it valid.

#include <string>
#include <string_view>

namespace chokepoint::discovery {

// A `format` of FileTarget, by the file's name alone. Empty if the name does not say.
std::string format_of_name(const std::string& path);

// The same by its name, or else by its content. Empty if neither is clear.
std::string config_format(const std::string& path, std::string_view content);

}  // namespace chokepoint::discovery
