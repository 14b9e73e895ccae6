#pragma once
// What the year needs to know of one run.

#include <string>
#include <vector>

#include "analysis/judge/judgement.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/year/background.h"
#include "chokepoint/v1/risk.pb.h"

namespace chokepoint::sim {

// Losses are seconds of the capability's mean demand, without the background.
struct CapabilityLoss {
  double failed = 0;
  double lost = 0;  // the same if no fault made users busy
  double longest_outage = 0;
  double user_share = 0;   // of that outage, if it hit only some shards
  double lost_writes = 0;  // only if it has an `rpo`
  bool misses_p95 = false;
  bool misses_rto = false;
  bool misses_rpo = false;
  bool misses_recovery = false;  // the rto or the rpo
  bool is_unrecovered = false;   // at the end of the run
};

// Times are seconds from the start of the first fault.
struct EpisodeCourse {
  double faults_end = 0;       // 0 if they never do
  double restored = 0;         // all replicas, standbys and capabilities are up again
  bool is_unrepaired = false;  // a replica or standby stays down
  double lost_writes = 0;      // of the component that loses most
  double likelihood = 1;
  double work = 0;
};

struct EpisodeOutcome {
  EpisodeCourse course;
  std::vector<CapabilityLoss> capabilities;  // by name
  v1::Judgement judgement = {};
  v1::TargetHarm other_harm = {};  // what `capabilities` and `course` do not count

  static EpisodeOutcome of(const Job& job, const ExperimentResult& result,
                           const Background& background);

  // For the way from a child process to its parent.
  std::string encode() const;
  static EpisodeOutcome decode(const std::string& bytes);
};

}  // namespace chokepoint::sim
