#include "gameday/compare/fault_impacts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>
#include <map>
#include <set>

#include "gameday/compare/observation.h"
#include "gameday/plan/service.h"
#include "gameday/plan/service_samples.h"

namespace chokepoint::controller {
namespace {

// When each outage, and each run of samples with failures or slow answers, was first recorded.
std::vector<double> harm_onsets(const v1::RunRecord& record, const std::string& capability) {
  std::vector<double> onsets;
  for (const v1::DownWindow& outage : observed_down(record, capability)) {
    onsets.push_back(outage.from_s());
  }
  const std::optional<double> usual_s = ServiceSamples(record, capability).usual_response_s();
  bool was_harmed = false;
  for (const v1::ServiceLevel& level : observed_service(record, capability)) {
    const bool is_harmed =
        level.failed() > 0 || (usual_s && is_slower(level.response_s(), *usual_s));
    if (is_harmed && !was_harmed) onsets.push_back(level.from_s());
    was_harmed = is_harmed;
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

}  // namespace

std::vector<FaultImpact> fault_impacts(const v1::RunRecord& record) {
  std::map<std::string, FaultImpact> faults;
  std::map<std::string, std::map<std::string, std::uint64_t>> counts;  // by fault and unit
  for (const v1::Injection& injection : record.injections()) faults.try_emplace(injection.fault());
  for (const v1::InjectionImpact& one : record.game_day().impacts()) {
    FaultImpact& fault = faults[one.cause()];
    // An agent counts processes only when it saw no client, and cannot see all of them.
    const bool is_traffic = one.has_count() && one.unit() != "processes";
    if (is_traffic && one.count() > 0) {
      counts[one.cause()][one.unit()] += one.count();
      continue;
    }
    (is_traffic ? fault.idle : fault.uncounted)
        .push_back(fmt::format("{} on {}", one.injection(), one.agent()));
  }
  std::vector<FaultImpact> impacts;
  for (auto& [name, fault] : faults) {
    std::vector<std::string> amounts;
    for (const auto& [unit, count] : counts[name]) {
      amounts.push_back(fmt::format("{} {}", count, unit));
    }
    fault.fault = name;
    fault.touched = "not counted";
    if (!amounts.empty()) {
      fault.status = FaultImpact::Status::exercised;
      fault.touched = fmt::format("{}", fmt::join(amounts, ", "));
    } else if (!fault.idle.empty() && fault.uncounted.empty()) {
      fault.status = FaultImpact::Status::not_exercised;
      fault.touched = "no real traffic";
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
    return one.status != FaultImpact::Status::not_counted || noticed.contains(one.fault);
  });
  return impacts;
}

std::string text_of(const FaultImpact& impact) {
  if (impact.status == FaultImpact::Status::not_counted) {
    return fmt::format("nothing proves that '{}' touched real traffic: it was not counted",
                       impact.fault);
  }
  return fmt::format("'{}' touched {}", impact.fault, impact.touched);
}

}  // namespace chokepoint::controller
