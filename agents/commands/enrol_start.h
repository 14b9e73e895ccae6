#pragma once
// Starts an enrolled agent so that it outlives the command.

#include <filesystem>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::agents {

inline constexpr const char* kDefaultConfig = "/etc/chokepoint/agent.yaml";

// Uses the systemd service if it is installed and reads this configuration, or else a detached
// process. If `is_changed`, it restarts an agent that it has started before. Returns what to tell
// the user. Errors: unavailable, with the agent's own error; conflict if somebody else started it.
Result<std::string> start_enrolled(const std::filesystem::path& path, const v1::AgentConfig& config,
                                   bool is_changed);

}  // namespace chokepoint::agents
