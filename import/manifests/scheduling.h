#pragma once
// Where the pods of a workload run, or may run.

#include <string>
#include <vector>

#include "import/manifests/units.h"

namespace chokepoint::import::manifests {

// From running pods, node selectors, affinities, spread constraints and volumes.
PodSet pod_set_of(const Unit& unit, const Units& units);

// Where a rule would stand that spreads its pods over these places, such as "zones".
Lines lines_without_rule(const Unit& unit, const std::string& places);

// One group for each node that has a zone and takes new pods.
std::vector<NodeGroup> node_groups_of(const kubernetes::Objects& objects);

}  // namespace chokepoint::import::manifests
