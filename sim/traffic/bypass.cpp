// Stations that fail open. A caller whose replica refuses, or stays silent for too long, makes the
// calls of the station itself. Without `bypass_after`, too long is the timeout of each attempt.
//
// Limitation: `bypass_after` does not count network delays.
#include <algorithm>
#include <cstdint>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

// No replica accepts these requests. Returns whether they are all of `visit`.
bool Engine::State::turn_away(std::uint32_t taken, std::uint32_t visit) {
  if (taken == kNone) return false;
  if (!station_of(visits[taken]).spec.fails_open) return refuse(taken, visit, CallResult::refused);
  bypass(taken, 0);
  return taken == visit;
}

void Engine::State::bypass(std::uint32_t visit, double wait) {
  Visit& call = visits[visit];
  if (call.deadline == kNever && !call.is_abandoned) {  // it had no replica to be sent to
    const Call& spec = call.site->spec;
    call.arrived = now;
    set_deadline(visit, std::min(call.asked + spec.retry.deadline, now + spec.timeout));
  }
  schedule(visit, Step::bypassed, now + wait);
}

// Whether its last attempt still waits for the station itself, and not for the calls after that.
bool Engine::State::is_bypassed_when_late(const Visit& visit) const {
  const Station& spec = visit.site->callee->spec;
  const Call& call = visit.site->spec;
  return spec.fails_open && spec.bypass_after == kNever && visit.caller != kNone &&
         !call.is_relayed && !call.is_fetched && !visit.has_missed && !visit.has_bypassed &&
         visit.next_call == 0 && visit.attempt >= call.retry.attempts &&
         now < visit.asked + call.retry.deadline;
}

// The calls that follow get a timeout of their own.
void Engine::State::bypass_when_late(std::uint32_t visit) {
  disconnect(visits[visit]);
  visits[visit].deadline = kNever;
  visits[visit].return_delay = 0;
  bypass(visit, 0);
}

void Engine::State::end_bypass(std::uint32_t visit) {
  visits[visit].has_bypassed = true;
  if (visits[visit].has_replica && !visits[visit].is_abandoned)
    judge_replica(visit, CallResult::refused);
  visits[visit].next_call = 0;
  make_calls(visit);
}

}  // namespace chokepoint::sim::traffic
