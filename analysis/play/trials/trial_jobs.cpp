// Turns a trial into a run, and its record into a result.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "analysis/design/failures/kinds.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/risk.h"
#include "analysis/play/outcomes/extrapolation.h"
#include "analysis/play/outcomes/observe.h"
#include "analysis/play/trials/data_loss.h"
#include "analysis/play/trials/timers.h"
#include "analysis/play/trials/trials.h"
#include "base/sorted.h"
#include "scenarios/model/autoscaling.h"
#include "scenarios/model/canonical_bytes.h"
#include "sim/places/open_targets.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

// A run gets as long to recover as the failure lasts, and longer while people or starts are at
// work.
StopRule stop_rule_for(const v1::Scenario& failing) {
  constexpr double kCheckEvery = 300;
  constexpr double kUnusualDraw = 5;  // times the mean
  constexpr double kLongestRepair = 86400;
  double faults = 0;
  double detection = 0;
  double startup = 0;
  for (const auto& [name, fault] : failing.faults()) {
    if (!fault.has_at() && !fault.has_when()) continue;
    const double lasts =
        fault.for_().to() > 0 ? fault.for_().to() : kUnusualDraw * mean_of(fault.for_());
    faults = std::max(faults, lasts + fault.fades_over());
  }
  for (const auto& [name, team] : failing.teams())
    detection = std::max(detection, mean_of(team.detection()));
  for (const auto& [name, spec] : failing.components())
    startup = std::max(
        startup, scaling_delay(spec) + mean_of(spec.startup()) + spec.queue().redelivery_delay());
  const double limit = kWarmUp + faults + detection + kFailureLasts;
  return {.check_every = kCheckEvery,
          .time_limit = limit,
          .extended_limit =
              limit + kUnusualDraw * startup + (failing.teams().empty() ? 0 : kLongestRepair)};
}

}  // namespace

std::vector<TrialRunner::Trial> TrialRunner::with_each_choice(const Trial& trial) const {
  std::vector<Trial> all = {trial};
  for (const v1::Candidate& failure : trial.failures) {
    const auto fault = design_.faults().find(failure.name());
    if (failure.kind() != kinds::kFault || fault == design_.faults().end()) continue;
    const std::vector<std::string> choices = distinct_choices_of(design_, fault->second);
    if (choices.empty() || trial.choices.contains(failure.name())) continue;
    for (Trial& one : std::exchange(all, {})) {
      for (const std::string& choice : choices) {
        one.choices[failure.name()] = choice;
        all.push_back(one);
      }
    }
  }
  return all;
}

std::map<std::string, v1::Fault> TrialRunner::faults_in(const v1::Scenario& design,
                                                        const Trial& trial) {
  const bool ends = trial.hidden_for <= 0 && !trial.is_for_good;
  return faults_of(design, trial.failures, ends ? std::optional(trial.lasts) : std::nullopt);
}

std::string TrialRunner::key_of(const Trial& trial, std::uint64_t seed) const {
  // Harm is measured against the run without failures.
  std::uint64_t hash =
      fnv1a(kFnvStart, baseline_.has_harm() ? canonical_bytes(baseline_.harm()) : "-");
  for (const auto* usual :
       {&baseline_.failed_shares(), &baseline_.rare_failed_shares(), &baseline_.slow_p95_s()}) {
    for (const std::string& name : sorted_names(*usual))
      hash = fnv1a(hash, fmt::format("{} {}", name, usual->at(name)));
  }
  for (const std::string& name : options_.capabilities) hash = fnv1a(hash, name);
  for (const v1::Candidate& one : trial.failures) hash = fnv1a(hash, canonical_bytes(one));
  for (const auto& [name, fault] : faults_in(design_, trial))
    hash = fnv1a(fnv1a(hash, name), canonical_bytes(fault));
  for (const auto& [name, choice] : trial.choices) hash = fnv1a(fnv1a(hash, name), choice);
  if (options_.exact) hash = fnv1a(hash, "exact");
  if (trial.is_for_good) hash = fnv1a(hash, fmt::format("{} ", longest_takeover(design_)));
  for (const auto& [path, value] : trial.values)
    hash = fnv1a(hash, fmt::format("{}={} ", path, value));
  return fmt::format("{:x} {} {} {} {:d} {} {}", hash, seed, trial.spare_work, trial.hidden_for,
                     trial.is_for_good, trial.load.value_or(0), options_.min_outage);
}

