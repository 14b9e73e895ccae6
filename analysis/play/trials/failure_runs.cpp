#include "analysis/play/trials/failure_runs.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/judge/harm.h"
#include "analysis/play/experiment/speculation.h"
#include "analysis/play/trials/data_loss.h"

namespace chokepoint::sim {
namespace {

// The design alone does not know that a timer delays the outage.
bool is_hidden_by_timer(const v1::Harm& harm) {
  return std::ranges::any_of(harm.capabilities(), &v1::CapabilityHarm::only_for_good);
}

}  // namespace

FailureRuns::FailureRuns(const FailureSpace& space, TrialRunner& runner,
                         std::function<void()> on_result)
    : space_(space), runner_(runner), on_result_(std::move(on_result)) {
  plans_.resize(space.candidates.size());
  for (const SinglePlan& one : plan_singles(space_, runner_.baseline())) plans_[one.index] = one;
  for (const SinglePlan& one : plans_) {
    if (one.run == SinglePlan::Run::needless) continue;
    results_[{one.index}] = estimate(one);
    for (const auto& other : {one.at_least, one.bounded_by, space_.crash_like(one.index)}) {
      if (other && *other != one.index) dependents_.emplace(*other, one.index);
    }
  }
  add_unsimulated_data_losses(space_, results_);
  for (const auto& [set, run] : results_) changed_.insert(set);
  if (!space.scenario.users().empty()) load_ = BreakingLoad{.is_lower_bound = true};
}

// The load without failures decides which replicas need a run.
void FailureRuns::plan() {
  for (const SinglePlan& one : plan_singles(space_, runner_.baseline())) {
    if (std::exchange(plans_[one.index], one).run != one.run) changed_.insert({one.index});
    order_.push_back(one.index);
  }
}

bool FailureRuns::is_simulated(const Indices& set) const {
  const auto found = results_.find(set);
  return found != results_.end() && !found->second.harm().is_estimate();
}

bool FailureRuns::is_cleared(std::size_t index) const {
  return is_simulated({index}) && !is_harmful(results_.at({index}).harm());
}

// The harm of a milder failure, if that is a long outage already; otherwise null.
const v1::Harm* FailureRuns::implied_harm(const SinglePlan& plan) const {
  if (!plan.at_least || !is_simulated({*plan.at_least})) return nullptr;
  const v1::Harm& harm = results_.at({*plan.at_least}).harm();
  const bool is_required = plan.run == SinglePlan::Run::required;
  return has_long_outage(harm) || (is_hidden_by_timer(harm) && !is_required) ? &harm : nullptr;
}

bool FailureRuns::copies_milder(const SinglePlan& plan) const {
  const v1::Harm* implied = implied_harm(plan);
  if (implied == nullptr) return false;
  // The design misses harm that spreads, for example through deep health checks.
  const bool is_underrated =
      severity_of(*implied) > kClearFactor * severity_of(space_.predicted_harm(plan.index));
  return plan.run == SinglePlan::Run::required || is_hidden_by_timer(*implied) || is_underrated;
}

v1::SearchRun FailureRuns::estimate(const SinglePlan& plan) const {
  v1::SearchRun run;
  v1::Harm& harm = *run.mutable_harm();
  if (!plan.at_least || !copies_milder(plan)) {
    harm = space_.predicted_harm(plan.index);
    return run;
  }
  const v1::SearchRun& milder = results_.at({*plan.at_least});
  *harm.mutable_capabilities() = milder.harm().capabilities();
  harm.set_is_estimate(true);
  harm.set_is_extrapolated(milder.harm().is_extrapolated());
  *run.mutable_chains() = milder.chains();
  return run;
}

bool FailureRuns::needs_run(const SinglePlan& plan) const {
  if (is_simulated({plan.index}) || implied_harm(plan) != nullptr) return false;
  if (plan.run == SinglePlan::Run::required)
    return !plan.bounded_by || !is_cleared(*plan.bounded_by);
  // The design was wrong about the crash, so it cannot judge what is like it.
  const std::size_t crash = space_.crash_like(plan.index).value_or(plan.index);
  return is_cleared(crash) && 2 * space_.predicted_loss(crash) >= 1;
}

bool FailureRuns::lacks_run(const Indices& set) const {
  return set.size() == 1 && needs_run(plans_[set.front()]);
}

bool FailureRuns::is_untried(const Indices& set) const {
  return lacks_run(set) &&
         (!is_harmful(results_.at(set).harm()) || destroys_data(space_.failures_in(set)));
}

bool FailureRuns::is_deferred(const Indices& set) const {
  return deferred_.contains(set) || results_.at(set).harm().is_extrapolated();
}

std::set<Indices> FailureRuns::take_changes() { return std::exchange(changed_, {}); }

// The run of another failure may spare those that are not independent.
std::vector<Indices> FailureRuns::needing_runs(bool only_independent) const {
  std::vector<Indices> sets;
  for (const std::size_t index : order_) {
    const SinglePlan& plan = plans_[index];
    if (needs_run(plan) && !(only_independent && (plan.bounded_by || plan.at_least)))
      sets.push_back({index});
  }
  return sets;
}

std::vector<Indices> FailureRuns::useful_singles(std::uint64_t most) const {
  std::vector<std::size_t> order = order_;
  std::ranges::stable_partition(
      order, [this](std::size_t index) { return implied_harm(plans_[index]) == nullptr; });
  std::vector<Indices> sets;
  for (const std::size_t index : order) {
    const SinglePlan::Run run = plans_[index].run;
    if (run == SinglePlan::Run::needless || is_simulated({index}) ||
        (run == SinglePlan::Run::estimated && space_.options.max_runs == 0))
      continue;
    if (sets.size() < most) sets.push_back({index});
  }
  return sets;
}

void FailureRuns::store(const Indices& set, const v1::SearchRun& run) {
  deferred_.erase(set);
  // A limit on the runs has left it half tried, so the estimate says more.
  if (run.harm().is_estimate() && !is_harmful(run.harm()) && set.size() == 1) return;
  results_[set] = run;
  changed_.insert(set);
  if (run.harm().is_extrapolated()) deferred_.insert(set);
  if (set.size() > 1) return;
  for (auto [at, end] = dependents_.equal_range(set.front()); at != end; ++at) {
    if (is_simulated({at->second})) continue;
    results_[{at->second}] = estimate(plans_[at->second]);
    changed_.insert({at->second});
  }
}

Status FailureRuns::simulate(const std::vector<Indices>& sets, bool may_end_early) {
  std::vector<Failures> failures;
  for (const Indices& set : sets) {
    if (failures.size() < runner_.sets_left()) failures.push_back(space_.failures_in(set));
  }
  const auto runs =
      runner_.run(failures, may_end_early ? spare_work_for(space_.options) : kPlayToEnd,
                  [&](std::size_t index, const v1::SearchRun& run) {
                    store(sets[index], run);
                    on_result_();
                  });
  return runs ? Status(Ok{}) : runs.error();
}

Status FailureRuns::run_needed(bool may_end_early) {
  if (Status done = simulate(needing_runs(true), may_end_early); !done) return done;
  return simulate(needing_runs(false), may_end_early);
}

Status FailureRuns::run_required() {
  if (Status up = runner_.run_baseline(); !up) return up;
  plan();
  const Speculation loads(space_.options.speculating_workers(),
                          [this] { std::ignore = breaking_load(space_, runner_); });
  if (Status done = run_needed(true); !done) return done;
  const std::vector<Indices> targeted = targeted_sets(space_);
  pairs_left_out_ = targeted.size() - std::min<std::uint64_t>(targeted.size(), runner_.sets_left());
  if (Status done = simulate(targeted, true); !done) return done;
  Result<std::optional<BreakingLoad>> load = breaking_load(space_, runner_);
  if (!load) return load.error();
  load_ = *std::move(load);
  return Ok{};
}

Status FailureRuns::run_deferred(const std::vector<Indices>& sets) {
  std::vector<Indices> wanted;
  for (const Indices& set : sets) {
    // An estimate may have copied the harm of a milder failure.
    const bool is_copy = !is_simulated(set) && results_.at(set).harm().is_extrapolated();
    Indices source = is_copy ? Indices{plans_[set.front()].at_least.value_or(set.front())} : set;
    if (!std::ranges::contains(wanted, source)) wanted.push_back(std::move(source));
  }
  if (Status done = simulate(wanted, false); !done) return done;
  return run_needed(runner_.affordable_runs() == 0);
}

Result<bool> FailureRuns::confirm(const std::vector<std::vector<Indices>>& rows) {
  std::vector<std::pair<bool, Indices>> open;  // with whether it is the harshest of its row
  const auto share = [this](const Indices& set) { return results_.at(set).share_of_limit(); };
  for (std::vector<Indices> row : rows) {
    std::erase_if(row, [this](const Indices& set) { return set.size() > 1 || !is_simulated(set); });
    std::ranges::stable_sort(row, std::greater<>(), share);
    for (const Indices& set : row) {
      if (!confirmed_.contains(set)) open.emplace_back(set == row.front(), set);
    }
  }
  std::ranges::stable_sort(open, std::greater<>(), [&](const auto& one) {
    return std::pair(one.first, share(one.second));
  });
  for (const auto& [is_harshest, set] : open) {
    confirmed_.insert(set);
    v1::SearchRun run = results_.at(set);
    if (Status done = runner_.confirm(space_.failures_in(set), is_harshest, run); !done)
      return done.error();
    if (run.harm().has_risk() == results_.at(set).harm().has_risk()) continue;
    store(set, run);
    return true;
  }
  return false;
}

// The design shows its cut sets without a run, so they come last.
Status FailureRuns::run_larger_sets(std::uint64_t most) {
  if (space_.options.max_failures > 1) {
    const PairPlan pairs =
        plan_pairs(space_, runner_.baseline(), results_, std::min(most, runner_.sets_left()));
    pairs_left_out_ += pairs.left_out;
    most -= pairs.sets.size();
    if (Status done = simulate(pairs.sets, false); !done) return done;
  }
  std::set<Indices> sets;
  for (const auto& [name, capability] : space_.capabilities) {
    for (const Indices& set : capability.cuts.sets) {
      if (sets.size() < most && !results_.contains(set)) sets.insert(set);
    }
  }
  return simulate({sets.begin(), sets.end()}, false);
}

Status FailureRuns::run_spare() {
  const SearchOptions& options = space_.options;
  if (deferred_.size() <= runner_.affordable_runs()) {
    if (Status done = run_deferred({deferred_.begin(), deferred_.end()}); !done) return done;
  }
  const std::uint64_t spare =
      options.spare_runs.value_or(options.max_runs > 0 ? options.max_runs : spare_runs(space_));
  const std::vector<Indices> singles = useful_singles(options.max_runs > 0 ? spare : spare * 3 / 4);
  if (singles.size() > runner_.affordable_runs()) {
    deferred_.insert(singles.begin(), singles.end());
    return run_larger_sets(0);
  }
  if (Status done = run_deferred(singles); !done) return done;
  return run_larger_sets(std::min(spare - singles.size(), runner_.affordable_runs()));
}

}  // namespace chokepoint::sim
