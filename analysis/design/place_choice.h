#pragma once
// Chooses places for replicas that must survive the loss of another place.

#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// The place of each replica. Replicas whose place is unknown are in `lost`, if they can be.
std::vector<std::string> replica_places(const v1::Scenario& scenario, const v1::Component& spec,
                                        const std::string& lost);

// The part of `path` at the level of `lost`: its zone if that is a zone, or its region.
std::string domain_like(const std::string& lost, const std::string& path);

// The nearest place outside `lost`, the domains of `taken` and the places of vendors; of those, the
// most used one. A new sibling of `lost` if the scenario has none, or none in the same region of a
// cloud. Empty if that would be a whole new region.
std::string independent_place(const v1::Scenario& scenario, const std::string& lost,
                              const std::vector<std::string>& taken);

// How many of the `places` are `place`, or below it.
unsigned count_within(const std::vector<std::string>& places, const std::string& place);

}  // namespace chokepoint::sim
