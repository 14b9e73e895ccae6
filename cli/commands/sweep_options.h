#pragma once
// The command line of chokepoint sweep.

#include <CLI/CLI.hpp>

#include "cli/commands/sweep.h"
#include "cli/commands/sweep_submit.h"

namespace chokepoint::cli {

struct SweepRequest {
  SweepArguments sweep = {};
  SubmitArguments submit = {};
};

// Adds the command and what stands below it.
void add_sweep(CLI::App& app, SweepRequest& request, bool& is_json);

// Carries out what was asked for; `sweep` is the parsed command.
Exit run_sweep(const CLI::App& sweep, SweepRequest& request, Output output, const Io& io);

}  // namespace chokepoint::cli
