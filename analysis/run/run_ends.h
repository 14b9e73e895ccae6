#pragma once
// Tries the ends of the guesses for the faults of one finished run, as a search does for failures.

#include "analysis/judge/judge.h"
#include "analysis/outcomes/outcome_judge.h"
#include "chokepoint/v1/record.pb.h"
#include "sim/run.h"

namespace chokepoint::sim {

// `job` has made the record, whose judgement this is. `judge` is that of its design. With
// `seeks_conditions`, an answer that becomes unknown also gets its turning points, unless their
// runs are costly. Not thread-safe.
void judge_ends(const Job& job, const OutcomeJudge& judge, const v1::RunRecord& record,
                const Usual& usual, bool seeks_conditions, v1::Judgement& judgement);

}  // namespace chokepoint::sim
