#pragma once
// A place to try faults without root.

#include <string>
#include <vector>

#include "base/exit.h"

namespace chokepoint::agents {

// Replaces this process with the command, or with a shell, in new user, mount, network and process
// namespaces. There the user may do what root may: faults on files and packets work, and nobody
// outside notices them. All of it ends with the command. Returns only when that fails.
Exit enter_lab(const std::vector<std::string>& command);

}  // namespace chokepoint::agents
