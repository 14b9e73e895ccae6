#pragma once
// The name of a design, as `--variant` takes it: a variant, then switches, as in base+standby+log.

#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

inline constexpr int kMaxSwitches = 10;
// A report simulates every combination of up to this many.
inline constexpr int kMaxCombinedSwitches = 6;

struct DesignName {
  std::string variant = {};  // "" is the base
  std::vector<std::string> switches = {};

  static DesignName parse(std::string_view text);
  // "" for the base without switches.
  std::string text() const;
};

// The base, each switch alone, and all together if there are several.
std::vector<DesignName> switches_alone_and_together(const std::vector<std::string>& switches);

// All combinations of the switches on the base. Switch i is on where bit i of the position is set.
// Only the base if they are more than kMaxCombinedSwitches.
std::vector<DesignName> switch_combinations(const std::vector<std::string>& switches);
std::vector<DesignName> switch_combinations(const v1::Scenario& scenario);

}  // namespace chokepoint
