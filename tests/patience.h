#pragma once

namespace chokepoint {

// How long a test waits for an event. It only ends a hang, and says nothing about speed.
inline constexpr int kHangSeconds = 30;

}  // namespace chokepoint
