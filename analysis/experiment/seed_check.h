#pragma once
// Tells whether other seeds give another answer than a run.

#include <string>

#include "base/result.h"
#include "chokepoint/v1/record.pb.h"
#include "sim/run.h"
#include "sim/work_progress.h"

namespace chokepoint::sim {

struct CheckedRun {
  v1::RunRecord record;
  // For readers. Empty if the answer does not seem to depend on the seed.
  std::string seed_warning = {};
};

// Runs the job. If it has draws that matter, repeats it with the next seeds, as often as its
// counted work allows. A run that is too large for that only names a draw.
Result<CheckedRun> run_and_check_seeds(const Job& job, unsigned workers,
                                       const OnProgress& progress = {});

}  // namespace chokepoint::sim
