#pragma once
// What runs in a cluster: its nodes, and the ready pods of each workload in the allowed namespaces.

#include "chokepoint/v1/agent_link.pb.h"
#include "controller/cluster/live_cluster.h"

namespace chokepoint::controller {

// Sets `parts`, and `starts` for the ready pods whose containers have restarted. Errors: those of
// KubeApi.
Result<v1::OrderOutcome> survey_cluster(LiveCluster& cluster);

}  // namespace chokepoint::controller
