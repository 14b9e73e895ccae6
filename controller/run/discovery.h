#pragma once
// Lets agents watch their hosts, in periods with one probe each and with none. It injects and
// stores nothing.

#include "chokepoint/v1/controller.pb.h"
#include "chokepoint/v1/game_days.pb.h"
#include "controller/registry/registry.h"
#include "controller/run/baseline.h"

namespace chokepoint::controller {

// `config` has the requests of the deployment's probes. Errors: as for Discover in game_days.proto,
// and those of baseline_askers.
Result<v1::Topology> discover_topology(const v1::Deployment& deployment, double seconds,
                                       const v1::ControllerConfig& config,
                                       const v1::ClusterState& cluster, Registry& registry,
                                       const IsCancelled& is_cancelled);

}  // namespace chokepoint::controller
