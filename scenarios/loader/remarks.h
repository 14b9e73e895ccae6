#pragma once
// What a scenario leaves to optimistic defaults: it loads and runs, and may be safer than the
// system.

#include <string>
#include <vector>

#include "scenarios/loader/read_message.h"

namespace chokepoint {

// At most one remark for each kind of omission, with the names that it is about; in the order in
// which they are worth mending.
Errors remarks_on(const Reading& read, const v1::Scenario& scenario);

// The first few, and how many more there are.
std::string names_in_remark(const std::vector<std::string>& names);

}  // namespace chokepoint
