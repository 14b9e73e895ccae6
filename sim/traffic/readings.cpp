// What the owner of the engine can read: totals, loads, and whether traffic is steady.
#include <algorithm>

#include "sim/traffic/engine.h"
#include "sim/traffic/own_queues.h"
#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

const FlowTotals& Engine::flow(FlowId flow) const { return state_->flows[flow].totals; }

const Row& Engine::row(FlowId flow) const { return state_->flows[flow].row; }

const StationTotals& Engine::station(StationId station) const {
  if (!state_->analytic) return state_->stations[station].totals;
  StationTotals& totals = state_->merged_totals[station] = state_->stations[station].totals;
  state_->analytic->add_to(totals, station, now());
  return totals;
}

StationLoad Engine::load(StationId station) const {
  const StationTotals& totals = state_->stations[station].totals;
  const double computed = state_->analytic ? state_->analytic->arrived(station, now()) : 0;
  return {.arrived = totals.arrived + computed,
          .retried = totals.retried,
          .in_vain = totals.refused + totals.wasted,
          .wasted = totals.wasted};
}

double Engine::held_by_work(StationId id) const {
  const StationState& station = state_->stations[id];
  const double work = station.mean_service * station.answers_at() / station.status.speed;
  return state_->graph->rate(id) * (work + station.status.delay);
}

double Engine::held_by_call(StationId station, std::uint32_t call) const {
  const CallSite& site = state_->stations[station].calls.at(call);
  double wait = site.callee->is_analytic ? state_->analytic->mean_response(site) : site.mean_wait;
  // Calls that hang have not ended yet. On average, they are half as old as the first of them.
  for (std::size_t place = 0; place < site.timeouts.size(); ++place) {
    const Event& deadline = site.timeouts[place];
    if (!state_->is_pending(deadline)) continue;
    wait = std::max(wait, (state_->now - state_->visits[deadline.visit].asked) / 2);
    break;
  }
  return state_->graph->rate_of_calls(site) * wait;
}

double Engine::rate_limited(StationId station) const {
  return state_->stations[station].rate_limited;
}

Pressure Engine::pressure(StationId id) const {
  const StationState& station = state_->stations[id];
  if (!state_->analytic) return {station.is_reached, true, true, true};
  Pressure pressure = station.pressure;
  pressure.is_reached = station.is_reached;
  pressure.has_queued = pressure.has_queued || station.totals.refused > 0;
  return pressure;
}

void Engine::read_pools(StationId id, std::vector<PoolLoad>& loads) const {
  loads.clear();
  for (std::size_t group = 0; group < state_->stations[id].groups; ++group)
    loads.push_back(State::OwnQueues(*state_, id).load_of(group));
}

CacheLevel Engine::cache(StationId station) const {
  return state_->stations[station].cache->level_at(now());
}

double Engine::queue_length(StationId station) const {
  double length = 0;
  for (const PoolState& pool : state_->stations[station].pools)
    length += state_->waiting(pool) + pool.parked;
  return length;
}

bool Engine::is_coarse() const { return state_->coarse.is_on; }

bool Engine::is_settled_at(double time) const {
  constexpr double kShortWait = .05;  // seconds
  if (!state_->is_exact) return steady().until > time;
  return std::ranges::all_of(state_->stations, [this](const StationState& station) {
    return std::ranges::all_of(station.pools, [this](const PoolState& pool) {
      return state_->wait_at(pool) < kShortWait;
    });
  });
}

Engine::Steady Engine::steady() const {
  const std::optional<Leap>& leap = state_->leap;
  return leap ? Steady{leap->from, leap->until} : Steady{now(), now()};
}

}  // namespace chokepoint::sim::traffic
