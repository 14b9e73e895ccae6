#pragma once
// chokepoint check --falsify: an expectation that is met whatever happens says nothing. So each can
// name changes that must make it fail, and here they are tried.

#include "cli/files/scenario_source.h"
#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

// Simulates every change in `falsified_by` by itself, in the base and in every variant. Names the
// expectations that are met all the same, and returns Exit::missed then. The file is valid.
Exit falsify(const ScenarioSource& source, const Io& io);

}  // namespace chokepoint::cli
