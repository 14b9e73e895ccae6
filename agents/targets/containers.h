#pragma once
// The containers that faults can name: those of `containers` in the configuration of the agent.
// Thread rule: one thread.

#include <string>

#include "agents/targets/container.h"
#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/primitive_fault.pb.h"

namespace chokepoint::agents {

// The container, also if it does not run. Errors: denied if the configuration does not name it;
// those of Docker and Pods.
Result<Container> find_container(const v1::AgentConfig& config, const std::string& name);

// Moves this process into the network of the container that the fault belongs to, and returns the
// process that keeps this network. A fault without a container changes nothing, and returns no
// process. Errors: those of find_container; not_found if the container does not run; denied if it
// uses the network of the host, or without the right to enter.
Result<v1::ProcessIdentity> enter_target(const v1::AgentConfig& config,
                                         const v1::PrimitiveFault& fault);

// Folder of the control group of the container. `controller` is "cpu", "memory" or "freezer", which
// have separate folders in version 1. Errors: those of find_container; not_found.
Result<std::string> cgroup_of(const v1::AgentConfig& config, const std::string& name,
                              const std::string& controller);

}  // namespace chokepoint::agents
