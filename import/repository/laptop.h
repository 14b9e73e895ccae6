#pragma once
// A repository whose production is in a format that cannot be read often has a Compose file for its
// developers. A review of that file would describe no real system.

#include <vector>

#include "import/repository/tree.h"
#include "import/repository/unit.h"

namespace chokepoint::import::repository {

// Whether its path or its settings show that it runs on the machine of a developer.
bool is_for_laptop(Tree& tree, const Unit& unit);

// One gap for each format that deploys something and cannot be read. Hidden folders count too.
std::vector<Gap> unreadable_deployments(const Tree& tree);

}  // namespace chokepoint::import::repository
