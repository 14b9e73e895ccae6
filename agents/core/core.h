#pragma once
// The core of an agent: the only owner of all changes on its host. One loop takes commands, from
// the controller and from programs on this host, and leads each fault to its end. It never waits
// for a disk, a lock or a verification: workers do. Thread rule: one thread.

#include <string>

#include "agents/core/setup.h"
#include "base/descriptor.h"
#include "base/exit.h"

namespace chokepoint::agents {

struct CoreOptions {
  std::string version;
  Descriptor guardian;  // a socket: we say that we are alive, and it closes when the guardian dies
  Descriptor listener;  // where programs on this host connect
  // Ends when nobody is connected and nothing is active. Otherwise it serves until it is ended.
  bool is_temporary = false;
};

// Reverts what an earlier core left behind, and serves until SIGTERM or the death of the guardian.
// Then it reverts everything. Exit: met, or not_reverted; invalid when it can never connect.
Exit run_core(Setup setup, CoreOptions options);

}  // namespace chokepoint::agents
