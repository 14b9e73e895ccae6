#pragma once
// Tells a gate which units were read, and by which files it can notice a change of the others.

#include "import/changes/revision.h"
#include "import/repository/choice.h"
#include "import/repository/render.h"

namespace chokepoint::import::repository {

void list_units(Renderer& renderer, const Choice& choice, changes::Revision& revision);

}  // namespace chokepoint::import::repository
