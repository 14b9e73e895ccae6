#pragma once
// Turns the name of a target in an allowed pod, or of an outgoing call, into entries of the agent's
// configuration.

#include <string>

#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::agents {

// The configuration with an entry for this target, if it is in a pod of one of the namespaces under
// `pods`, or a call that `outgoing_calls` allows. For any other name it stays as it is, and so
// refuses the target.
v1::AgentConfig with_named_target(const v1::AgentConfig& config, const std::string& name);

// The socket of the node's container runtime. If `kubernetes` is a folder, the first known socket
// in it.
std::string runtime_socket_of(const v1::AgentConfig& config);

}  // namespace chokepoint::agents
