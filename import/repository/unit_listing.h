#pragma once
// Tells a gate which units were read, and by which files it can notice a change of the others.

#include <set>

#include "import/changes/revision.h"
#include "import/repository/choice.h"
#include "import/repository/render.h"

namespace chokepoint::import::repository {

// Returns the files and folders of all units.
std::set<Path> list_units(Renderer& renderer, const Choice& choice, changes::Revision& revision);

}  // namespace chokepoint::import::repository
