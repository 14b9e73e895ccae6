#pragma once
// What users need of the cloud resources. It is decided last, when all sources have added their
// calls.
//
// No journey needs a function that a schedule, a bucket or a table's stream starts.

#include "import/facts.h"

namespace chokepoint::import::cloud {

// Adds a journey for each route from a public front, and callers for databases that have none.
// Reports the resources that no journey needs.
void connect_users(Facts& facts);

}  // namespace chokepoint::import::cloud
