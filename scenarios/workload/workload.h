#pragma once
// Estimates the work of one run from the scenario alone. Each value may be allowed while their
// product is not.

#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// An estimate above its limit (work_limits.h).
struct Excess {
  std::vector<std::string> path;  // of the field that contributes most
  std::string message;
  std::string hint;
};

// The first limit that a run would exceed. The scenario must be valid otherwise. With `at_random`,
// faults that only have `every` happen too.
std::optional<Excess> find_excess(const v1::Scenario& scenario, bool at_random = false);

}  // namespace chokepoint
