#pragma once
// The judge's answers, in words.

#include <cstdint>
#include <string>

#include "chokepoint/v1/judge.pb.h"
#include "cli/render/paint.h"
#include "cli/render/table.h"

namespace chokepoint::cli {

// holds, FAILS or unknown.
Cell judged_cell(v1::Answer answer);

// "holds in 3 of 40 runs, FAILS in 37".
Cell judged_runs_cell(std::uint64_t holding, std::uint64_t failing, std::uint64_t unknown);

}  // namespace chokepoint::cli
