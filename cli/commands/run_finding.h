#pragma once
// The flag --finding of `run` and game days.

#include <cstdint>
#include <string>

#include "analysis/search/repeat/finding_choice.h"
#include "base/result.h"
#include "cli/files/scenario_source.h"
#include "cli/terminal/io.h"
#include "scenarios/loader/load.h"

namespace chokepoint::cli {

// The failures, written as KIND:NAME. With an id or number as `name`, it searches for that finding
// instead, and names it on standard error.
Result<sim::ChosenFinding> chosen_failures(const ScenarioSource& source, const Selection& selection,
                                           std::uint64_t seed,
                                           const std::vector<std::string>& failures,
                                           const std::string& name, const Io& io);

}  // namespace chokepoint::cli
