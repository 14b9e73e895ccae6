#pragma once
// The parts that `chokepoint init` drafts without a scenario. Writes nothing.

#include <string>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/topology.pb.h"
#include "gameday/setup/init.h"

namespace chokepoint::controller {

inline constexpr const char* kTopologyFile = "topology.json";
inline constexpr const char* kSeenScenarioFile = "staging.yaml";
inline constexpr const char* kFirstDaysFile = "days.yaml";

// What the flags say of the system: the places of --host, and the capabilities of --probe.
// Errors: invalid_input for a name that a scenario cannot have.
Result<v1::Scenario> outline_of(const InitArguments& arguments);

// agent.yaml for the programs of the topology, which all run on this host.
Result<std::string> seen_agent_draft(const v1::Topology& topology,
                                     const discovery::Candidates& running);

// A list of bad days for what the journeys need, the mildest first: delays, then lost replicas,
// components and zones.
std::string first_days_draft(const v1::Scenario& scenario, const v1::Topology& topology);

}  // namespace chokepoint::controller
