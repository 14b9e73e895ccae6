#pragma once
// Turns the harm of the runs of a case into that of an average occurrence. The runs begin at the
// peak of demand and draw a few lengths, but a year meets all hours and all lengths.

#include <span>

#include "analysis/judge/usual.h"
#include "analysis/play/case_runner.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/risk.pb.h"

namespace chokepoint::sim {

// How much longer than their mean the faults with a drawn `for` have lasted in this run.
double excess_length(const v1::RunRecord& record);

// Corrects the mean over seeds for the luck of their lengths, which is a control variate.
void correct_for_lengths(std::span<const v1::TargetHarm> runs, std::span<const double> excesses,
                         v1::TargetHarm& mean);

// Sets the `demand` of each range to its mean over all times at which the faults can begin. `first`
// is the harm of `record`, the run of the job. With constant demand, it makes no run.
void follow_demand(const Job& job, const v1::RunRecord& record, const v1::TargetHarm& first,
                   const Usual& usual, CaseRunner& runner, v1::TargetHarm& mean);

}  // namespace chokepoint::sim
