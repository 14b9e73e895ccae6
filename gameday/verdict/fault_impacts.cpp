#include "gameday/verdict/fault_impacts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "gameday/plan/baseline/rise.h"
#include "gameday/plan/service/service.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/observation.h"

namespace chokepoint::controller {
namespace {

bool is_harmed(const v1::ServiceLevel& level, std::optional<double> usual_s) {
  return level.failed() > 0 || (usual_s && is_slower(level.response_s(), *usual_s));
}

// When each outage, and each run of samples with failures or slow answers, was first recorded.
std::vector<double> harm_onsets(const v1::RunRecord& record, const std::string& capability) {
  std::vector<double> onsets;
  for (const v1::DownWindow& outage : observed_down(record, capability)) {
    onsets.push_back(outage.from_s());
  }
  const std::optional<double> usual_s = ServiceSamples(record, capability).usual_response_s();
  bool was_harmed = false;
  for (const v1::ServiceLevel& level : observed_service(record, capability)) {
    if (is_harmed(level, usual_s) && !was_harmed) onsets.push_back(level.from_s());
    was_harmed = is_harmed(level, usual_s);
  }
  return onsets;
}

// The faults during which harm began while no other fault was active.
std::set<std::string> noticed_faults(const v1::RunRecord& record) {
  const std::map<std::string, FaultPeriod> periods = fault_periods_of(record);
  std::set<std::string> noticed;
  for (const auto& [capability, resolution] : resolutions_of(record)) {
    const double margin_s = resolution + record.samples().step_s();
    for (const double onset_s : harm_onsets(record, capability)) {
      std::vector<std::string> active;
      for (const auto& [fault, period] : periods) {
        const bool covers =
            onset_s >= period.from_s - margin_s && onset_s <= period.to_s + margin_s;
        if (covers) active.push_back(fault);
      }
      if (active.size() == 1) noticed.insert(active.front());
    }
  }
  return noticed;
}

// Whether a capability went down during the fault, or suffered for most of it. A few slow or failed
// answers can be chance.
bool has_clear_effect(const v1::RunRecord& record, const FaultPeriod& period) {
  const double to_s = std::min(period.to_s, record.horizon_s());
  const auto overlap = [&](const auto& other) {
    return std::max(0.0, std::min(to_s, other.to_s()) - std::max(period.from_s, other.from_s()));
  };
  return std::ranges::any_of(resolutions_of(record), [&](const auto& entry) {
    const std::string& capability = entry.first;
    if (std::ranges::any_of(observed_down(record, capability),
                            [&](const auto& outage) { return overlap(outage) > 0; })) {
      return true;
    }
    const std::optional<double> usual_s = ServiceSamples(record, capability).usual_response_s();
    double harmed_s = 0;
    for (const v1::ServiceLevel& level : observed_service(record, capability)) {
      if (is_harmed(level, usual_s)) harmed_s += overlap(level);
    }
    return harmed_s > (to_s - period.from_s) / 2;
  });
}

// Whether harm began with this fault, at a moment when no other fault began or ended.
bool begins_harm(const v1::RunRecord& record, const std::map<std::string, FaultPeriod>& periods,
                 const std::string& fault) {
  for (const auto& [capability, resolution] : resolutions_of(record)) {
    const double margin_s = resolution + record.samples().step_s();
    for (const double onset_s : harm_onsets(record, capability)) {
      const auto follows = [&](double at_s) {
        return onset_s >= at_s - record.samples().step_s() && onset_s <= at_s + margin_s;
      };
      const bool is_only_cause = std::ranges::all_of(periods, [&](const auto& one) {
        return one.first == fault ? follows(one.second.from_s)
                                  : !follows(one.second.from_s) && !follows(one.second.to_s);
      });
      if (is_only_cause) return true;
    }
  }
  return false;
}

// The most per second that an agent would count of a copy's traffic in the healthy system, such as
// health checks. 0 if the copy was not counted.
double highest_healthy_rate(const v1::CopyBaseline& copy, const std::string& unit) {
  v1::TrafficCount sum;
  for (const v1::TrafficCount& count : copy.without_probes()) add_period(count, sum);
  for (const auto& [capability, count] : copy.with_probe()) add_period(count, sum);
  if (sum.seconds() <= 0) return 0;
  // A baseline counts only packets with data. A fault also meets handshakes and acknowledgements.
  constexpr double kPacketsPerArrival = 6;
  const auto arrivals = static_cast<double>(std::max(sum.packets(), sum.connections()));
  // The baseline can have been quiet by chance.
  return (unit == "packets" ? kPacketsPerArrival : 1) * (arrivals + 2 * std::sqrt(arrivals) + 1) /
         sum.seconds();
}

// Whether the injection touched clearly more than the idle copies of its target got while healthy.
// For a place, those are all idle copies of the agent.
bool exceeds_idle_traffic(const v1::InjectionImpact& one, const v1::Baseline& baseline,
                          double real_s) {
  const std::string target = one.target().substr(0, one.target().find('/'));
  const auto& components = baseline.components();
  const bool is_component =
      std::ranges::contains(components, target, &v1::ComponentBaseline::component);
  double expected = 0;
  for (const v1::ComponentBaseline& component : components) {
    const bool is_hit = !is_component || component.component() == target ||
                        one.target().ends_with("/" + component.component());
    for (const v1::CopyBaseline& copy : component.copies()) {
      if (!is_hit || copy.agent() != one.agent() || copy.reach() != v1::REACH_NOT_REACHED) continue;
      expected += highest_healthy_rate(copy, one.unit()) * real_s;
    }
  }
  return expected > 0 && static_cast<double>(one.count()) > expected + 2 * std::sqrt(expected);
}

// An agent counts processes only when it saw no client, and cannot see all of them. A replaced pod
// may have had none either.
bool counts_traffic(const v1::InjectionImpact& one) {
  return one.has_count() && one.unit() != "processes" && one.unit() != "pods";
}

// What the baseline and the probes say about whether injections were on the users' path.
class UsersPath {
 public:
  explicit UsersPath(const v1::RunRecord& record)
      : record_(record), periods_(fault_periods_of(record)) {
    for (const std::string& fault : noticed_faults(record)) {
      if (has_clear_effect(record, periods_.at(fault))) harmful_.insert(fault);
    }
    for (const auto& [fault, period] : periods_) {
      for (const auto& [other, earlier] : periods_) {
        if (other != fault && earlier.from_s < period.to_s) after_others_.insert(fault);
      }
    }
  }

