#pragma once
// Environment files and the interpolation of variables, as the Compose specification defines them.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace chokepoint::import::manifests {

using Variables = std::map<std::string, std::string>;

// Replaces $NAME, ${NAME}, ${NAME:-default}, ${NAME:+other} and $$. A variable without a value
// stays as ${NAME}, and is added to `unset`.
std::string interpolate(std::string_view text, const Variables& variables,
                        std::set<std::string>& unset);

// Lines of NAME=VALUE. Values may refer to earlier lines and to `outer`.
Variables parse_env_file(std::string_view text, const Variables& outer);

// The line of each variable of such a file.
std::map<std::string, std::uint32_t> lines_of_variables(std::string_view text);

}  // namespace chokepoint::import::manifests
