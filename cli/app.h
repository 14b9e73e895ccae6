#pragma once
// The command line of `chokepoint`.

#include "cli/terminal/io.h"

namespace chokepoint::cli {

// Reads the arguments, runs the command, and returns the exit code (exit.h). Sets up
// signals and the log. Call once.
int run_app(int argc, const char* const* argv, const Io& io);

}  // namespace chokepoint::cli
