#pragma once
// Starts an enrolled agent so that it outlives the command.

#include <filesystem>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::agents {

inline constexpr const char* kDefaultConfig = "/etc/chokepoint/agent.yaml";

// What enrol has done with the configuration.
enum class Enrolment { kept, created, replaced };

// Uses the systemd service if it is installed and reads this configuration, or else a detached
// process. Only a replaced configuration ends a detached agent. Returns what to tell the user.
// Errors: unavailable, with the agent's own error; conflict if another agent is in the way.
Result<std::string> start_enrolled(const std::filesystem::path& path, const v1::AgentConfig& config,
                                   Enrolment enrolment);

}  // namespace chokepoint::agents
