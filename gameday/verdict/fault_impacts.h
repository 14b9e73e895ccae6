#pragma once
// Whether each fault of a game day touched real traffic. Where the baseline has counted its target,
// only traffic on the path of the probes is real.

#include <string>
#include <vector>

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

// One fault of the scenario, over all its injections.
struct FaultImpact {
  enum class Status { exercised, not_exercised, not_counted };
  std::string fault;
  Status status = Status::not_counted;
  // "120 packets, 3 reads", "no real traffic" or "not counted".
  std::string touched;
  // Injections that touched no real traffic, and those for which that is unknown: "002 on b1".
  std::vector<std::string> idle;
  std::vector<std::string> uncounted;
  // The baseline cannot tell whether the probes reached one of its targets.
  bool is_path_unknown = false;
};

// The faults that were injected, by name.
std::vector<FaultImpact> fault_impacts(const v1::RunRecord& record);

// Those that may have reached nobody: they have no count, and no probe noticed an effect of their
// own. Empty for a record without impacts.
std::vector<FaultImpact> unproven_faults(const v1::RunRecord& record);

// "'redis-slow' touched 120 packets".
std::string text_of(const FaultImpact& impact);

}  // namespace chokepoint::controller
