#pragma once
// The flag --fault, which also names whatever --failure, --finding, --day and --outage do.

#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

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

// False for standard input and pipes. Their scenario cannot be read in advance to look up names.
bool is_rereadable(const std::string& file);

// The scenario's own names come first, then the days of `against` or else of the library.
Result<NamedEvents> events_named(const std::vector<std::string>& words, const v1::Scenario& design,
                                 const Io& io, const std::string& against = "");

// Turns each lost part into a fault, for commands that play no failure of a search.
void add_faults_for_lost(const NamedEvents& events, double seconds,
                         std::vector<std::string>& faults, std::vector<std::string>& overrides);

// Takes the time from the other faults, and drops the horizon and the expectations that go with
// them. The faults stay, because runbooks may name them.
void unschedule_others(const v1::Scenario& design, const std::vector<std::string>& faults,
                       std::vector<std::string>& overrides);

}  // namespace chokepoint::cli
