#pragma once
// Decides which process, container or pods each component stands for.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "infra/discovery/expected.h"
#include "infra/discovery/running.h"

namespace chokepoint::discovery {

// By component.
using Found = std::map<std::string, Running>;

// A component is what `targets` say (COMPONENT=ID, COMPONENT=PORT or COMPONENT=ID:PORT), else what
// has its name, else the only thing with its script or product. Components that do not run are left
// out. Errors: conflict for several candidates of its name; not_found for a target that matches
// nothing. Both list the choices. Two different targets of one component are invalid_input.
Result<Found> choose_targets(const Expected& expected, const Candidates& candidates,
                             const std::vector<std::string>& targets);

// Sets `section`, `target` and `is_whole` so that a fault on one component cannot pause or cut off
// another one. choose_targets has done that.
void decide_processes(Found& found);

// The two sides of a flag's COMPONENT=VALUE. The component must be of one of these kinds. `form`
// is the expected spelling, such as "--file COMPONENT=PATH".
struct Assignment {
  std::string component;
  std::string value;
};
Result<Assignment> parse_assignment(const std::string& text, const std::string& form,
                                    const Expected& expected, const std::set<std::string>& kinds);

// From 1 to 65535; 0 for any other text.
int parse_port(const std::string& text);

}  // namespace chokepoint::discovery
