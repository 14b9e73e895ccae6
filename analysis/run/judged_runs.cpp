#include "analysis/run/judged_runs.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/experiment/draws.h"
#include "analysis/experiment/experiment.h"
#include "analysis/experiment/further_seeds.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/objectives.h"
#include "analysis/judge/planned_work.h"
#include "analysis/judge/risk.h"
#include "analysis/judge/time_spans.h"
#include "analysis/ranges/probe.h"
#include "analysis/run/run_ends.h"
#include "analysis/run/run_outcome.h"
#include "scenarios/workload/workload.h"
#include "sim/in_children.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

bool has_long_enough_outage(const v1::CapabilityHarm& harm) {
  return harm.outage_s() > (harm.has_rto_s() ? harm.rto_s() : kDefaultRto);
}

// Whether a run without faults could change this answer, which was found without one.
bool rests_on_usual(const v1::Judgement& judgement) {
  if (judgement.faults().empty() || judgement.answer() == v1::ANSWER_HOLDS) return false;
  v1::Harm of_data = judgement.harm();
  of_data.clear_capabilities();
  return !is_harmful(of_data) &&
         std::ranges::none_of(judgement.harm().capabilities(), has_long_enough_outage);
}

// Whether a run without faults could change the answer or its reason.
bool needs_calm_run(const v1::RunRecord& record) {
  const v1::Judgement& judgement = record.judgement();
  const auto is_triggered = [&](const std::string& name) {
    return record.design().faults().at(name).has_when();
  };
  // Triggered faults would happen in that run too.
  if (std::ranges::all_of(judgement.faults(), is_triggered)) return false;
  const auto is_plain_outage = [](const v1::CapabilityHarm& one) {
    return has_long_enough_outage(one) && is_mostly_outage(one) && !one.is_too_slow();
  };
  return rests_on_usual(judgement) ||
         !std::ranges::all_of(judgement.harm().capabilities(), is_plain_outage);
}

// Call it in a child process.
v1::RunRecord run_without_faults(const v1::RunRecord& record, double horizon,
                                 const JudgingOptions& judging) {
  v1::Scenario calm = with_faults(record.design(), {});
  calm.set_horizon(horizon);
  RunOptions options{.seed = record.seed(),
                     .exact = judging.exact,
                     .samples_components = false,
                     .demand_from = judging.demand_from};
  if (record.has_fault_seed()) options.fault_seed = record.fault_seed();
  return run(calm, options);
}

v1::Judgement judge_against(const OutcomeJudge& judge, const v1::RunRecord& record,
                            const v1::RunRecord& calm) {
  const v1::Scenario& design = record.design();
  Usual usual = usual_of(design, calm);
  for (const auto& [name, spec] : design.capabilities()) {
    if (spec.slo().has_p95() && missed_p95(calm, name, spec.slo().p95(), record))
      usual.too_slow.insert(name);
  }
  v1::Judgement judgement = outcome_of_run(judge, record, judgement_of(design, record, usual));
  const std::string anyway = calm_judgement_of(design, calm).reason();
  if (!anyway.empty())
    judgement.set_reason(judgement.reason().empty() ? anyway : judgement.reason() + " " + anyway);
  return judgement;
}

void set_unmeasured(const Result<std::string>& bytes, v1::Judgement& judgement) {
  judgement.set_answer(v1::ANSWER_UNKNOWN);
  judgement.set_reason("The run without faults " +
                       (bytes ? "left no readable result" : bytes.error().message) + ".");
}

// The judge for the design of the record at this position.
using JudgeAt = std::function<const OutcomeJudge&(std::size_t)>;

// The outcome of a large design is costly, so it is made once: after the run without faults.
void judge_each(std::span<v1::RunRecord> records, const JudgingOptions& options,
                const JudgeAt& judge_at) {
  std::vector<std::size_t> open;
  for (std::size_t at = 0; at < records.size(); ++at) {
    v1::RunRecord& record = records[at];
    *record.mutable_judgement() = judgement_of(record.design(), record, {});
    if (!needs_calm_run(record) && !record.judgement().faults().empty())
      *record.mutable_judgement() = outcome_of_run(judge_at(at), record, record.judgement());
    if (needs_calm_run(record)) open.push_back(at);
  }
  const auto work = [&](std::size_t index) {
    const v1::RunRecord& record = records[open[index]];
    return run_without_faults(record, record.horizon_s(), options).SerializeAsString();
  };
  const auto keep = [&](std::size_t index, const Result<std::string>& bytes) {
    v1::RunRecord& record = records[open[index]];
    if (v1::RunRecord calm; bytes && calm.ParseFromString(*bytes)) {
      *record.mutable_judgement() = judge_against(judge_at(open[index]), record, calm);
      add_missed_targets(calm, record);
    } else {
      *record.mutable_judgement() = outcome_of_run(record.design(), record, {});
      if (rests_on_usual(record.judgement())) set_unmeasured(bytes, *record.mutable_judgement());
    }
    return true;
  };
  if (!open.empty()) in_children(open.size(), options.workers, work, keep, options.progress);
}

