#pragma once
// What forwards the requests of a route when no workload of the files does.

#include "infra/kubernetes/objects.h"

namespace chokepoint::import::manifests {

// Adds the Deployment that Envoy Gateway makes for each Gateway, unless the files have it.
void add_gateway_proxies(kubernetes::Objects& objects);

// Whether the class of the route is a balancer that the cloud runs outside the cluster.
bool is_cloud_balancer(const kubernetes::Object& route, const kubernetes::Objects& objects);

}  // namespace chokepoint::import::manifests
