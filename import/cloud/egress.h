#pragma once
// The way out of a private subnet: NAT gateways, NAT instances and VPC endpoints.
//
// If each subnet routes to the gateway of its zone, the gateways are one component. A route to
// another zone is a need for that gateway, for the share of the surviving zones that use it.
// Secrets Manager, SSM and ECR are no components, but their users need an endpoint or the NAT:
// functions for requests, and servers to start.

#include "import/cloud/topology.h"

namespace chokepoint::import::cloud {

// Requests need the NAT when they call a regional service that has no VPC endpoint. Otherwise only
// starting replicas are assumed to need it.
void connect_egress(Topology& topology);

}  // namespace chokepoint::import::cloud
