#pragma once
// Estimates the work of one run from the scenario alone. Each value may be allowed while their
// product is not.

#include <map>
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

// Gives users with `clients` their usual `rate`: what they send while nothing fails and no request
// waits, but no more than the components can serve. The scenario must be valid.
void set_usual_rates(v1::Scenario& scenario);

// Calls per second that reach each component at the users' stated rates, while nothing fails.
std::map<std::string, double> usual_calls(const v1::Scenario& scenario);

// Seconds without deliveries until this queue is full, at the usual inflow. 0: it never is.
double seconds_until_full(const v1::Scenario& scenario, const std::string& queue);

// The first limit that a run would exceed. The scenario must be valid otherwise. With `at_random`,
// faults that only have `every` happen too.
std::optional<Excess> find_excess(const v1::Scenario& scenario, bool at_random = false);

}  // namespace chokepoint
