#pragma once
// Plays each recurring fault of a file once in each design that has it, as `run --fault` does.

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "analysis/play/play.h"
#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

// No fault has happened in these runs or is scheduled, and some design has recurring ones.
bool has_only_recurring_faults(const std::vector<v1::RunRecord>& runs);

struct FaultsRequest {
  std::string file;
  const std::vector<v1::RunRecord>& calm;  // one run of each design, with the design
  // For a position in `calm` and a fault.
  std::function<DesignAndEvent(std::size_t, const std::string&)> play_of;
  // Gives the run of that play the command that repeats it.
  std::function<v1::RunRecord(std::size_t, const std::string&, PlayedCase)> label;
};

struct RecurringFaults {
  v1::DesignTable table;
  std::vector<std::string> worst_faults;  // those of the first design's worst run
};

// If the work is cancelled, the table has the finished rows.
Result<RecurringFaults> play_recurring_faults(const FaultsRequest& request, Effort effort);

}  // namespace chokepoint::sim
