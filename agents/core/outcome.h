#pragma once
// Errors and states, as they go over the wire.

#include <string>
#include <vector>

#include "agents/faults/driver.h"
#include "base/result.h"
#include "chokepoint/v1/agent_link.pb.h"

namespace chokepoint::agents {

v1::OrderOutcome outcome_of(const Error& error);
v1::OrderOutcome done();
v1::OrderOutcome planned(const std::string& object, const std::vector<std::string>& plan,
                         double bytes);
// The fault ended without a command.
v1::OrderOutcome ended(const Error& why);
// A revert that must still wait.
v1::OrderOutcome pending(const std::string& why);

// The other way: Ok for DONE. `ended` becomes Code::conflict.
Status status_of(const v1::OrderOutcome& outcome);

v1::Sight sight_of(Seen seen);
Seen seen_in(v1::Sight sight);

}  // namespace chokepoint::agents
