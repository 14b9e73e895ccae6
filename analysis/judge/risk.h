#pragma once
// Where overload feeds on itself, the timing of single requests can decide between recovery and
// collapse. One run, or the median of many, then hides the risk.

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "chokepoint/v1/judge.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Whether overload fed on itself in this run, so that another seed may end differently.
bool has_feedback(const v1::Scenario& design, const v1::RunRecord& record);

// When the last fault ended that no condition had triggered.
double end_of_faults(const v1::Scenario& design, const v1::RunRecord& record);

// Seconds from then until all capabilities were up for good, or until the run ended.
double aftermath_of(const v1::Scenario& design, const v1::RunRecord& record);

struct SeedOutcome {
  std::uint64_t seed = 0;
  bool holds = false;
  double aftermath_s = 0;
  bool is_cut_off = false;  // it ended before the recovery, so the aftermath is a lower bound
};

// For runs of one failure. Empty if they end alike, or if all hold and even the slowest recovery is
// far within each `rto`. It reports a collapse only if at least one run has recovered.
std::optional<v1::Risk> risk_of(std::span<const SeedOutcome> outcomes, const v1::Scenario& design);

// The same for judged records, which must contain their design.
std::optional<v1::Risk> risk_of(std::span<const v1::RunRecord> records);

// "collapses in 6 of 20 runs", or "in 6 of 20 runs".
std::string risk_clause(const v1::Risk& risk);

// "Chance decides: it collapses in 6 of 20 runs, and recovers in the others", without a full stop.
std::string risk_sentence(const v1::Risk& risk);

}  // namespace chokepoint::sim
