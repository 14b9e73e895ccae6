#pragma once
// What kind of target a component is for a bad day.

#include <optional>

#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/model/target_selector.h"

namespace chokepoint::sim {

bool acts_as_cdn(const v1::Component& spec);

// It stores data. A matching engine does not become a database by getting a standby.
bool acts_as_database(const v1::Component& spec);

// A managed load balancer or store, whose machines are no concern of its customers.
bool hides_its_servers(const v1::Component& spec);

// It states `scheduling`, or the pace or the interval of its releases.
bool describes_its_deploys(const v1::Component& spec);

// Whether its `rollout` says how a bad version spreads.
bool is_rolled_out(const v1::Component& spec);

// Absent for what only groups others, such as a choice or a council, and for a managed load
// balancer or gateway.
std::optional<TargetKind> main_kind_of(const v1::Component& spec);

}  // namespace chokepoint::sim
