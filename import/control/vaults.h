#pragma once
// Finds the contracts of discovery files that hold funds, and who has power over each.
//
// It stays unknown who can move the funds of a contract that cannot be upgraded, and whether a
// theft is possible where no contract seems to hold funds.

#include "import/control/authorities.h"
#include "import/control/discovery.h"
#include "import/control/graph.h"

namespace chokepoint::import::control {

void add_discovered_vaults(const Discoveries& discoveries, Authorities& authorities, Graph& graph);

}  // namespace chokepoint::import::control
