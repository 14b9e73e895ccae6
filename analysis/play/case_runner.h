#pragma once
// Makes the runs for the verdict on one event.

#include <cstddef>
#include <functional>
#include <string>
#include <utility>

#include "analysis/play/event.h"
#include "analysis/play/experiment/experiment.h"

namespace chokepoint::sim {

class CaseRunner {
 public:
  using OnResult = std::function<Status(std::size_t, ExperimentResult)>;

  // All runs spend `limit`, if there is one.
  explicit CaseRunner(Effort effort, WorkBudget* limit = nullptr)
      : effort_(std::move(effort)), limit_(limit) {}

  const Effort& effort() const { return effort_; }

  // As run_experiments, but each run ends as its job says, and its record gets no design.
  Status run(Experiments batch, const OnResult& on_result);
  Result<v1::RunRecord> run_one(const Job& job);

  // A run has died, perhaps by a limit of this machine.
  bool has_lost_runs() const { return has_lost_runs_; }

  // The work of the further seeds so far, of those cases that are not near a limit.
  double routine_seed_work = 0;

 private:
  Effort effort_;
  WorkBudget* limit_;
  bool has_lost_runs_ = false;
};

// The same design, demand and seeds, for so many seconds. Only triggered faults can happen.
Job without_faults(Job job, double seconds);

// Adds it to the reason.
void append_sentence(const std::string& sentence, v1::Judgement& judgement);

// Makes the answer unknown, because a run that it needs has died.
void set_unjudged(const Error& why, v1::Judgement& judgement);

}  // namespace chokepoint::sim
