// Stations that fail open. A caller whose replica refuses, or stays silent for too long, makes the
// calls of the station itself. Without `bypass_after`, too long is the timeout of each attempt.
//
// Limitation: callers do not bypass a station because the path to it is slow or cut, since they
// have no paths of their own to what it calls.
#include <algorithm>
#include <cstdint>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

// No replica accepts these requests. Returns whether they are all of `visit`.
bool Engine::State::turn_away(std::uint32_t taken, std::uint32_t visit) {
  if (taken == kNone) return false;
  const Station& spec = station_of(visits[taken]).spec;
  if (spec.is_in_caller) count(visits[taken], &Counts::refused);
  if (spec.is_in_caller && spec.shed_above < kNever) {  // a pool waits in vain for a connection
    visits[taken].result = CallResult::refused;
    schedule(taken, Step::answer, std::min(now + spec.shed_above, gives_up_at(visits[taken])));
    return taken == visit;
  }
  if (!spec.fails_open) return refuse(taken, visit, CallResult::refused);
  bypass(taken, 0);
  return taken == visit;
}

void Engine::State::bypass(std::uint32_t visit, double wait) {
  Visit& call = visits[visit];
  if (call.deadline == kNever && !call.is_abandoned) {  // it had no replica to be sent to
    const Call& spec = call.site->spec;
    call.arrived = now;
    set_deadline(visit, std::min(deadline_of_caller(call), now + spec.timeout));
  }
  schedule(visit, Step::bypassed, now + wait);
}

// Whether it has reached its station, and has neither an answer on its way nor begun the calls.
bool Engine::State::waits_for_station(const Visit& visit) {
  return visit.arrived >= visit.sent && visit.next != Step::answer && !visit.has_missed &&
         visit.next_call == 0;
}

// The last attempt has timed out, or a breaker has blocked it because the station is silent. The
// calls that follow get a timeout of their own, and are no attempts that the deadline of the
// retries would limit. Returns whether the caller goes on so.
bool Engine::State::bypass_instead(std::uint32_t visit, bool was_blocked) {
  Visit& failed = visits[visit];
  const StationState& station = station_of(failed);
  const Call& call = failed.site->spec;
  if (!station.spec.fails_open || station.spec.bypass_after < kNever || !failed.can_bypass ||
      failed.caller == kNone || call.is_relayed || call.is_fetched ||
      now >= deadline_of_caller(failed) || (was_blocked && station.status.silence <= 0))
    return false;
  failed.return_delay = 0;
  failed.is_blocked = true;  // the breaker has its result already
  bypass(visit, 0);
  return true;
}

void Engine::State::end_bypass(std::uint32_t visit) {
  visits[visit].can_bypass = false;
  if (visits[visit].has_replica && !visits[visit].is_abandoned)
    judge_replica(visit, CallResult::refused);
  visits[visit].next_call = 0;
  make_calls(visit);
}

}  // namespace chokepoint::sim::traffic
