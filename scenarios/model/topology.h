#pragma once
// Questions about what agents have seen.

#include <set>
#include <string>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/topology.pb.h"
#include "scenarios/model/products.h"

namespace chokepoint {

// The product of all DNS servers, and of each component with `type: dns`.
inline constexpr const char* kDnsProduct = "dns";

// Null if there is none.
const v1::SeenComponent* find_seen(const v1::Topology& topology, const std::string& name);

// These components, and all that they call, directly or through others.
std::set<std::string> called_from(const v1::Topology& topology, std::set<std::string> names);

// The same from the entries of all journeys.
std::set<std::string> seen_on_journeys(const v1::Topology& topology);

// Whether the caller connects to a broker to get its messages. `on_journeys` is as above.
bool is_consuming(const v1::Topology& topology, const v1::SeenCall& call,
                  const std::set<std::string>& on_journeys);

// Whether the caller decides which replica of the callee is the primary, as Patroni does.
bool is_managing(const v1::Topology& topology, const v1::SeenCall& call);

// Its component type. Empty for a service.
std::string type_of_seen(const v1::Topology& topology, const v1::SeenComponent& component);

// HOST:PORT at which agents saw calls to this external component. Empty if they did not.
std::string seen_address(const v1::Scenario& scenario, const std::string& component);

}  // namespace chokepoint
