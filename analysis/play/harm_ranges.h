#pragma once
// Measures the harm of a case so that designs can be compared, whatever their objectives allow.

#include <span>
#include <string>

#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/risk.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// The upper end of a range that has none; seconds.
inline constexpr double kBoundlessHarm = 365 * 86400.0;

inline double demand_of(const v1::HarmRange& range) {
  return range.has_demand() ? range.demand() : 1;
}
inline double surge_of(const v1::HarmRange& range) { return range.has_surge() ? range.surge() : 1; }

inline bool is_about_requests(const v1::HarmRange& range) {
  return range.kind() == v1::HarmRange::KIND_DOWNTIME ||
         range.kind() == v1::HarmRange::KIND_FALSE_ANSWERS ||
         range.kind() == v1::HarmRange::KIND_SLOW_ANSWERS;
}

// Also with `backup: never`.
bool loses_all_data(const v1::Ledger& ledger);

// Adds it if it is missing.
v1::HarmRange& range_in(v1::TargetHarm& harm, v1::HarmRange::Kind kind,
                        const std::string& capability);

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
