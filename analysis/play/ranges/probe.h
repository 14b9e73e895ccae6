#pragma once
// A run that repeats failures with other values, only to see whether the design holds.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/design/failures/failures.h"
#include "analysis/judge/judge.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

struct Probe {
  Failures failures;
  std::map<std::string, double> values = {};  // by path
  // How long failures without an end of their own must last, if less than usual is enough.
  std::optional<double> lasts = {};
  std::optional<std::uint64_t> seed = {};  // default: the first one
  // Values with which it holds. If given, it must leave part of their room to other seeds.
  std::optional<std::map<std::string, double>> margin_from = {};
};

// Whether the design holds in each. A run that dies does not hold.
using TryProbes = std::function<std::vector<bool>(const std::vector<Probe>&)>;

v1::Scenario with_values(v1::Scenario design, const std::map<std::string, double>& values);

// By path: the values with which all users send a tenth more. Empty if no component has a limit.
std::map<std::string, double> heavier_load(const v1::Scenario& design);

// For StopRule: the outages after which the answer is certain.
std::map<std::string, double> outage_limits(const v1::Scenario& design,
                                            const JudgeOptions& options);

}  // namespace chokepoint::sim
