#pragma once
// Judges finished runs. Where errors or slow answers may also occur without the faults, it runs the
// design once more without them.

#include <span>

#include "analysis/trials/search_options.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "sim/work_progress.h"

namespace chokepoint::sim {

struct JudgingOptions {
  double demand_from = 0;  // of the runs; see RunOptions
  bool exact = false;      // likewise
  unsigned workers = 1;
  OnProgress progress = {};
  // Repeats a run with other seeds where chance may decide between recovery and collapse (risk.h).
  // Then it also seeks the turning points of guesses.
  bool tries_other_seeds = false;
  // Repeats a run at the ends of its guesses (analysis/ranges).
  bool tries_ends = true;
  // With `tries_other_seeds`: the most work for the turning points of one run (run_ends.h).
  double work_of_step = kWorkOfStep;
};

// Sets `judgement` and the objectives of each record, which must contain its design. If a run
// without faults dies, what depends on it is unknown. Not thread-safe.
void add_judgements(std::span<v1::RunRecord> records, const JudgingOptions& options = {});

// For the event "nothing fails", at the peak of demand. `calm` is a run of the design without
// faults, which may have ended before the peak.
v1::Judgement judge_at_peak(const v1::RunRecord& calm);

}  // namespace chokepoint::sim
