#include "analysis/search/thefts/confirmation.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>

#include "analysis/design/failures/control_graph.h"
#include "analysis/design/trust/counts.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/harm_words.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/play/experiment/experiment.h"
#include "scenarios/model/names.h"

namespace chokepoint::sim {
namespace {

// Teams, faults and lenders may react to anything in the design.
bool reacts_to_thefts(const v1::Scenario& scenario) {
  return !scenario.teams().empty() || std::ranges::any_of(scenario.faults(), [](const auto& one) {
    return one.second.has_when();
  }) || std::ranges::any_of(scenario.components(), [](const auto& one) {
    return one.second.has_lending();
  });
}

v1::Scenario design_around(const v1::Scenario& scenario, const std::vector<std::string>& vaults) {
  if (reacts_to_thefts(scenario)) return scenario;
  v1::Scenario design;
  design.set_scenario(scenario.scenario());
  design.set_start(scenario.start());
  design.set_currency(scenario.currency());
  *design.mutable_places() = scenario.places();
  for (const std::string& vault : vaults) {
    for (const std::string& name : behind_funds(scenario, vault))
      (*design.mutable_components())[name] = scenario.components().at(name);
  }
  return design;
}

}  // namespace

Job trust_job(const v1::Scenario& scenario, const TrustTrial& trial, std::uint64_t seed) {
  constexpr double kFewSamples = 20;
  constexpr double kLaterLosses = 86400;  // of lenders who accept the stolen funds
  v1::Scenario design = design_around(scenario, trial.vaults);
  std::map<std::string, v1::Fault> faults;
  double lasts = kFailureLasts;
  for (const std::string& vault : trial.vaults) {
    v1::Funds& funds = *design.mutable_components()->at(vault).mutable_funds();
    if (funds.amount() <= 0) funds.set_amount(1);
    if (std::ranges::contains(trial.released_only, vault)) funds.clear_controlled_by();
    const v1::Fault robbery = persistent_robbery(design, vault);
    lasts = std::max(lasts, robbery.for_().to());
    if (trial.robs) faults["theft from " + vault] = robbery;
  }
  const Names names(design);
  const bool loses_keys = !trial.robs && compromises_in(trial.failures) == 0;
  for (const v1::Candidate& failure : trial.failures) {
    const bool lies = failure.kind() == kinds::kLying;
    for (const std::string& target :
         lies || loses_keys ? seats_of(scenario, failure.name()) : std::vector{failure.name()}) {
      if (!names.find(target)) continue;
      const v1::Fault first = make_fault(lies ? v1::STATE_LYING : v1::STATE_DOWN, target);
      const auto [entry, is_new] = faults.emplace(lies ? "the compromise" : "the outage", first);
      if (!is_new)
        (lies ? entry->second.mutable_lying() : entry->second.mutable_down())->add_of(target);
      set_duration(entry->second, lasts);
    }
  }
  Job job{.scenario = with_faults(design, faults),
          .options = {.seed = seed, .most_samples = kFewSamples}};
  job.scenario.set_horizon(kWarmUp + lasts + (reacts_to_thefts(scenario) ? kLaterLosses : 0));
  return job;
}

TrustOutcome trust_outcome(const v1::Scenario& scenario, const TrustTrial& trial,
                           const v1::RunRecord& record) {
  const auto is_vault = [&](const std::string& name) {
    return std::ranges::contains(trial.vaults, name);
  };
  TrustOutcome outcome;
  if (!trial.robs) {
    for (const v1::Interval& interval : record.intervals()) {
      const bool is_stopped = interval.state() == "down" || interval.state() == "paused";
      if (interval.scope() == "component" && is_stopped && is_vault(interval.subject()))
        outcome.hit.insert(interval.subject());
    }
    return outcome;
  }
  double lost = findings::lost_funds_of(record);
  for (const v1::Measure& measure : record.measures()) {
    if (measure.name() != "funds_lost" || measure.value() <= 0 || !is_vault(measure.subject()))
      continue;
    outcome.hit.insert(measure.subject());
    if (scenario.components().at(measure.subject()).funds().amount() > 0) continue;
    outcome.harm.set_loses_unknown_amount(true);
    lost -= measure.value();
  }
  outcome.harm.set_lost_money(std::max(0.0, lost));
  describe_harm({scenario}, outcome.harm);
  return outcome;
}

Result<std::vector<TrustOutcome>> play_trust_trials(const v1::Scenario& scenario,
                                                    const std::vector<TrustTrial>& trials,
                                                    const SearchOptions& options) {
  std::vector<TrustOutcome> outcomes;
  const Status done = run_experiments(
      {.count = trials.size(),
       .job_at =
           [&](std::size_t index) { return trust_job(scenario, trials[index], options.seed); },
       .workers = options.workers,
       .progress = options.progress},
      [&](std::size_t index, ExperimentResult result) -> Status {
        // The faults say which debt only passes on the loss of a theft.
        *result.record.mutable_design()->mutable_faults() = scenario.faults();
        outcomes.push_back(trust_outcome(scenario, trials[index], result.record));
        return Ok{};
      });
  if (!done) return done.error();
  return outcomes;
}

}  // namespace chokepoint::sim
