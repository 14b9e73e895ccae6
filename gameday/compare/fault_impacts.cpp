#include "gameday/compare/fault_impacts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>
#include <map>

namespace chokepoint::controller {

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

std::string text_of(const FaultImpact& impact) {
  if (impact.status == FaultImpact::Status::not_counted) {
    return fmt::format("nothing proves that '{}' touched real traffic: it was not counted",
                       impact.fault);
  }
  return fmt::format("'{}' touched {}", impact.fault, impact.touched);
}

}  // namespace chokepoint::controller
