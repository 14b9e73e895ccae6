#pragma once
// The runs of a search as text, for SearchReport.stored_runs.

#include <string>

#include "analysis/experiment/run_memory.h"

namespace chokepoint::sim {

// The summary of each run must be a v1::SearchRun.
std::string store_runs(const DesignRuns& runs, const std::string& version);

// Ignores a text that is damaged or from another version: its runs are then made again.
void restore_runs(const std::string& text, const std::string& version, RunMemory& memory);

}  // namespace chokepoint::sim
