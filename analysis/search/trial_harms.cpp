#include "analysis/search/trial_harms.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include "analysis/judge/loss.h"
#include "analysis/play/trials/calm.h"
#include "analysis/search/words/outcome_words.h"

namespace chokepoint::sim {
namespace {

SearchOptions without_run_limit(SearchOptions options) {
  options.max_runs = 0;
  return options;
}

v1::Harm worded_harm(const v1::Scenario& scenario, const Losses& losses, const Failures& failures,
                     const v1::SearchRun& run, v1::Harm harm, double default_rto) {
  if (run.longest_outage_s() > 0 &&
      !std::ranges::contains(harm.capabilities(), run.longest_outage_of(),
                             &v1::CapabilityHarm::capability)) {
    harm.mutable_allowed_outage()->set_capability(run.longest_outage_of());
    harm.mutable_allowed_outage()->set_outage_s(run.longest_outage_s());
  }
  losses.sort(harm);
  describe_failure_harm(scenario, failures, default_rto, harm);
  return harm;
}

}  // namespace

Result<v1::SearchRun> run_at_rest(const v1::Scenario& scenario, const SearchOptions& options) {
  const Dependencies dependencies(scenario);
  TrialRunner runner(scenario, dependencies, options);
  if (const Status healthy = runner.run_baseline(); !healthy) return healthy.error();
  return runner.baseline();
}

Result<std::vector<v1::Harm>> try_failures(const v1::Scenario& scenario,
                                           const std::vector<Failures>& sets,
                                           const SearchOptions& options, double spare_work) {
  const SearchOptions unlimited = without_run_limit(options);
  const Dependencies dependencies(scenario);
  TrialRunner runner(scenario, dependencies, unlimited);
  if (const Status healthy = runner.run_baseline(); !healthy) return healthy.error();
  const Result<std::vector<v1::SearchRun>> results = runner.run(sets, spare_work);
  if (!results) return results.error();
  const Losses losses(scenario);
  std::vector<v1::Harm> harms;
  for (std::size_t index = 0; index < sets.size(); ++index) {
    const v1::SearchRun& run = (*results)[index];
    v1::Harm harm = run.harm();
    if (std::ranges::contains(sets[index], kinds::kNothing, &v1::Candidate::kind))
      harm = calm_harm(scenario, runner.baseline());
    harms.push_back(worded_harm(scenario, losses, sets[index], run, harm, options.min_outage));
  }
  return harms;
}

Result<std::optional<v1::Harm>> try_late_recovery(const v1::Scenario& scenario,
                                                  const Failures& failures,
                                                  const SearchOptions& options) {
  const SearchOptions unlimited = without_run_limit(options);
  const Dependencies dependencies(scenario);
  TrialRunner runner(scenario, dependencies, unlimited);
  if (const Status healthy = runner.run_baseline(); !healthy) return healthy.error();
  const Result<std::optional<v1::SearchRun>> played = runner.run_until_late_recovery(failures);
  if (!played) return played.error();
  const std::optional<v1::SearchRun>& run = *played;
  if (!run) return std::optional<v1::Harm>();
  return std::optional(
      worded_harm(scenario, Losses(scenario), failures, *run, run->harm(), options.min_outage));
}

}  // namespace chokepoint::sim
