#pragma once
// Names the programs of a watch, and writes what may leave the host.
//
// A program has the name of its target's component. Without a target, it is named after its
// executable or script. Servers of the same name are replicas of one component if they are members
// of one cluster, or if their arguments differ only in numbers. Otherwise their ports tell them
// apart: shop-8080 and shop-8081. A namesake without a port is shop-worker.

#include <cstddef>

#include "agents/watch/programs.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/topology.pb.h"

namespace chokepoint::agents {

v1::HostView view_of(Programs& programs, const v1::AgentConfig& config, std::size_t periods);

}  // namespace chokepoint::agents