Job job_to_repeat(const v1::RunRecord& record, const JudgingOptions& options) {
  Job job{.scenario = record.design(),
          .options = {
              .seed = record.seed(), .exact = options.exact, .demand_from = options.demand_from}};
  if (record.has_fault_seed()) job.options.fault_seed = record.fault_seed();
  return job;
}

void try_ends(const OutcomeJudge& judge, v1::RunRecord& record, const JudgingOptions& options) {
  const v1::Scenario& design = record.design();
  v1::Judgement& judgement = *record.mutable_judgement();
  const auto is_drawn = [&](const std::string& name) {
    return !design.faults().at(name).has_at() && !design.faults().at(name).has_when();
  };
  if (std::ranges::any_of(judgement.faults(), is_drawn)) return;
  const Job job = job_to_repeat(record, options);
  // It holds only because the same errors or slow answers also occur without the faults.
  const bool is_excused = judgement.answer() == v1::ANSWER_HOLDS &&
                          judgement_of(design, record, {}).answer() != v1::ANSWER_HOLDS;
  judge_ends(job, judge, record, is_excused ? usual_of(design, record) : Usual(),
             options.tries_other_seeds ? std::optional(options.work_of_step) : std::nullopt,
             judgement);
}

// Retries at an overloaded component may have missed a collapse only by chance.
bool has_retried_overload(const v1::RunRecord& record) {
  return std::ranges::any_of(record.intervals(), [&](const v1::Interval& interval) {
    return interval.state() == "overloaded" && interval.cause() == "retries";
  });
}

// Further runs cannot change the answer "fails", so then they must be cheap.
bool may_hide_risk(const v1::RunRecord& record) {
  const v1::Judgement& judgement = record.judgement();
  if (judgement.faults().empty()) return false;
  if (!has_feedback(record.design(), record))
    return !is_harmful(judgement.harm()) && has_retried_overload(record);
  if (!is_harmful(judgement.harm())) return true;
  constexpr int kMostComponents = 8;
  return record.design().components_size() <= kMostComponents &&
         (judgement.harm().outlasts_cause() || record.horizon_s() <= 2 * kFailureLasts);
}

// The faults of `first` hit the same parts. A run that collapses is not followed for long.
Job job_with_later_seed(const v1::RunRecord& first, std::size_t offset,
                        const JudgingOptions& options) {
  const v1::Scenario& design = first.design();
  const double settled = std::min(first.horizon_s(), end_of_faults(design, first) + kFailureLasts);
  Job job{.scenario = design,
          .options = {.seed = first.seed() + offset,
                      .exact = options.exact,
                      .samples_components = false,
                      .demand_from = options.demand_from,
                      .stop = {.time_limit = settled + kSlowRecovery,
                               .extended_limit = first.horizon_s() + kSlowRecovery}}};
  if (!draw_of_run(design, false).empty())
    job.options.fault_seed = first.has_fault_seed() ? first.fault_seed() : first.seed();
  return job;
}

void judge_with_other_seeds(const OutcomeJudge& judge, v1::RunRecord& first,
                            const JudgingOptions& options) {
  std::vector<v1::RunRecord> runs = {first};
  v1::Judgement& judgement = *first.mutable_judgement();
  Experiments batch = further_seeds(
      judgement.answer() == v1::ANSWER_FAILS ? SeedQuestion::frequency : SeedQuestion::collapse);
  batch.job_at = [&](std::size_t index) { return job_with_later_seed(first, index + 1, options); };
  batch.workers = options.workers;
  batch.progress = options.progress;
  const auto keep = [&](std::size_t /*index*/, ExperimentResult result) -> Status {
    *runs.emplace_back(std::move(result.record)).mutable_design() = first.design();
    return Ok{};
  };
  const Status done = run_experiments(batch, keep);
  if (!done && runs.size() <= batch.fewest && judgement.answer() == v1::ANSWER_HOLDS) {
    judgement.set_answer(v1::ANSWER_UNKNOWN);
    judgement.set_reason(fmt::format("Chance may decide, and {}.", done.error().message));
    return;
  }
  judge_each(std::span(runs).subspan(1), options,
             [same = &judge](std::size_t /*index*/) -> const OutcomeJudge& { return *same; });
  const std::optional<v1::Risk> risk = risk_of(runs);
  if (!risk) return;
  const v1::RunRecord& bad = runs[risk->seed() - first.seed()];
  std::string example = fmt::format("--seed {}", bad.seed());
  if (bad.has_fault_seed()) example += fmt::format(" --fault-seed {}", bad.fault_seed());
  if (judgement.answer() != v1::ANSWER_FAILS) judgement = bad.judgement();
  *judgement.mutable_harm()->mutable_risk() = *risk;
  // The length of a collapse is random, so one that met the objectives does not prove "holds".
  if (judgement.answer() == v1::ANSWER_HOLDS) judgement.set_answer(v1::ANSWER_UNKNOWN);
  const std::string see = bad.seed() == first.seed() ? "" : " (see " + example + ")";
  const std::string& reason = judgement.reason();
  judgement.set_reason(
      fmt::format("{}{}.{}{}", risk_sentence(*risk), see, reason.empty() ? "" : " ", reason));
}

