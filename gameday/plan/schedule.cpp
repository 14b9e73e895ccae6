#include "gameday/plan/schedule.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>

#include "analysis/record/thresholds.h"
#include "base/sorted.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/steady.h"

namespace chokepoint::controller {
namespace {

constexpr double kBaselineSeconds = 10;  // real time before the first fault
constexpr double kLongestWait = 60;      // a fault with a later time is moved
constexpr double kLongestRecovery = 300;

}  // namespace

double longest_of(const v1::DrawnDuration& duration) {
  return std::max({duration.to(), duration.mean(), duration.median()});
}

std::vector<std::string> disable_fault(const std::string& name, const v1::Fault& fault) {
  std::vector<std::string> overrides = {fmt::format("faults.{}.at=null", name)};
  if (!fault.has_every()) overrides.push_back(fmt::format("faults.{}.every=1y", name));
  return overrides;
}

std::vector<std::string> schedule_overrides(const v1::Scenario& scenario,
                                            const FaultChoice& choice) {
  std::vector<std::string> overrides;
  std::vector<std::string> chosen;
  bool has_others = false;
  double first = std::numeric_limits<double>::infinity();
  for (const std::string& name : sorted_names(scenario.faults())) {
    const v1::Fault& fault = scenario.faults().at(name);
    if (choice.faults.empty() ? fault.has_at() : std::ranges::count(choice.faults, name) > 0) {
      chosen.push_back(name);
      if (fault.has_at()) first = std::min(first, fault.at());
    } else if (fault.has_at() && choice.is_exclusive) {
      std::ranges::copy(disable_fault(name, fault), std::back_inserter(overrides));
    } else if (fault.has_at()) {
      has_others = true;
    }
  }
  const double start = std::min(kBaselineSeconds * choice.pace, steady_at(scenario));
  const bool is_moved = !choice.faults.empty() && !has_others && first > kLongestWait * choice.pace;
  for (const std::string& name : chosen) {
    const v1::Fault& fault = scenario.faults().at(name);
    if (!fault.has_at() || is_moved) {
      const double at = fault.has_at() ? fault.at() - first + start : start;
      overrides.push_back(fmt::format("faults.{}.at={}", name, format_duration(at)));
    }
    if (!choice.duration) continue;
    overrides.push_back(fmt::format("faults.{}.for={}", name, format_duration(*choice.duration)));
    if (fault.fades_over() > 0) overrides.push_back(fmt::format("faults.{}.fades_over=0s", name));
  }
  return overrides;
}

double finding_duration_s(const v1::Scenario& scenario, double pace) {
  constexpr double kShortestFinding = 60;
  constexpr double kFindingMargin = 30;  // harm can begin late, and spare some requests
  constexpr double kLongestRto = 600;
  double duration = kShortestFinding;
  for (const auto& [name, capability] : scenario.capabilities()) {
    const v1::Slo slo = objectives_of(scenario, capability);
    const double rto = slo.has_rto() ? slo.rto() : sim::kDefaultRto;
    if (rto <= kLongestRto * pace) duration = std::max(duration, rto + kFindingMargin);
  }
  return duration;
}

std::optional<double> recovered_at(const std::vector<v1::RunRecord>& records) {
  double last_action = 0;
  double last_harm = 0;
  for (const v1::RunRecord& record : records) {
    for (const v1::Event& event : record.events()) {
      if (event.kind() == v1::EVENT_KIND_FAULT || event.kind() == v1::EVENT_KIND_TEAM) {
        last_action = std::max(last_action, event.at_s());
      }
    }
    for (const v1::Interval& interval : record.intervals()) {
      if (interval.scope() == "fault" && interval.to_s() >= record.horizon_s()) return std::nullopt;
      if (interval.scope() == "capability" && interval.state() != "up") {
        // A capability that is degraded for good says nothing about the recovery.
        const bool is_lasting = interval.to_s() >= record.horizon_s();
        if (is_lasting && interval.state() != "down") continue;
        last_harm = std::max(last_harm,
                             is_lasting ? std::min(interval.to_s(), last_action + kLongestRecovery)
                                        : interval.to_s());
      }
    }
  }
  return std::max(last_action, last_harm);
}

}  // namespace chokepoint::controller
