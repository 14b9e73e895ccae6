#include "gameday/learn/corrections.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/sorted.h"
#include "gameday/learn/correction_steps.h"
#include "gameday/plan/baseline/idle_copies.h"
#include "scenarios/model/needs.h"

namespace chokepoint::controller {
namespace {

constexpr double kHealthySeconds = 60;

bool is_delayed(const std::string& component, const v1::Scenario& scenario) {
  return std::ranges::any_of(scenario.faults(), [&](const auto& one) {
    return one.second.has_at() && std::ranges::contains(one.second.slow().of(), component);
  });
}

// The path of a change with a final dot. `only_for` counts as `calls`.
std::string value_path(std::string_view change) {
  constexpr std::string_view kOnlyFor = ".only_for.";
  const std::string path = std::string(change.substr(0, change.find('='))) + ".";
  const std::size_t found = path.find(kOnlyFor);
  return found == std::string::npos ? path : path.substr(0, found) + ".calls.";
}

}  // namespace

// Runbooks and conditions may name faults, so they stay, without a time.
v1::Scenario without_faults(v1::Scenario scenario) {
  scenario.clear_expect();
  scenario.set_horizon(kHealthySeconds);
  for (auto& [name, fault] : *scenario.mutable_faults()) {
    fault.clear_at();
    fault.clear_when();
    fault.clear_every();
  }
  return scenario;
}

std::vector<v1::Correction> traffic_differences(const v1::Scenario& scenario,
                                                const v1::Baseline& baseline) {
  v1::Scenario scratch = scenario;
  std::vector<v1::Correction> differences = idle_replica_differences(scenario, baseline);
  for (v1::Correction& one : correct_calls(baseline, scratch)) {
    if (!one.overrides().empty())
      *one.mutable_text() += " `gameday measure` shows how many of them a request waits for.";
    one.clear_overrides();
    differences.push_back(std::move(one));
  }
  return differences;
}

std::vector<v1::Correction> replication_hops(const v1::Scenario& scenario,
                                             const v1::Baseline& baseline) {
  std::vector<v1::Correction> hops;
  for (const v1::ComponentBaseline& counted : baseline.components()) {
    const std::string& name = counted.component();
    if (!is_delayed(name, scenario)) continue;
    const v1::Component& spec = scenario.components().at(name);
    const bool feeds_copies =
        (spec.has_standby() || spec.writes() > 0) &&
        std::ranges::count(counted.copies(), v1::REACH_REACHED, &v1::CopyBaseline::reach) > 1;
    if (!spec.has_quorum() && !feeds_copies) continue;
    for (const std::string& caller : sorted_names(scenario.components())) {
      for (const v1::Need& need : scenario.components().at(caller).needs()) {
        const auto has_more_trips = [&](const v1::CallsPerRequest& seen) {
          return is_for(need, seen.capability()) &&
                 seen.round_trips() - seen.uncertainty() > kDifferentRatio * need.calls();
        };
        if (need.name() != name || std::ranges::none_of(counted.calls(), has_more_trips)) continue;
        v1::Correction& hop = hops.emplace_back();
        hop.add_overrides(fmt::format("components.{}.needs.{}.calls={}x..{}x", caller, name,
                                      need.calls(), 2 * need.calls()));
        hop.set_text(
            fmt::format("The copies of {} may replicate through the delayed port, so a call of {} "
                        "meets the delay once or twice.",
                        name, caller));
      }
    }
  }
  return hops;
}

bool set_same_value(std::string_view one, std::string_view other) {
  const std::string first = value_path(one);
  const std::string second = value_path(other);
  return first.starts_with(second) || second.starts_with(first);
}

}  // namespace chokepoint::controller
