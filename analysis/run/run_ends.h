#pragma once
// Tries the ends of the guesses for the faults of one finished run, as a search does for failures.

#include <optional>

#include "analysis/judge/judge.h"
#include "analysis/outcomes/outcome_judge.h"
#include "chokepoint/v1/record.pb.h"
#include "sim/run.h"

namespace chokepoint::sim {

// `job` has made the record, whose judgement this is. `judge` is that of its design. With
// `work_of_step`, it also seeks turning points. A run that holds becomes unknown if those of stated
// ranges need more work than that. An unknown answer gets them only if they are cheap. Not
// thread-safe.
void judge_ends(const Job& job, const OutcomeJudge& judge, const v1::RunRecord& record,
                const Usual& usual, std::optional<double> work_of_step, v1::Judgement& judgement);

}  // namespace chokepoint::sim
