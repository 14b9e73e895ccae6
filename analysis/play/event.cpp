#include "analysis/play/event.h"

#include <utility>

#include "scenarios/loader/digest.h"

namespace chokepoint::sim {

Result<Job> Design::job_with(const std::vector<std::string>& changes) const {
  if (changes.empty()) return Job{scenario, options};
  Result<v1::Scenario> changed = load(changes);
  if (!changed) return changed.error();
  Job job{*std::move(changed), options};
  job.options.overrides.insert(job.options.overrides.end(), changes.begin(), changes.end());
  job.options.digest = digest_of(job.scenario);
  return job;
}

Event as_drawn() {
  return [](const Design& design) -> Result<EventCases> {
    return EventCases{.all = {{.job = {design.scenario, design.options}}}};
  };
}

Effort Effort::for_one_seed() const {
  Effort less = *this;
  less.tries_seeds = less.warns_of_seeds = false;
  return less;
}

Effort Effort::for_first_runs() const {
  Effort less = for_one_seed();
  less.tries_ends = less.widens_harm = less.follows_demand = false;
  return less;
}

Effort Effort::for_figures() const {
  Effort less = for_one_seed();
  less.compares_with_rest = less.tries_ends = less.follows_demand = false;
  return less;
}

}  // namespace chokepoint::sim