  // Nothing if the baseline has no count of the target.
  std::optional<v1::Reach> reach(const v1::InjectionImpact& one) const {
    if (!one.has_reach()) return std::nullopt;
    if (harmful_.contains(one.cause())) return v1::REACH_REACHED;
    if (one.reach() != v1::REACH_NOT_REACHED || !after_others_.contains(one.cause()))
      return one.reach();
    return has_moved_to(one) ? v1::REACH_REACHED : v1::REACH_UNKNOWN;
  }

 private:
  // Another fault can move the path to an idle target, such as a fallback or a standby.
  bool has_moved_to(const v1::InjectionImpact& one) const {
    if (!counts_traffic(one)) return false;
    const FaultPeriod& period = periods_.at(one.cause());
    const v1::GameDayOrigin& day = record_.game_day();
    return exceeds_idle_traffic(one, day.baseline(), period.length_s() / day.pace()) ||
           (begins_harm(record_, periods_, one.cause()) && has_clear_effect(record_, period));
  }

  const v1::RunRecord& record_;
  std::map<std::string, FaultPeriod> periods_;
  std::set<std::string> harmful_;
  std::set<std::string> after_others_;
};

}  // namespace

std::vector<FaultImpact> fault_impacts(const v1::RunRecord& record) {
  std::map<std::string, FaultImpact> faults;
  std::map<std::string, std::map<std::string, std::uint64_t>> counts;  // by fault and unit
  for (const v1::Injection& injection : record.injections()) faults.try_emplace(injection.fault());
  const UsersPath path(record);
  std::set<std::string> on_path;    // faults with an injection there that the agent did not count
  std::set<std::string> confirmed;  // by the check of a command
  std::set<std::string> off_path;   // faults that touched other traffic
  for (const v1::InjectionImpact& one : record.game_day().impacts()) {
    FaultImpact& fault = faults[one.cause()];
    const std::string name = fmt::format("{} on {}", one.injection(), one.agent());
    const std::optional<v1::Reach> reach = path.reach(one);
    const bool is_traffic = counts_traffic(one);
    if (one.unit() == "checks") {
      confirmed.insert(one.cause());
    } else if (is_traffic && one.count() == 0) {
      fault.idle.push_back(name);
    } else if (reach == v1::REACH_NOT_REACHED) {
      fault.idle.push_back(name);
      off_path.insert(one.cause());
    } else if (reach == v1::REACH_UNKNOWN) {
      fault.uncounted.push_back(name);
      fault.is_path_unknown = true;
    } else if (is_traffic) {
      counts[one.cause()][one.unit()] += one.count();
    } else if (reach == v1::REACH_REACHED && one.reach() == v1::REACH_REACHED) {
      on_path.insert(one.cause());
    } else {
      fault.uncounted.push_back(name);
    }
  }
  std::vector<FaultImpact> impacts;
  for (auto& [name, fault] : faults) {
    std::vector<std::string> amounts;
    for (const auto& [unit, count] : counts[name]) {
      amounts.push_back(
          fmt::format("{} {}", count, count == 1 && unit == "starts" ? "start" : unit));
    }
    fault.fault = name;
    fault.touched = "not counted";
    if (!amounts.empty()) {
      fault.status = FaultImpact::Status::exercised;
      fault.touched = fmt::format("{}", fmt::join(amounts, ", "));
    } else if (confirmed.contains(name)) {
      fault.status = FaultImpact::Status::exercised;
      fault.touched = "its target, as the check of its command confirms";
    } else if (on_path.contains(name)) {
      fault.status = FaultImpact::Status::exercised;
      fault.touched = "a copy that the probes reach";
    } else if (!fault.idle.empty() && fault.uncounted.empty()) {
      fault.status = FaultImpact::Status::not_exercised;
      fault.touched = off_path.contains(name) ? "no copy that the probes reach" : "no real traffic";
    }
    impacts.push_back(std::move(fault));
  }
  return impacts;
}

std::vector<FaultImpact> unproven_faults(const v1::RunRecord& record) {
  if (record.game_day().impacts().empty()) return {};
  const std::set<std::string> noticed = noticed_faults(record);
  std::vector<FaultImpact> impacts = fault_impacts(record);
  std::erase_if(impacts, [&](const FaultImpact& one) {
    return one.status != FaultImpact::Status::not_counted ||
           (!one.is_path_unknown && noticed.contains(one.fault));
  });
  return impacts;
}

std::string text_of(const FaultImpact& impact) {
  if (impact.status == FaultImpact::Status::not_counted && impact.is_path_unknown) {
    return fmt::format(
        "nothing proves that '{}' hit a copy that the probes reach: the healthy system did not "
        "show it, or another fault may have moved their path",
        impact.fault);
  }
  if (impact.status == FaultImpact::Status::not_counted) {
    return fmt::format("nothing proves that '{}' touched real traffic: it was not counted",
                       impact.fault);
  }
  return fmt::format("'{}' touched {}", impact.fault, impact.touched);
}

}  // namespace chokepoint::controller
