#pragma once
// Progress of long work, as reported to the user interface.

#include <cstdint>
#include <functional>
#include <string_view>

namespace chokepoint::sim {

struct WorkProgress {
  std::uint64_t done = 0;
  std::uint64_t total = 0;  // of the current stage
  std::string_view unit = "runs";
  double simulated_s = 0;  // clock of the oldest unfinished run
  double horizon_s = 0;    // of that run; 0 if it ends on recovery
};

// May be empty.
using OnProgress = std::function<void(const WorkProgress&)>;

}  // namespace chokepoint::sim
