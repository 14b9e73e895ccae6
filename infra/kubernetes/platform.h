#pragma once
// What a cluster adds to the path of a request: its DNS, ingress controllers and the gateways of a
// mesh. EndpointSlices show where they run, and have the labels of their Services.

#include <string>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::kubernetes {

// The label of an EndpointSlice that names its Service.
inline constexpr const char* kServiceNameLabel = "kubernetes.io/service-name";

// Unspecified for the EndpointSlice of any other Service.
v1::PlatformPart::Role platform_role(const Labels& slice);

// From the EndpointSlices and Services among the objects, sorted by name. Several Services of the
// same pods are one part. A part without ready pods is left out.
std::vector<v1::PlatformPart> platform_parts(const Objects& objects);

// The time until Services drop the pods of a lost node, as a scenario writes it.
const char* node_grace(const Objects& objects);

// The queries that a pod sends to the cluster's DNS, one after the other, to look up this host. It
// is 0 for an IP address.
int dns_queries(const std::string& host, const v1::ClusterState& cluster);

// Whether the host is an address or a DNS name of the part.
bool is_host_of(const std::string& host, const v1::PlatformPart& part);

// Whether it is a DNS name that no Service has.
bool is_outside_name(const std::string& host, const v1::ClusterState& cluster);

// Where the `url` of a probe leads. That is the Service's own address, so no name can lead
// elsewhere, and the probe does not depend on the cluster's DNS. TLS and a headless Service need
// the name.
std::string probed_host(const v1::ClusterService& service, bool uses_tls);

}  // namespace chokepoint::kubernetes
