#pragma once
// Faults that an operator on this host applies: planned, injected one after the other, and
// reverted, the last one first. Reports on standard output.

#include <vector>

#include "agents/commands/connection.h"
#include "base/exit.h"
#include "chokepoint/v1/primitive_fault.pb.h"

namespace chokepoint::agents {

// Changes nothing unless the agent accepts all of them. Each waits for its `after`, and lasts for
// its `duration`; a signal (SIGINT, SIGTERM, SIGHUP) ends them all. Exit: met; aborted for one that
// ended early, and for signals; interrupted for SIGINT; otherwise as the error says.
Exit apply(Connection& agent, const std::vector<v1::PrimitiveFault>& faults, bool is_dry_run);

// Prints the error to standard error.
Exit report(const Error& error);

}  // namespace chokepoint::agents
