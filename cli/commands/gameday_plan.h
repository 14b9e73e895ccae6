#pragma once
// chokepoint gameday plan: the faults of a game day, and its prediction.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/commands/run.h"
#include "cli/local/session.h"
#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct GameDayPlanArguments {
  std::string file = {};        // of the scenario
  std::string deployment = {};  // empty or partial: derived from what the agents offer
  std::string variant = {};
  std::vector<std::string> overrides = {};
  std::vector<std::string> faults = {};  // that happen once, as soon as all is steady
  std::uint32_t finding = 0;             // of `search`, counted from 1; 0: none
  bool plays_only_chosen = false;        // with `faults`: those with a time do not happen
  std::optional<double> duration = {};   // of the faults, in seconds
  std::vector<std::string> checks = {};  // requests of the controller that become guards
  SessionOptions session = {};
  double pace = 1;
  std::uint64_t seed = 1;      // the first
  std::uint32_t seeds = 10;    // that predict
  bool is_as_written = false;  // a baseline corrects nothing
  std::string out = {};        // a file for the plan; empty: none is written
  Output output = Output::text;
};

// Simulates the scenario with every seed, and prints the plan; injects nothing. Exit::met for a
// plan that may start, Exit::invalid for a wrong file or a plan with errors, which are printed.
Exit gameday_plan(const GameDayPlanArguments& arguments, const Io& io);

// "60x" or "60"; must be above 0.
Result<double> pace_of(const std::string& text);

}  // namespace chokepoint::cli
