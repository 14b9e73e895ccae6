// The deadline of a station for a whole request. Its calls end then, so its thread becomes free.
// Its own work, and the work of those that it has called, go on.
#include <cstdint>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

double Engine::State::deadline_of_caller(const Visit& call) const {
  if (!has_deadlines || call.caller == kNone) return kNever;
  const Visit& caller = visits[call.caller];
  return caller.arrived + caller.site->callee->spec.deadline;
}

// A request that still waits or works at its deadline fails like one that has timed out. One that
// is in a call has got its error just before.
void Engine::State::start_deadline(std::uint32_t visit) {
  constexpr double kJustAfter = 1e-6;  // seconds
  const Visit& entered = visits[visit];
  const double is_told_at =
      entered.arrived + station_of(entered).spec.deadline + entered.return_delay + kJustAfter;
  if (is_told_at < entered.deadline && !entered.is_abandoned) set_deadline(visit, is_told_at);
}

bool Engine::State::is_past_deadline(const Visit& visit) const {
  return now >= visit.arrived + visit.site->callee->spec.deadline - kRounding;
}

}  // namespace chokepoint::sim::traffic
