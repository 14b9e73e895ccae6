#pragma once
// The outcome of the faults that a simulated run has played.

#include <string>
#include <vector>

#include "analysis/judge/judge.h"
#include "analysis/play/outcomes/outcome_judge.h"
#include "chokepoint/v1/judge.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// judgement_of, with the chains, the causes and the doubt that a search has for the same failures.
// case_ranges.h then tries the ends of the guesses.
v1::Judgement outcome_of_run(const v1::Scenario& design, const v1::RunRecord& record,
                             const Usual& usual);
// The same from the result of judgement_of. The judge remembers what it has looked up.
v1::Judgement outcome_of_run(const OutcomeJudge& judge, const v1::RunRecord& record,
                             v1::Judgement judgement);

// The two arguments of OutcomeJudge::outcome_of for that judgement.
Failures played_failures(const v1::Scenario& design, const v1::RunRecord& record,
                         const v1::Judgement& judgement);
v1::SearchRun observed_in(const v1::Scenario& design, const v1::RunRecord& record,
                          const v1::RunFindings& found, const v1::Judgement& judgement);

// Makes the answer unknown.
void set_doubt(const v1::Scenario& design, const v1::Doubt& doubt, v1::Judgement& judgement);

}  // namespace chokepoint::sim
