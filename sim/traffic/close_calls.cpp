// Where a few milliseconds or the order of single requests decide the outcome, packets become
// smaller. A run can afford that only for a limited number of events.
#include <algorithm>
#include <cstdint>
#include <utility>

#include "sim/traffic/own_queues.h"
#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

constexpr double kCloseGrains = 2;  // before the deadline
constexpr double kFinerBy = 4;      // where many answers come that close to it
constexpr double kStaysFine = 10;   // seconds after the last reason

}  // namespace

// An attempt has been answered in time.
void Engine::State::note_margin(const Visit& answered) {
  if (answered.deadline - now < kCloseGrains * fine.usual_grain)
    fine.barely_in_time += answered.count;
}

// Callers eject a replica for a few failures in a row, which packets would hide or invent.
bool Engine::State::may_eject_soon(const StationState& station) const {
  if (!station.replicas || station.replicas->most_ejected() == 0) return false;
  return now < std::max(upset.time, station.last_failure) + kStaysFine ||
         !station.are_replicas_calm();
}

// Packets are admitted as a fluid, which hides the waits and refusals that come by chance.
bool Engine::State::needs_single_requests(StationId id) {
  constexpr double kBusyBucket = .9;  // the formula needs a load below 1
  constexpr double kFarAboveLimit = 3;
  StationState& station = stations[id];
  const double load = graph->rate(id) / station.rate_limit;
  if (load > 0 && load < kFarAboveLimit && !station.spec.counts_refused &&
      QueueWait::of(std::min(load, kBusyBucket), 1, {.mean = 1}).moments().tail > station.bursts())
    station.contended_at = now;
  return now < station.contended_at + kStaysFine;
}

// Packets and single requests book the servers in different ways.
void Engine::State::rebook_servers() {
  look_again();
  for (const StationId id : graph->reached()) {
    for (PoolState& pool : stations[id].pools) {
      pool.mean_inside = pool.inside;
      pool.overdraft = 0;
    }
    OwnQueues(*this, id).rebook();
  }
}

// Instead of the `usual` grain, seconds. 0: each request travels alone.
double Engine::State::finer_grain(double usual) {
  constexpr double kManyAnswers = .05;                   // share of the requests
  constexpr std::uint64_t kMostFineEvents = 3'000'000;   // of a whole run
  constexpr std::uint64_t kFineEventsOfTrial = 300'000;  // where only the verdict is needed
  constexpr std::uint64_t kFineEventsOfUpset = 1'000'000;
  const std::uint64_t events_before = std::exchange(fine.events_seen, events_made);
  if (grain < fine.usual_grain) fine.events += events_made - events_before;
  if (coarse.is_on || fine.events > kMostFineEvents) return usual;
  fine.usual_grain = usual;
  if (std::ranges::any_of(simulated, [this](StationId id) { return needs_single_requests(id); }))
    return 0;
  if (!measures_waits && fine.events > kFineEventsOfTrial) return usual;
  double rate = 0;
  for (const FlowState& flow : flows) rate += flow.rate;
  if (const double seconds = now - fine.counted_from; seconds >= 1) {
    if (std::exchange(fine.barely_in_time, 0) > kManyAnswers * rate * seconds)
      fine.until = now + kStaysFine;
    fine.counted_from = now;
  }
  double finer = now < fine.until ? usual / kFinerBy : usual;
  if (events_made - upset.events_made > kFineEventsOfUpset) return finer;
  for (const StationId id : simulated) {
    if (!may_eject_soon(stations[id])) continue;
    // One request for each replica that is still in use.
    const auto in_use = static_cast<double>(stations[id].replicas->rotation().size());
    finer = std::min(finer, std::max(1.0, in_use) / graph->rate(id));
  }
  return finer;
}

}  // namespace chokepoint::sim::traffic