Job TrialRunner::job_of(const Trial& trial, std::uint64_t seed) const {
  constexpr double kFewSamples = 20;
  v1::Scenario design = with_values(design_, trial.values);
  const std::map<std::string, v1::Fault> faults = faults_in(design, trial);
  Job job{.scenario = with_faults(std::move(design), faults),
          .options = {.seed = seed,
                      .exact = options_.exact,
                      .measures_waits = false,
                      .most_samples = kFewSamples,
                      .samples_components = trial.failures.empty(),
                      .demand_from = demand_from_}};
  // A bad version arrives with the next automatic release, which may come after the experiment.
  for (const v1::Candidate& failure : trial.failures) {
    const auto spec = job.scenario.mutable_components()->find(failure.name());
    if (failure.kind() == kinds::kBadVersion && spec != job.scenario.mutable_components()->end() &&
        spec->second.rollout().every() > kSlowRecovery)
      spec->second.mutable_rollout()->clear_every();
  }
  for (const auto& [name, choice] : trial.choices) {
    v1::Fault& fault = job.scenario.mutable_faults()->at(name);
    fault = with_choice(fault, choice);
  }
  job.options.stop = stop_rule_for(job.scenario);
  job.options.stop.outage_limits = outage_limits(design_, options_.judge_options());
  job.options.stop.spare_work = trial.spare_work;
  if (trial.failures.empty() && trial.spare_work > 0) {
    // A design that is down at rest is rejected, however long that lasts.
    JudgeOptions at_rest = options_.judge_options();
    at_rest.reads_rto = false;
    job.options.stop.outage_limits = outage_limits(design_, at_rest);
    job.options.stop.spare_work = kWorkOfFirstRun;
  }
  if (trial.is_for_good) {
    job.options.stop.time_limit += kFailureLasts;
    job.options.stop.extended_limit += kFailureLasts + longest_takeover(job.scenario);
  }
  if (destroys_data(trial.failures)) {
    const std::string& store = trial.failures.front().name();
    prepare_restore_run(store, dependencies_.matters(store) ? dependencies_.grace_period(store) : 0,
                        job);
  }
  for (auto& [name, fault] : *job.scenario.mutable_faults()) {
    if (trial.load && fault.has_at()) fault.mutable_by()->set_value(*trial.load);
  }
  if (trial.hidden_for > 0) {
    const double hidden = trial.keeps_timers
                              ? trial.hidden_for
                              : std::min(trial.hidden_for, shorten_timers(job.scenario));
    job.scenario.set_horizon(
        std::min(kLongestHorizon, kWarmUp + hidden + kFailureLasts + options_.min_outage));
  }
  // Without users and faults, nothing builds up.
  if (trial.failures.empty() && design_.users().empty() && design_.faults().empty()) {
    constexpr double kJudgingWindow = 15;
    job.scenario.set_horizon(options_.min_outage + kJudgingWindow);
  }
  return job;
}

std::optional<double> TrialRunner::stopped_at(const Trial& trial) const {
  const auto is_stopped = [&](const v1::Candidate& one) { return is_open_ended(design_, one); };
  if (trial.hidden_for > 0 || trial.is_for_good || std::ranges::none_of(trial.failures, is_stopped))
    return std::nullopt;
  return kWarmUp + trial.lasts;
}

// Errors that also occur in the baseline run do not count as harm.
v1::SearchRun TrialRunner::judge(const Trial& trial, const Job& job,
                                 const ExperimentResult& result) const {
  const v1::RunRecord& record = result.record;
  const bool is_at_rest = trial.failures.empty();
  JudgeOptions judging = options_.judge_options();
  judging.reads_rto &= !is_at_rest;  // an rto excuses no harm that nothing has caused
  const auto is_surge = [](const v1::Candidate& one) { return one.kind() == kinds::kSurge; };
  const JudgedRun judged{job.scenario, record,
                         destroys_data(trial.failures)
                             ? end_without_restore(trial.failures.front().name(), record)
                             : stopped_at(trial),
                         result.is_cut_off, std::ranges::all_of(trial.failures, is_surge)};
  const Usual usual = is_at_rest ? Usual() : usual_in(job.scenario, baseline_);
  v1::RunFindings found = findings::assess(record);
  if (found.lost_funds() > 0) {  // only the design says which debt passes on the loss of a theft
    v1::RunRecord with_design = record;
    *with_design.mutable_design() = job.scenario;
    found.set_lost_funds(findings::lost_funds_of(with_design));
  }
  v1::Harm harm = judge_run(judged, found, usual, judging);
  if (result.failing_shares && trial.spare_work > 0 && !is_at_rest)
    extrapolate_harm(judged, found, usual, *result.failing_shares, judging, harm);
  // A brief slowdown only tests the recovery and a stated `rto`. No design could avoid its own slow
  // answers.
  const auto misses_rto = [](const v1::CapabilityHarm& one) {
    return (one.has_rto_s() && exceeds_rto(one)) || misses_rto_by_errors(one);
  };
  const bool has_passed =
      std::ranges::contains(trial.failures, kinds::kBriefSlowdown, &v1::Candidate::kind) &&
      !result.failing_shares && impaired_aftermath_of(job.scenario, record) <= kDefaultRto &&
      std::ranges::none_of(harm.capabilities(), misses_rto);
  if (has_passed) harm.clear_capabilities();
  v1::SearchRun run = observe_run(job.scenario, record, found, harm, judging);
  if (harm.is_extrapolated()) extrapolate_components(judged, run);
  run.set_work(result.work);
  if (!has_passed) run.set_share_of_limit(share_of_limit(judged, found, usual, judging));
  run.set_has_failed_requests(has_failed_requests(found));
  if (!is_at_rest) return run;
  observe_load(job.scenario, record, run);
  std::uint64_t hash = kFnvStart;
  for (const v1::Measure& measure : record.measures())
    hash = fnv1a(hash, measure.SerializeAsString());
  run.set_fingerprint(hash);
  return run;
}

}  // namespace chokepoint::sim
