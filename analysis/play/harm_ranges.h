#pragma once
// Measures the harm of a case so that designs can be compared, whatever their objectives allow.

#include <span>
#include <string>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Stands for all data, and for the upper end of a range that has none; seconds.
inline constexpr double kBoundlessHarm = 365 * 86400.0;

// Each range is a point: a line of the judgement's ledger.
v1::TargetHarm harm_of_run(const v1::RunRecord& record, const v1::Judgement& judgement);

// For a run that was ended early: an outage that still lasts counts at least as in `whole`, which
// is the harm of a longer run of the same case.
void extend_lasting_outages(const v1::RunRecord& record, const v1::TargetHarm& whole,
                            v1::TargetHarm& harm);

// The range of the same kind and capability; all zero if there is none.
v1::HarmRange range_like(const v1::TargetHarm& harm, const v1::HarmRange& like);

// The mean over seeds, with two standard errors to each side.
v1::TargetHarm mean_harm(std::span<const v1::TargetHarm> runs);

// Extends the ranges so that they contain those of `other`.
void widen_harm(const v1::TargetHarm& other, v1::TargetHarm& harm);

// For a doubt that no run can settle: opens the ranges on the side to which it points.
void open_harm(const v1::Scenario& design, const v1::Judgement& unknown, v1::TargetHarm& harm);

}  // namespace chokepoint::sim
