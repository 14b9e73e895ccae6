#pragma once
// Probes that an operator chooses. They reach only the Services of the allowed namespaces.

#include "chokepoint/v1/controller.pb.h"
#include "chokepoint/v1/deployment.pb.h"
#include "controller/cluster/live_cluster.h"

namespace chokepoint::controller {

// The configuration with a request for each probe of the deployment that has a `url`. `cluster` may
// be null. Errors: denied for any other address, and for a controller outside a cluster.
Result<v1::ControllerConfig> with_service_probes(const v1::ControllerConfig& config,
                                                 const v1::Deployment& deployment,
                                                 LiveCluster* cluster);

// Sets `probed_hosts`.
void add_probed_hosts(const v1::ControllerConfig& config, v1::ClusterState& cluster);

}  // namespace chokepoint::controller
