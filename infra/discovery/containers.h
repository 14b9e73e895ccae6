#pragma once
// Containers of Docker Compose, as `docker ps` lists them.

#include "infra/discovery/running.h"

namespace chokepoint::discovery {

// Adds one candidate for each service, and removes the processes behind its published ports.
void add_containers(Candidates& found);

}  // namespace chokepoint::discovery
