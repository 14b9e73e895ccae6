#pragma once
// How many processes or threads can compute at once.

#include <sched.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <istream>
#include <thread>

namespace chokepoint {

// The processors that the file `cpu.max` of a control group allows, rounded up; 0 without a limit.
inline unsigned processors_of_quota(std::istream& cpu_max) {
  double quota = 0;
  double period = 0;
  if (!(cpu_max >> quota >> period) || quota <= 0 || period <= 0) return 0;
  return static_cast<unsigned>(std::ceil(quota / period));
}

// Those that this process may use, which `taskset` or a container can limit. At least one.
inline unsigned usable_processors() {
  cpu_set_t allowed;
  const unsigned count = sched_getaffinity(0, sizeof allowed, &allowed) == 0
                             ? static_cast<unsigned>(CPU_COUNT(&allowed))
                             : std::max(1U, std::thread::hardware_concurrency());
  std::ifstream cpu_max("/sys/fs/cgroup/cpu.max");  // a container sees its own group there
  const unsigned quota = processors_of_quota(cpu_max);
  return quota > 0 ? std::min(count, quota) : count;
}

}  // namespace chokepoint
