#pragma once
// Asks the controller what runs in staging, for `init` and for the drift of a series.

#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/topology.pb.h"
#include "cli/gameday/commands/init.h"
#include "cli/gameday/local/session.h"

namespace chokepoint::cli {

// `init` without a scenario: lets agents watch, and drafts the scenario and a list of days. It
// updates an earlier draft, and keeps all other files.
Exit init_from_staging(const InitArguments& arguments, const v1::Scenario& outline, const Io& io);

// Empty if no agent allows discovery. Other failures are warnings, because a series can go on.
std::vector<v1::Drift> watch_for_drift(const ControllerSession& session,
                                       const SessionOptions& options, const v1::Scenario& scenario,
                                       const Io& io);

}  // namespace chokepoint::cli
