#include "analysis/play/case_runner.h"

#include <fmt/format.h>

#include <algorithm>

namespace chokepoint::sim {

Status CaseRunner::run(Experiments batch, const OnResult& on_result) {
  batch.job_at = [job_at = std::move(batch.job_at)](std::size_t index) {
    Job job = job_at(index);
    // Above 0, so that run_experiments does not extend it.
    job.options.stop.extended_limit = std::max(1.0, job.options.stop.extended_limit);
    return job;
  };
  batch.workers = effort_.workers;
  batch.progress = effort_.progress;
  batch.is_cancelled = effort_.is_cancelled;
  if (batch.limit == nullptr) batch.limit = limit_;
  Status done = run_experiments(batch, on_result);
  has_lost_runs_ |= !done && done.error().code == Code::unavailable;
  return done;
}

Result<v1::RunRecord> CaseRunner::run_one(const Job& job) {
  v1::RunRecord record;
  const Status done = run({.count = 1, .job_at = [&](std::size_t /*index*/) { return job; }},
                          [&](std::size_t /*index*/, ExperimentResult result) -> Status {
                            record = std::move(result.record);
                            return Ok{};
                          });
  if (!done) return done.error();
  return record;
}

Job without_faults(Job job, double seconds) {
  job.scenario = with_faults(std::move(job.scenario), {});
  job.scenario.set_horizon(seconds);
  job.options.at_random = false;
  job.options.samples_components = false;
  job.options.stop = {};
  return job;
}

void append_sentence(const std::string& sentence, v1::Judgement& judgement) {
  std::string& reason = *judgement.mutable_reason();
  reason += reason.empty() || sentence.empty() ? sentence : " " + sentence;
}

void set_unjudged(const Error& why, v1::Judgement& judgement) {
  judgement.set_answer(v1::ANSWER_UNKNOWN);
  judgement.set_reason(fmt::format("The verdict needs further runs, but {}.", why.message));
}

}  // namespace chokepoint::sim
