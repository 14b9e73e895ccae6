#pragma once
// A Compose project, best as `docker compose config` prints it: merged, and without variables.

#include "import/facts.h"
#include "import/records.h"

namespace chokepoint::import {

// Adds the services of a Compose file, if the document is one: whether it was.
bool add_compose(const Json& document, Facts& facts);

}  // namespace chokepoint::import
