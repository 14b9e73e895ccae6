#pragma once
// The command line, the controller and the agents work together only in one version.

#include <string>
#include <string_view>

#include "base/result.h"

namespace chokepoint {

// The version of this program.
std::string_view own_version();

// What the command line puts before gRPC's user agent, and the version in such a header. The
// version is empty if the header has none.
std::string own_user_agent();
std::string_view version_in_user_agent(std::string_view header);

// `caller` is "the command" or an agent, for the message. An empty version is one that is not
// stated. Errors: denied.
Status check_same_version(std::string_view caller, std::string_view of_caller,
                          std::string_view of_controller);

}  // namespace chokepoint
