// What the planner learns from a baseline: primaries, and corrections of the scenario.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "analysis/judge/record/played_design.h"
#include "gameday/learn/corrections.h"
#include "gameday/learn/learner.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/staging_load.h"
#include "gameday/plan/baseline/copies.h"
#include "gameday/plan/service/bands.h"
#include "gameday/plan/service/service.h"
#include "gameday/planner/planner.h"

namespace chokepoint::controller {
namespace {

// The callers of a stated quorum may use any member. A measured one says that they use its leader.
bool shows_leader_by_traffic(const v1::Scenario& scenario, const std::string& component) {
  return has_primary(scenario.components().at(component)) ||
         is_measured(scenario, "components." + component + ".quorum.need");
}

// Calls that a delay has shown need no comparison with packets.
v1::Baseline without_tried_calls(v1::Baseline baseline, const v1::Scenario& scenario) {
  for (v1::ComponentBaseline& callee : *baseline.mutable_components()) {
    const auto has_tried = [&](const auto& caller) {
      return is_measured(
          scenario, fmt::format("components.{}.needs.{}.calls", caller.first, callee.component()));
    };
    if (std::ranges::any_of(scenario.components(), has_tried)) callee.clear_calls();
  }
  return baseline;
}

}  // namespace

Errors GameDayPlanner::use_baseline(const v1::Baseline& baseline) {
  baseline_ = baseline;
  warnings_.insert(warnings_.end(), baseline.warnings().begin(), baseline.warnings().end());
  for (const v1::ComponentBaseline& measured : baseline.components()) {
    const std::string& name = measured.component();
    const auto bound = deployment().components().find(name);
    if (measured.primary().empty() || bound == deployment().components().end() ||
        bound->second.members().empty() || !shows_leader_by_traffic(scenario(), name)) {
      continue;
    }
    const std::string& assumed = bound->second.members(0).agent();
    // A command knows better: the probes may only read, and from a replica.
    if (!primaries_.try_emplace(name, measured.primary()).second) continue;
    measured_primaries_[name] = measured;
    // The leader of a quorum is a difference of its own.
    if (assumed == measured.primary() || scenario().components().at(name).has_quorum()) continue;
    warnings_.push_back(fmt::format(
        "The probes reach {} on agent {}, not on {}, so the plan takes that copy for the primary.",
        name, measured.primary(), assumed));
  }
  if (Errors errors = complete(); !errors.empty()) return errors;
  if (baseline.capabilities().empty()) return {};
  const v1::Baseline untried = without_tried_calls(baseline, scenario());
  std::ranges::move(traffic_differences(scenario(), untried), std::back_inserter(corrections_));
  learn_from(untried);
  return {};
}

void GameDayPlanner::learn_from(const v1::Baseline& baseline) {
  const std::optional<Observation> healthy = healthy_observation(baseline);
  if (!healthy) return;
  std::vector<Candidate> proposals;
  for (const v1::Correction& hop : replication_hops(scenario(), baseline))
    proposals.push_back({.overrides = {hop.overrides(0)}, .text = hop.text(), .is_proposal = true});
  TestSet alone({*healthy}, selection_, simulator_.learning, arguments_.seed);
  if (proposals.empty() && alone.fit({}, 0, arguments_.seeds).worst() == nullptr) return;
  std::vector<Observation> observations = {*healthy};
  for (Observation& earlier : simulator_.observations()) {
    if (earlier.source == Observation::Source::healthy) continue;
    // Today's faults are no part of an earlier day.
    if (!earlier.other_variant) earlier.other_variant = selection_.variant;
    observations.push_back(std::move(earlier));
  }
  TestSet tests(std::move(observations), selection_, simulator_.learning, arguments_.seed);
  Learner learner(tests, {.seeds = arguments_.seeds});
  learner.adopt(proposals);
  learner.explain_healthy_system();
  const v1::Learning learning = learner.result();
  for (const v1::LearnedChange& change : learning.changes()) {
    v1::Correction correction;
    *correction.mutable_overrides() = change.overrides();
    correction.set_text(change.text());
    correct(std::move(correction));
  }
  if (learning.observations(0).is_explained()) return;
  corrections_.emplace_back().set_text(fmt::format(
      "No processing time explains the healthy system ({}). Check the calls, 'threads' and "
      "'capacity' on the way of these requests.",
      fmt::join(learning.observations(0).differences(), "; ")));
}

Status GameDayPlanner::allow_for_load(const std::vector<v1::PlannedRate>& rates) {
  const bool sets_users = std::ranges::any_of(
      arguments_.overrides, [](const std::string& own) { return own.starts_with("users."); });
  if (!baseline_ || arguments_.pace != 1 || sets_users) return Ok{};
  std::optional<v1::Correction> extra =
      extra_load(scenario(), rates, deployment(), OtherLoad(*baseline_, load_rate_));
  if (!extra) return Ok{};
  correct(*std::move(extra));
  return records_.empty() ? predict() : Status(Ok{});
}

void GameDayPlanner::correct(v1::Correction correction) {
  const std::vector<std::string> changes(correction.overrides().begin(),
                                         correction.overrides().end());
  const bool is_set_by_user = std::ranges::any_of(changes, [&](const std::string& change) {
    return std::ranges::any_of(arguments_.overrides,
                               [&](const std::string& own) { return set_same_value(own, change); });
  });
  if (!arguments_.corrects || is_set_by_user || !apply(changes)) correction.clear_overrides();
  corrections_.push_back(std::move(correction));
}

Result<std::optional<v1::WrittenPrediction>> GameDayPlanner::predict_as_written() const {
  Selection written = selection_;
  for (const v1::Correction& correction : corrections_) {
    for (const std::string& change : correction.overrides()) {
      // An earlier override can be the same, such as the number of replicas.
      const auto last = std::find(written.overrides.rbegin(), written.overrides.rend(), change);
      if (last != written.overrides.rend()) written.overrides.erase(std::next(last).base());
    }
  }
  if (written.overrides == selection_.overrides) return {std::nullopt};
  const LoadResult loaded = simulator_.load(written);
  if (!loaded.errors.empty()) return {std::nullopt};
  const Result<std::vector<v1::RunRecord>> records = run_over_ranges(loaded, written);
  if (!records) return records.error();
  v1::WrittenPrediction prediction;
  prediction.set_digest(sim::played_digest(loaded.scenario, sim::planned_faults(records->front())));
  for (v1::Band& band : bands_of(*records)) *prediction.add_bands() = std::move(band);
  for (v1::DownWindow& one : down_windows(*records)) *prediction.add_windows() = std::move(one);
  for (v1::ServiceLevel& one : service_levels(*records)) *prediction.add_levels() = std::move(one);
  return {std::move(prediction)};
}

}  // namespace chokepoint::controller
