#pragma once
// How what runs differs from a scenario.
//
// A scenario may leave out clients, tools and telemetry, and may draw a call as passing through a
// cache or through something that staging lacks. A call is missed only if a probe's requests should
// have made it.

#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/topology.pb.h"

namespace chokepoint::controller {

// New components and calls, then those that were not seen.
std::vector<v1::Drift> drift_of(const v1::Scenario& scenario, const v1::Topology& topology);

}  // namespace chokepoint::controller
