#pragma once
// The judge's answers, in words.

#include <cstdint>
#include <string>
#include <vector>

#include "chokepoint/v1/record.pb.h"
#include "cli/render/paint.h"
#include "cli/render/table.h"

namespace chokepoint::cli {

// holds, FAILS or unknown.
Cell judged_cell(v1::Answer answer);

// "Verdict for zone-lost: FAILS. It misses ...". Empty for a record without a judgement, and for
// an incident that no stated objective judges. It names the first assumed value that decides, or
// lists all conditions.
std::string judgement_lines(const v1::RunRecord& record, Colour colour,
                            bool lists_conditions = false);

// "Verdict: holds for standby; FAILS for base.", and the conditions of each. Empty if no fault was
// played.
std::string design_judgements(const std::vector<v1::RunRecord>& records, Colour colour);

// "holds in 3 of 40 runs, FAILS in 37".
Cell judged_runs_cell(std::uint64_t holding, std::uint64_t failing, std::uint64_t unknown);

}  // namespace chokepoint::cli
