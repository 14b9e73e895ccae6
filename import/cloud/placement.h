#pragma once
// Where each component runs, with how many replicas, and with which standby.

#include <string>

#include "import/cloud/topology.h"

namespace chokepoint::import::cloud {

void place_nodes(Topology& topology);
// For a node that is added later.
void place_node(Topology& topology, Node& node);

// The value of `in`: a place, or a list of them.
NameList place_list(const Places& places);

}  // namespace chokepoint::import::cloud
