// Repeats failures with further seeds. A search has too many failures to repeat them all, so it
// chooses those near a limit, and the harshest of each row that is about to pass.

#include <algorithm>
#include <cstddef>
#include <map>
#include <numeric>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/judge/harm.h"
#include "analysis/judge/risk.h"
#include "analysis/play/experiment/draws.h"
#include "analysis/play/experiment/further_seeds.h"
#include "analysis/play/trials/trials.h"

namespace chokepoint::sim {
namespace {

// The further seeds of one search may cost this much, or this share of its other runs. Those that
// decide whether a row passes get the same amount again.
constexpr double kSeedWorkOfSearch = 12;
constexpr double kSeedShareOfSearch = .1;
// Beyond this, only failures near a limit are repeated.
constexpr double kRoutineSeedWorkOfSearch = 2;

// For each repeated failure in the test of a condition.
constexpr double kSeedWorkOfTest = 1.5;

// A halt or a restore that begins a second later can turn a short outage into a long one.
bool has_thresholds(const v1::Scenario& design) {
  return std::ranges::any_of(design.components(), [](const auto& entry) {
    return (mechanisms_of(entry.second) & mechanisms::kRecovery) != 0;
  });
}

bool can_repeat(const Failures& failures, const v1::SearchRun& result) {
  const v1::Harm& harm = result.harm();
  return failures.size() == 1 && !destroys_data(failures) && !result.has_harshest_seed() &&
         !harm.is_extrapolated() && !harm.is_estimate() && !harm.is_failure_permanent() &&
         std::ranges::none_of(harm.capabilities(), &v1::CapabilityHarm::only_for_good);
}

}  // namespace

bool TrialRunner::has_draws(const Trial& trial) const {
  return !draw_of_run(job_of(with_each_choice(trial).front(), options_.seed).scenario, false)
              .empty();
}

Status TrialRunner::add_seeds(const Trial& trial, const Seeds& seeds, v1::SearchRun& result) {
  // The batch begins with the seeds that were run already.
  Experiments batch = further_seeds(seeds.budget, result.work());
  batch.count = std::max<std::size_t>(options_.seeds, 1 + batch.count);
  batch.fewest = std::max<std::size_t>(options_.seeds, 1 + batch.fewest);
  batch.budget += result.work();
  const double first_share = result.share_of_limit();
  double harshest_share = -1;
  for (const Trial& one : with_each_choice(trial)) {
    std::vector<SeedOutcome> outcomes;
    std::vector<v1::SearchRun> runs;
    batch.is_enough = [&] {
      return (seeds.may_settle && are_settled(outcomes)) ||
             (seeds.ends_at_miss && !std::ranges::all_of(outcomes, &SeedOutcome::holds));
    };
    // These runs must not take the place of other failures.
    const auto counts = std::tuple(runs_, all_runs_, all_work_);
    const Status done = run_batch(
        batch, [same = &one](std::size_t /*index*/) -> const Trial& { return *same; },
        [&](std::size_t index) { return options_.seed + index; },
        [&](std::size_t index, v1::SearchRun run) {
          outcomes.push_back(seed_outcome_of(run, options_.seed + index));
          seed_work_ += run.work();
          runs.push_back(std::move(run));
        });
    std::tie(runs_, all_runs_, all_work_) = counts;
    if (!done) return done.error();
    const std::optional<v1::Risk> risk = risk_of(outcomes, design_);
    const std::uint64_t seed = risk ? risk->seed() : harshest_seed(outcomes);
    v1::SearchRun& harshest = runs[seed - options_.seed];
    if (risk) {
      if (!is_harmful(result.harm()) || severity_of(harshest.harm()) > severity_of(result.harm()))
        result = std::move(harshest);
      *result.mutable_harm()->mutable_risk() = *risk;
      result.set_harshest_seed(seed);
      break;
    }
    if (harshest.share_of_limit() <= harshest_share) continue;
    harshest_share = harshest.share_of_limit();
    result.set_harshest_seed(harshest_share > first_share ? seed : options_.seed);
  }
  result.set_has_feedback(false);
  return Ok{};
}

// Of the failures that break the objectives anyway, only the user's own and the narrow misses are
// worth the runs that say how often.
bool TrialRunner::needs_seeds(const Failures& failures, const v1::SearchRun& result) const {
  if (!options_.tries_other_seeds || !can_repeat(failures, result)) return false;
  const SeedOutcome first = seed_outcome_of(result, options_.seed);
  if (first.holds) return is_near_limit(first);
  // Of several targets, one may always fail while another does so now and then.
  return (failures.front().kind() == kinds::kFault || first.share_of_limit < kClearFactor) &&
         with_each_choice({.failures = failures}).size() == 1 &&
         seed_budget({.first = first, .work = result.work()}) > 0;
}

// A result keeps `has_feedback` if there was no budget for it.
Status TrialRunner::add_seeds_near_limits(const std::vector<Trial>& trials,
                                          std::vector<v1::SearchRun>& results) {
  std::vector<std::size_t> open;
  for (std::size_t index = 0; index < trials.size(); ++index) {
    if (!options_.tries_other_seeds) results[index].clear_has_feedback();
    if (needs_seeds(trials[index].failures, results[index])) open.push_back(index);
  }
  // Those that hold come first, because their answer can change.
  std::ranges::stable_sort(open, {}, [&](std::size_t index) {
    const v1::SearchRun& one = results[index];
    return std::tuple(is_harmful(one.harm()), !one.has_feedback(), -one.share_of_limit());
  });
  for (const std::size_t index : open) {
    v1::SearchRun& result = results[index];
    const bool is_spent = seed_work_ >= std::max(kSeedWorkOfSearch, kSeedShareOfSearch * work_);
    if (is_spent && options_.seeds <= kFewestFurtherSeeds) break;
    const Seeds seeds{.budget = seed_budget(
                          {.first = seed_outcome_of(result, options_.seed), .work = result.work()}),
                      .may_settle = !has_draws(trials[index]) && !has_thresholds(design_)};
    if (Status done = add_seeds(trials[index], seeds, result); !done) return done;
  }
  return Ok{};
}

Status TrialRunner::confirm(const Failures& failures, bool is_harshest, v1::SearchRun& result) {
  return confirm_trial({.failures = failures}, is_harshest, result);
}

Status TrialRunner::confirm_trial(const Trial& trial, bool is_harshest, v1::SearchRun& result) {
  const Failures& failures = trial.failures;
  if (!options_.tries_other_seeds || !can_repeat(failures, result) || is_harmful(result.harm()) ||
      seed_work_ >= 2 * std::max(kSeedWorkOfSearch, kSeedShareOfSearch * work_))
    return Ok{};
  const bool draws = has_draws(trial);
  const bool is_routine_spent = routine_seed_work_ >= kRoutineSeedWorkOfSearch;
  const double before = seed_work_;
  bool is_near_overload = false;
  const auto fails_with_more_load = [&] {
    const std::map<std::string, double> values = heavier_load(design_);
    if (values.empty() || (is_routine_spent && !is_harshest)) return false;
    seed_work_ += result.work();
    return is_near_overload = !holds_in({{failures, values}}).front();
  };
  const bool is_own = failures.front().kind() == kinds::kFault;
  const double budget =
      seed_budget({.first = seed_outcome_of(result, options_.seed),
                   .work = result.work(),
                   .has_draws = draws && (is_harshest || !is_routine_spent),
                   .has_chance = (is_harshest || is_own) && !heavier_load(design_).empty(),
                   .is_frugal = !is_harshest && (is_routine_spent || !(draws || is_own)),
                   .fails_with_more_load = fails_with_more_load});
  const bool may_settle = !draws && !is_own && !has_thresholds(design_) && !is_near_overload &&
                          (!is_harshest || budget <= 0 || !fails_with_more_load());
  Status done = budget > 0 ? add_seeds(trial, {budget, may_settle}, result) : Ok{};
  if (!is_near_overload) routine_seed_work_ += seed_work_ - before;
  return done;
}

std::optional<std::vector<v1::SearchRun>> TrialRunner::runs_if_all_hold(
    const std::vector<Failures>& sets) {
  constexpr std::size_t kMostRepeated = 3;
  std::vector<Probe> probes;
  std::vector<Trial> trials;
  for (const Failures& failures : sets)
    trials.push_back(trial_of(probes.emplace_back(Probe{failures}), true));
  if (std::ranges::contains(holds_in(probes), false)) return std::nullopt;
  Result<std::vector<v1::SearchRun>> results = run_uncounted(trials);
  if (!results) return std::nullopt;
  std::vector<std::size_t> closest(sets.size());
  std::iota(closest.begin(), closest.end(), 0);
  std::ranges::stable_sort(closest, std::greater<>(),
                           [&](std::size_t at) { return (*results)[at].share_of_limit(); });
  const std::map<std::string, double> heavier = heavier_load(design_);
  std::size_t repeated = 0;
  for (const std::size_t at : closest) {
    v1::SearchRun& run = (*results)[at];
    if (!options_.tries_other_seeds || repeated == kMostRepeated) break;
    if (!can_repeat(trials[at].failures, run)) continue;
    const bool is_near = is_near_limit(seed_outcome_of(run, options_.seed));
    if (!is_near && (heavier.empty() || holds_in({{sets[at], heavier}}).front())) continue;
    ++repeated;
    const Seeds seeds{.budget = kSeedWorkOfTest,
                      .may_settle = is_near && !has_draws(trials[at]) && !has_thresholds(design_),
                      .ends_at_miss = true};
    if (!add_seeds(trials[at], seeds, run) || run.harm().has_risk()) return std::nullopt;
  }
  return *std::move(results);
}

}  // namespace chokepoint::sim
