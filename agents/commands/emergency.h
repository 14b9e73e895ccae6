#pragma once
// `status` and `revert`, the way out after exit code 4. They need only the journals.

#include <optional>
#include <string>

#include "base/exit.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::agents {

// The journals of one configuration file; without one, all journals of this host.
struct JournalChoice {
  std::optional<v1::AgentConfig> config = {};
  std::string config_path = {};
};

// Prints each active fault. A journal that cannot be read is an error, after the others.
Exit list_faults(const JournalChoice& choice);

// Reverts the fault with this ID, or all for an empty one, and prints what is left.
// `stops_watching` gives up the wait for commands that may act late.
Exit revert_faults(const JournalChoice& choice, const std::string& id, bool stops_watching);

}  // namespace chokepoint::agents
