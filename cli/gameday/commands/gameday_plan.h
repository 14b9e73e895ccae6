#pragma once
// chokepoint gameday plan: the faults of a game day, and its prediction.

#include <string>

#include "cli/commands/run.h"
#include "cli/gameday/local/session.h"
#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"
#include "gameday/planner/plan_request.h"
#include "scenarios/loader/load.h"

namespace chokepoint::cli {

struct GameDayPlanArguments {
  std::string file = {};        // of the scenario
  std::string deployment = {};  // empty or partial: derived from what the agents offer
  controller::PlanRequest request = {};
  SessionOptions session = {};
  std::string out = {};  // a file for the plan; empty: none is written
  Output output = Output::text;
  std::string against = {};  // a file of bad days; empty: that of the library
  std::string day = {};
};

// Simulates the scenario with every seed, and prints the plan; injects nothing. Exit::met for a
// plan that may start, Exit::invalid for a wrong file or a plan with errors, which are printed.
Exit gameday_plan(const GameDayPlanArguments& arguments, const Io& io);

// Moves what --fault names to the argument for its kind, and completes the name of a switch.
Status resolve_fault_flag(GameDayPlanArguments& arguments, const Io& io);

// Turns `day` into overrides and faults of the request.
Errors add_faults_of_day(GameDayPlanArguments& arguments, const Io& io);

// "60x" or "60"; must be above 0.
Result<double> pace_of(const std::string& text);

}  // namespace chokepoint::cli
