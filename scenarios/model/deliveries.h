#pragma once
// How queues deliver their messages.

#include "chokepoint/v1/queue.pb.h"

namespace chokepoint {

inline bool can_fill(const v1::Queue& queue) {
  return queue.has_full_after() || queue.has_max_length();
}

// A queue waits at least so long for a receiver, in seconds beyond its usual time.
inline constexpr double kAckTimeout = 30;

}  // namespace chokepoint
