#include "analysis/play/own_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "analysis/record/reading.h"
#include "base/sorted.h"
#include "scenarios/loader/digest.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/steady.h"
#include "scenarios/text/yaml.h"
#include "sim/places/open_targets.h"
#include "sim/users/demand.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

Error unknown_fault(const v1::Scenario& scenario, const std::string& name) {
  return {.code = Code::not_found,
          .message = fmt::format("there is no fault '{}'", name),
          .hint = scenario.faults().empty()
                      ? "the scenario has none; add one such as `faults: {lost: {every: 1y, for: "
                        "1min, down: NAME}}`"
                      : hint_for_unknown(name, sorted_names(scenario.faults()), "there are")};
}

// If the horizon leaves no room after the peak, the run begins later in the demand instead.
Result<Job> job_with_named_faults(const Design& design, const std::vector<std::string>& names) {
  const v1::Scenario& scenario = design.scenario;
  const double peak = Demand(scenario).peak();
  const double steady = steady_at(scenario);
  const bool moves_demand = scenario.has_horizon() && peak > scenario.horizon() / 2;
  std::vector<std::string> changes;
  bool needs_peak = false;
  for (const std::string& name : names) {
    if (!scenario.faults().contains(name)) return unknown_fault(scenario, name);
    const v1::Fault& fault = scenario.faults().at(name);
    if (fault.has_when()) changes.push_back(fmt::format("faults.{}.when=null", name));
    if (fault.has_every()) changes.push_back(fmt::format("faults.{}.every=null", name));
    if (fault.chance() < 1) changes.push_back(fmt::format("faults.{}.chance=null", name));
    if (fault.has_at()) continue;
    needs_peak = true;
    changes.push_back(fmt::format("faults.{}.at={}", name,
                                  format_duration(moves_demand ? steady : std::max(steady, peak))));
  }
  Result<Job> job = design.job_with(changes);
  if (job && needs_peak && moves_demand) job->options.demand_from = peak - steady;
  return job;
}

EventCase with_target(EventCase open, const std::string& name, const std::string& target) {
  v1::Fault& fault = open.job.scenario.mutable_faults()->at(name);
  fault = with_choice(fault, target);
  open.job.options.overrides.push_back(
      fmt::format("faults.{}.{}={}", name,
                  v1::Fault::descriptor()->FindFieldByNumber(fault.state_case())->name(),
                  Yaml::list(state_of(fault).of->of()).line()));
  open.job.options.digest = digest_of(open.job.scenario);
  open.target = open.target.empty() ? target : findings::listed({open.target, target});
  return open;
}

EventCases with_each_target(const Job& job) {
  EventCases cases{.all = {{.job = job}}};
  for (const std::string& name : sorted_names(job.scenario.faults())) {
    const v1::Fault& fault = job.scenario.faults().at(name);
    const std::vector<std::string> targets = fault.has_at() && !fault.has_every()
                                                 ? distinct_choices_of(job.scenario, fault)
                                                 : std::vector<std::string>();
    if (targets.empty()) continue;
    for (const EventCase& open : std::exchange(cases.all, {})) {
      for (const std::string& target : targets) {
        if (cases.all.size() < std::max(kMostCases, targets.size())) {
          cases.all.push_back(with_target(open, name, target));
        } else {
          cases.gap = too_many_cases(cases.all.size());
        }
      }
    }
  }
  return cases;
}

}  // namespace

Event own_faults(std::vector<std::string> names) {
  return [names = std::move(names)](const Design& design) -> Result<EventCases> {
    const Result<Job> job = job_with_named_faults(design, names);
    if (!job) return job.error();
    return with_each_target(*job);
  };
}

}  // namespace chokepoint::sim
