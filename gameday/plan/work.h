#pragma once
// The manual steps of a game day: what teams did in the simulated run. Agents only inject faults,
// so people have to do these steps in time, or the system recovers later than predicted.

#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::controller {

// Every completed step of a runbook that changed something, and every component that halted or
// opened again: somebody has to keep its users out meanwhile. Only of components that the
// deployment binds or that a probed capability needs. Repairs are missing: the agents revert the
// faults. In order of their ends. Times as in reduce().
std::vector<v1::PlannedWork> work_of(const v1::RunRecord& record, const v1::Scenario& scenario,
                                     const v1::Deployment& deployment, double pace);

}  // namespace chokepoint::controller
