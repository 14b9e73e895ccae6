#pragma once
// Whether an exported fault would reach anything. Chaos tools accept faults that hit nothing, and
// the system then seems to survive them.

#include <string>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "gameday/export/target_names.h"

namespace chokepoint::controller {

// For faults in HTTP requests. Error: the component is known to use TLS or another protocol.
Status check_speaks_http(const std::string& component, const v1::Scenario& scenario,
                         const TargetNames& names);

// Error: it gets no requests under its own name, as a configuration or a choice of others.
Status check_gets_requests(const std::string& component, const v1::Scenario& scenario);

// Whether a replica, the standby or a member is in the place.
bool runs_in(const std::string& place, const v1::Component& spec);

// Error: no replica, standby or member of a component that is not external is in the place.
Status check_has_replicas(const std::string& place, const v1::Scenario& scenario);

// The name by which callers reach an external component. Error: --name has not given it.
Result<std::string> external_host(const std::string& component, const TargetNames& names);

}  // namespace chokepoint::controller
