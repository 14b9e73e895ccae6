#include "analysis/play/case_probes.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/play/harm_ranges.h"
#include "analysis/play/run_outcome.h"

namespace chokepoint::sim {
namespace {

v1::UsualHarm stored_usual(const Usual& usual) {
  v1::UsualHarm stored;
  stored.mutable_failed_shares()->insert(usual.failed_shares.begin(), usual.failed_shares.end());
  stored.mutable_slow_p95_s()->insert(usual.slow_p95_s.begin(), usual.slow_p95_s.end());
  stored.mutable_queue_delays_s()->insert(usual.queue_delays_s.begin(), usual.queue_delays_s.end());
  for (const auto& [name, course] : usual.courses) {
    v1::UsualCourse& one = (*stored.mutable_courses())[name];
    one.set_step_s(course.step_s);
    one.mutable_lost_s()->Assign(course.lost_s.begin(), course.lost_s.end());
    for (const TimeSpan& outage : course.outages) {
      one.add_outages_from_s(outage.from_s);
      one.add_outages_to_s(outage.to_s);
    }
  }
  stored.set_length_s(usual.length_s);
  stored.set_seed(usual.seed);
  return stored;
}

Usual restored_usual(const v1::UsualHarm& stored) {
  Usual usual{.failed_shares = {stored.failed_shares().begin(), stored.failed_shares().end()},
              .slow_p95_s = {stored.slow_p95_s().begin(), stored.slow_p95_s().end()},
              .queue_delays_s = {stored.queue_delays_s().begin(), stored.queue_delays_s().end()},
              .length_s = stored.length_s(),
              .seed = stored.seed()};
  for (const auto& [name, one] : stored.courses()) {
    Usual::Course& course = usual.courses[name];
    course = {.step_s = one.step_s(), .lost_s = {one.lost_s().begin(), one.lost_s().end()}};
    for (int index = 0; index < one.outages_from_s_size(); ++index)
      course.outages.push_back({one.outages_from_s(index), one.outages_to_s(index)});
  }
  return usual;
}

// A lag loses the same writes with each seed, so it needs no margin.
double share_used_by(const v1::Scenario& design, const v1::RunRecord& record, v1::RunFindings found,
                     const Usual& usual) {
  found.clear_lost_writes_s();
  return share_of_limit({design, record}, found, usual);
}

// A value may take half of the room that is left, or all up to a share that no seed is expected to
// push over the limit. One that adds only noise needs no room.
double allowed_share(double share_before) {
  constexpr double kSafeShare = .75;
  constexpr double kSameShare = .02;
  return std::max({kSafeShare, (1 + share_before) / 2, share_before + kSameShare});
}

}  // namespace

v1::ProbeBasis probe_basis(const v1::RunRecord& record, const v1::Judgement& judgement,
                           const Usual& usual) {
  const v1::Scenario& design = record.design();
  const v1::RunFindings found = findings::assess(record);
  v1::ProbeBasis basis;
  basis.set_seed(record.seed());
  *basis.mutable_observed() = observed_in(design, record, found, judgement);
  const Failures failures = played_failures(design, record, judgement);
  basis.mutable_failures()->Assign(failures.begin(), failures.end());
  basis.set_share_of_limit(share_used_by(design, record, found, usual));
  *basis.mutable_usual() = stored_usual(usual);
  return basis;
}

CaseProbes::CaseProbes(const Job& job, const OutcomeJudge& judge, v1::ProbeBasis basis,
                       CaseRunner& runner)
    : job_(job),
      basis_(std::move(basis)),
      usual_(restored_usual(basis_.usual())),
      runner_(runner),
      outcome_(judge.outcome_of({basis_.failures().begin(), basis_.failures().end()},
                                basis_.observed())),
      try_probes_([this](const std::vector<Probe>& probes) {
        std::vector<bool> answers;
        answers.reserve(probes.size());
        for (const Probe& probe : probes) answers.push_back(holds_in(probe));
        return answers;
      }),
      ranges_(judge.view(), try_probes_, [this] { return are_runs_costly(); }) {}

v1::ProbeBasis CaseProbes::basis() const {
  v1::ProbeBasis basis = basis_;
  for (const auto& [values, held] : tried_) {
    if (held) basis.set_share_of_limit(std::max(basis.share_of_limit(), held->share_of_limit));
  }
  return basis;
}

bool CaseProbes::are_runs_costly() const {
  constexpr double kMostWorkOfOneRun = 1;
  return most_work_ > kMostWorkOfOneRun;
}

Job CaseProbes::job_with(const Values& values) const {
  Job job{with_values(job_.scenario, values), job_.options};
  job.options.seed = basis_.seed();
  job.options.samples_components = false;
  return job;
}

// Null unless it holds. The run ends as soon as its answer is certain. One that dies does not hold.
const CaseProbes::Held* CaseProbes::held_with(const Values& values) {
  if (!tried_.contains(values) && (budget_ == nullptr || budget_->allows_more())) {
    Job job = job_with(values);
    job.options.stop.outage_limits = outage_limits(job.scenario, {});
    std::ignore = runner_.run(
        {.count = 1, .job_at = [&](std::size_t /*index*/) { return job; }, .limit = budget_},
        [&](std::size_t /*index*/, const ExperimentResult& result) {
          const v1::RunRecord& record = result.record;
          most_work_ = std::max(most_work_, result.work);
          std::optional<Held>& held = tried_[values];
          const v1::Judgement judgement = judgement_of(job.scenario, record, usual_);
          if (judgement.answer() != v1::ANSWER_HOLDS) return Ok{};
          held = {share_used_by(job.scenario, record, findings::assess(record), usual_)};
          if (runner_.effort().measures_harm) held->harm = harm_of_run(record, judgement);
          return Ok{};
        });
  }
  const auto known = tried_.find(values);
  if (known == tried_.end()) return nullptr;
  const std::optional<Held>& held = known->second;
  return held ? &*held : nullptr;
}

bool CaseProbes::holds_in(const Probe& probe) {
  const Held* held = held_with(probe.values);
  if (held == nullptr || !probe.margin_from) return held != nullptr;
  // The basis has the share of the setting from which each search starts.
  double before = basis_.share_of_limit();
  if (tried_.contains(*probe.margin_from)) {
    if (const Held* from = held_with(*probe.margin_from)) before = from->share_of_limit;
  }
  return held->share_of_limit <= allowed_share(before);
}

std::optional<v1::TargetHarm> CaseProbes::harm_with(const Values& values) {
  if (tried_.contains(values)) {
    if (const Held* held = held_with(values)) return held->harm;
  }
  const Job job = job_with(values);
  const Result<v1::RunRecord> run = runner_.run_one(job);
  if (!run) return std::nullopt;
  return harm_of_run(*run, judgement_of(job.scenario, *run, usual_));
}

}  // namespace chokepoint::sim
