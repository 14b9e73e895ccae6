#pragma once
// Work on bytes that somebody else wrote, in a process that can do no harm with them.

#include <functional>
#include <initializer_list>
#include <string>

#include "base/result.h"

namespace chokepoint::agents {

// Runs `work` in a child process and returns its result. The child has no privileges: it can use
// these descriptors (-1: none) and at most 2 GB of memory, and make no system calls but reading and
// writing. Errors: those of `work`; unavailable when the child dies, for example because it needs
// more than a minute of processor time. Thread rule: forks.
Result<std::string> confined(std::initializer_list<int> descriptors,
                             const std::function<Result<std::string>()>& work);

}  // namespace chokepoint::agents
