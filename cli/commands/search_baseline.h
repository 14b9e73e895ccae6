#pragma once
// chokepoint search --baseline: compares the files, or else the findings, with those of an earlier
// design.

#include <vector>

#include "chokepoint/v1/search.pb.h"
#include "cli/commands/search.h"
#include "cli/files/baseline_input.h"
#include "cli/files/scenario_source.h"
#include "cli/render/changes.h"
#include "cli/terminal/fail.h"

namespace chokepoint::cli {

// As search_designs, with `baseline` in each report. A variant is compared with the variant of the
// same name, or else with the base. Overrides change only the new design, which was imported with
// the options of `input`. `patches` points into the first report.
Finding<std::vector<v1::SearchReport>> search_against_baseline(const ScenarioSource& source,
                                                               BaselineInput& input,
                                                               const SearchArguments& arguments,
                                                               const Io& io,
                                                               ChangePatches& patches);

}  // namespace chokepoint::cli
