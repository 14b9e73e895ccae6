#pragma once
// Finds the contracts of discovery files that hold funds, and who has power over each.

#include "import/control/authorities.h"
#include "import/control/discovery.h"
#include "import/control/graph.h"

namespace chokepoint::import::control {

void add_discovered_vaults(const Discoveries& discoveries, Authorities& authorities, Graph& graph);

}  // namespace chokepoint::import::control
