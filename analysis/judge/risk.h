#pragma once
// What several runs of one failure say, where chance decides: the phase of a health check, a drawn
// duration, or the timing of requests between recovery and collapse.

#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "analysis/judge/judge.h"
#include "chokepoint/v1/judge.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Whether overload fed on itself in this run, so that another seed may end differently.
bool has_feedback(const v1::Scenario& design, const v1::RunRecord& record);

bool has_failed_requests(const v1::RunFindings& found);

// When the last fault ended that no condition had triggered.
double end_of_faults(const v1::Scenario& design, const v1::RunRecord& record);

// Seconds from then until all capabilities were up for good, or until the run ended.
double aftermath_of(const v1::Scenario& design, const v1::RunRecord& record);
// The same without the stretches in which a capability was up for long, so a late blip is no
// collapse.
double impaired_aftermath_of(const v1::Scenario& design, const v1::RunRecord& record);

struct SeedOutcome {
  std::uint64_t seed = 0;
  bool holds = false;
  double aftermath_s = 0;     // see impaired_aftermath_of
  bool is_cut_off = false;    // it ended before the recovery, so the aftermath is a lower bound
  double share_of_limit = 0;  // see judge.h
  bool has_failed_requests = false;
  bool has_feedback = false;
  bool has_retried_overload = false;  // it may have missed a collapse only by chance
};

// The record must contain its design.
SeedOutcome seed_outcome_of(const v1::RunRecord& record, const v1::Judgement& judgement,
                            const Usual& usual);
SeedOutcome seed_outcome_of(const v1::SearchRun& run, std::uint64_t seed);

// Of the run that came closest to a limit, or went furthest beyond it.
std::uint64_t harshest_seed(std::span<const SeedOutcome> outcomes);

// For runs of one failure. Empty if they end alike, or if all hold and even the slowest recovery is
// far within each `rto`. It reports a collapse only if at least one run has recovered.
std::optional<v1::Risk> risk_of(std::span<const SeedOutcome> outcomes, const v1::Scenario& design);

// The same for judged records, which must contain their design.
std::optional<v1::Risk> risk_of(std::span<const v1::RunRecord> records);

// For a harm with a risk: "collapses in 6 of 20 runs", or "misses its rto in 9 of 20 runs".
std::string risk_clause(const v1::Harm& harm);

// "Chance decides: it collapses in 6 of 20 runs, and recovers in the others", without a full stop.
std::string risk_sentence(const v1::Harm& harm);

}  // namespace chokepoint::sim
