#pragma once
// How many processes or threads can compute at once.

#include <sched.h>

#include <algorithm>
#include <thread>

namespace chokepoint {

// Those that this process may use, which `taskset` or a container can limit. At least one.
inline unsigned usable_processors() {
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) != 0)
    return std::max(1U, std::thread::hardware_concurrency());
  return static_cast<unsigned>(CPU_COUNT(&allowed));
}

}  // namespace chokepoint