// A capability is down while half of its requests fail. Near that share, a small error turns its
// degraded time into an outage, of at most twice its lost time.
double longest_possible_outage(const v1::RunRecord& record, const std::string& capability) {
  double longest = 0;
  double impaired = 0;
  double lost_s = 0;
  for (const v1::Interval& one : record.intervals()) {
    if (one.scope() != "capability" || one.subject() != capability) continue;
    impaired = one.state() == "up" ? 0 : impaired + one.to_s() - one.from_s();
    longest = std::max(longest, impaired);
  }
  for (const v1::Measure& one : record.measures()) {
    if (one.scope() == "capability" && one.subject() == capability && one.name() == "lost_time")
      lost_s = one.value();
  }
  longest = std::min(longest, 2 * lost_s);
  for (const v1::Outage& one : record.outages()) {
    if (one.capability() == capability) longest = std::max(longest, one.to_s() - one.from_s());
  }
  return longest;
}

// Whether an outage is within the error of the shortcuts below its limit, and an exact run is
// cheap.
bool needs_exact_run(const v1::RunRecord& record) {
  constexpr double kNearLimit = .85;
  constexpr double kMostExactCalls = 2e7;
  if (record.judgement().answer() != v1::ANSWER_HOLDS || record.design().users().empty())
    return false;
  const auto limits =
      outage_limits(record.design(), options_for_run({record.design(), record}, {}));
  const auto may_reach_limit = [&](const auto& limit) {
    return longest_possible_outage(record, limit.first) > kNearLimit * limit.second;
  };
  if (std::ranges::none_of(limits, may_reach_limit)) return false;
  double rate = 0;
  for (const auto& [name, calls] : usual_calls(record.design())) rate += calls;
  return rate * record.horizon_s() <= kMostExactCalls;
}

void judge_with_exact_run(const OutcomeJudge& judge, v1::RunRecord& record,
                          JudgingOptions options) {
  options.exact = true;
  Job job = job_to_repeat(record, options);
  job.options.samples_components = false;
  job.scenario.set_horizon(record.horizon_s());
  const Result<v1::RunRecord> exact = run_forked({job}, 1).front();
  if (!exact) {
    record.mutable_judgement()->set_answer(v1::ANSWER_UNKNOWN);
    record.mutable_judgement()->set_reason(
        fmt::format("The outage is near its limit, and the run with --exact failed: {}.",
                    exact.error().message));
    return;
  }
  v1::Judgement judgement =
      outcome_of_run(judge, *exact, judgement_of(record.design(), *exact, {}));
  if (std::ranges::none_of(judgement.harm().capabilities(), has_long_enough_outage)) return;
  judgement.set_reason("The outage is near its limit, so a run with --exact decides. " +
                       judgement.reason());
  *record.mutable_judgement() = std::move(judgement);
}

}  // namespace

void add_judgements(std::span<v1::RunRecord> records, const JudgingOptions& options) {
  std::optional<OutcomeJudge> judge;
  const JudgeAt judge_at = [&](std::size_t at) -> const OutcomeJudge& {
    const v1::Scenario& design = records[at].design();
    return judge && &judge->view().design == &design ? *judge : judge.emplace(design);
  };
  judge_each(records, options, judge_at);
  for (std::size_t at = 0; at < records.size(); ++at) {
    v1::RunRecord& record = records[at];
    if (options.tries_other_seeds && may_hide_risk(record))
      judge_with_other_seeds(judge_at(at), record, options);
    if (options.tries_other_seeds && !options.exact && needs_exact_run(record))
      judge_with_exact_run(judge_at(at), record, options);
    if (options.tries_ends && !record.judgement().faults().empty())
      try_ends(judge_at(at), record, options);
    set_judgement(record.judgement(), record);
  }
}

v1::Judgement judge_at_peak(const v1::RunRecord& calm) {
  const v1::Scenario& design = calm.design();
  v1::Judgement judgement = calm_judgement_of(design, calm);
  if (judgement.answer() == v1::ANSWER_FAILS || Demand(design).is_constant()) return judgement;
  const auto work = [&](std::size_t /*index*/) {
    const v1::RunRecord peak =
        run_without_faults(calm, 2 * kWarmUp, {.demand_from = demand_from_for_peak(design)});
    return calm_judgement_of(design, peak).SerializeAsString();
  };
  in_children(1, 1, work, [&](std::size_t /*index*/, const Result<std::string>& bytes) {
    if (!bytes || !judgement.ParseFromString(*bytes)) set_unmeasured(bytes, judgement);
    return true;
  });
  return judgement;
}

}  // namespace chokepoint::sim
