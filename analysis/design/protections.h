#pragma once
// The ways in which a design protects each component, as ordered values.

#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/model/protection_rules.h"

namespace chokepoint::sim {

// Sorted by component and name. A protection that cannot apply to a component is left out.
std::vector<v1::Protection> protections_of(const v1::Scenario& design);

// Its fewest replicas, and its standby.
unsigned count_copies(const v1::Component& spec);

// The components that any capability needs.
std::set<std::string> needed_components(const v1::Scenario& design);

}  // namespace chokepoint::sim
