#pragma once
// Decides which process, container or pods each component of a first game day stands for.

#include <map>
#include <string>
#include <vector>

#include "cli/commands/init.h"
#include "cli/commands/running.h"

namespace chokepoint::cli {

// By component; those that do not run are left out. It never guesses: several candidates without a
// --target are an error that lists them, and so is a --target that names none of them.
Result<std::map<std::string, Running>> choose_targets(const std::vector<std::string>& components,
                                                      const Candidates& candidates,
                                                      const InitArguments& arguments);

}  // namespace chokepoint::cli
