// A fault of the file that only takes something down has no failure of its own in a search. If that
// failure does no harm in its usual length, the fault is played as it is written.

#include <algorithm>
#include <cstddef>
#include <utility>

#include "analysis/design/failures/candidates.h"
#include "analysis/judge/harm.h"
#include "analysis/play/trials/trials.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {

std::vector<TrialRunner::Trial> TrialRunner::written_trials(const Failures& failures) const {
  std::vector<Trial> trials;
  if (failures.size() != 1) return trials;
  for (const auto& [name, choice] : faults_like(design_, failures.front())) {
    if (std::ranges::contains(options_.without, name)) continue;
    Trial& trial = trials.emplace_back(Trial{.failures = {candidate(kinds::kFault, name)}});
    if (!choice.empty()) trial.choices[name] = choice;
  }
  return trials;
}

Status TrialRunner::add_written_harm(const std::vector<Failures>& sets,
                                     std::vector<v1::SearchRun>& results) {
  for (std::size_t index = 0; index < sets.size(); ++index) {
    if (is_harmful(results[index].harm())) continue;
    const std::vector<Trial> trials = written_trials(sets[index]);
    Result<std::vector<v1::SearchRun>> runs = run_uncounted(trials);
    if (!runs) return runs.error();
    if (Status done = add_seeds_near_limits(trials, *runs); !done) return done;
    for (std::size_t at = 0; at < trials.size(); ++at) {
      v1::SearchRun& run = (*runs)[at];
      if (has_draws(trials[at])) {
        if (Status done = confirm_trial(trials[at], true, run); !done) return done;
      }
      // Late messages are an open question, even where they are no harm.
      const bool is_worse = is_harmful(run.harm())
                                ? severity_of(run.harm()) >= severity_of(results[index].harm())
                                : !is_harmful(results[index].harm()) &&
                                      run.message_delay_s() >
                                          std::max(kSlowRecovery, results[index].message_delay_s());
      if (!is_worse) continue;
      const v1::Fault& fault = design_.faults().at(trials[at].failures.front().name());
      run.mutable_harm()->set_written_length_s(std::max(fault.for_().to(), mean_of(fault.for_())));
      results[index] = std::move(run);
    }
  }
  return Ok{};
}

}  // namespace chokepoint::sim
