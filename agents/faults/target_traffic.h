#pragma once
// Counts the traffic of a target in the agent's configuration, without a fault.

#include "agents/system/traffic_counter.h"
#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/baseline.pb.h"

namespace chokepoint::agents {

// Errors: denied if the configuration does not name it, or without the right to filter packets;
// not_found if it does not run or has no TCP port. Thread rule: forks.
Result<TrafficCounter> count_traffic(const v1::AgentConfig& config,
                                     const v1::CountedTarget& target);

}  // namespace chokepoint::agents
