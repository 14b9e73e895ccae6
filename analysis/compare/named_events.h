#pragma once
// What the words of --fault name, for every command: faults, lost parts, failures, a bad day, a
// finding or a real outage.

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "analysis/compare/days/day.h"
#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// A day, a finding or an outage comes alone.
struct NamedEvents {
  std::vector<std::string> faults = {};    // of the scenario, or unknown
  std::vector<std::string> failures = {};  // KIND:NAME
  // The places, components and replicas among those, each with an unused name for its fault.
  std::map<std::string, std::string> lost = {};
  std::string day = {};
  std::string against = {};  // the library's list that has the day
  std::string finding = {};
  std::string outage = {};

  bool has_only_faults() const {
    return failures.empty() && day.empty() && finding.empty() && outage.empty();
  }
};

// Reads a file of bad days, or a list of the library.
using DaysOfList = std::function<Result<std::vector<Day>>(const std::string&)>;

// The scenario's own names come first, then the days of `against` or else of the library.
Result<NamedEvents> events_named(const std::vector<std::string>& words, const v1::Scenario& design,
                                 const DaysOfList& days_of_list, const std::string& against = "");

// Turns each lost part into a fault, for commands that play no failure of a search.
void add_faults_for_lost(const NamedEvents& events, double seconds,
                         std::vector<std::string>& faults, std::vector<std::string>& overrides);

// Takes the time from the other faults, and drops the horizon and the expectations that go with
// them. The faults stay, because runbooks may name them.
void unschedule_others(const v1::Scenario& design, const std::vector<std::string>& faults,
                       std::vector<std::string>& overrides);

}  // namespace chokepoint::sim
