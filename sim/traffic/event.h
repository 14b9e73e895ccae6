#pragma once
// One entry of the event queue.

#include <cstdint>

namespace chokepoint::sim::traffic {

struct Event {
  double time;
  std::uint64_t order;  // of events at one time: first come, first served
  std::uint32_t visit;
  std::uint32_t use;  // of the visit's slot; another one: out of date

  bool is_before(const Event& other) const {
    return time < other.time || (time == other.time && order < other.order);
  }
};

}  // namespace chokepoint::sim::traffic
