#pragma once

#include "import/facts.h"

namespace chokepoint::import {

// Turns settings that lead to a database, a cache or a queue into calls: to the only one that there
// is, or to a new component if there is none. The clues that remain are questions for people; each
// names a caller and a callee.
void follow_clues(Facts& facts);

}  // namespace chokepoint::import
