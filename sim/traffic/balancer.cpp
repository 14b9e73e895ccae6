// Which pool of a station gets a request.
//
// Limitation: `least_conn` ignores the usual `latency` between places, unless a fault slows or cuts
// the network for some of the replicas.
#include <algorithm>
#include <cmath>
#include <span>

#include "sim/traffic/own_queues.h"
#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

// Alike replicas, with their open calls spread evenly.
struct Backend {
  double replicas;
  double open;
  double gets = 0;  // expected number of the new requests

  double level() const { return std::floor((open + gets) / replicas + kRounding); }
  // Requests that it takes until each replica has so many.
  double room_below(double level) const { return std::max(0.0, replicas * level - open - gets); }
};

// Gives each request to a replica with the fewest open calls.
void level_out(std::vector<Backend>& backends, double count) {
  double replicas = 0;
  for (const Backend& backend : backends) replicas += backend.replicas;
  while (count > kRounding) {
    double level = kNever;
    for (const Backend& backend : backends) {
      if (backend.replicas > 0) level = std::min(level, backend.level());
    }
    level += std::max(1.0, std::floor(count / replicas));
    double room = 0;
    for (const Backend& backend : backends) room += backend.room_below(level);
    const double used = std::min(1.0, count / room);
    for (Backend& backend : backends) backend.gets += used * backend.room_below(level);
    count -= room;
  }
}

// Replicas that fail at once never have an open call, so only idle replicas compete with them.
void share_with_failing(std::vector<Backend>& backends, double count, double failing) {
  double tied = failing;
  for (const Backend& backend : backends) tied += backend.room_below(1);
  const double chosen = 1 - std::pow(std::max(0.0, 1 - 1 / tied), count);
  for (Backend& backend : backends) backend.gets = chosen * backend.room_below(1);
}

}  // namespace

void Engine::State::enter_group(std::uint32_t visit, std::size_t group) {
  if (station_of(visits[visit]).pools[group].others == 0) return enter(visit, group);
  OwnQueues(*this, visits[visit].site->spec.to).deal(visit, group);
}

// Smooth weighted round robin: each pool earns credit by its replicas and pays for its requests.
void Engine::State::round_robin(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  if (station.groups == 1) return enter_group(visit, 0);
  const std::span pools(station.pools.data(), station.groups);
  const auto weight = [](const PoolState& pool) {
    return pool.replicas + static_cast<double>(pool.others);
  };
  double replicas = 0;
  double shared = 1;  // share of the requests that any pool can serve
  for (const PoolState& pool : pools) {
    replicas += weight(pool);
    shared -= pool.reserved;
  }
  if (replicas <= 0) return enter(visit, 0);
  const double count = visits[visit].count;
  for (PoolState& pool : pools)
    pool.credit += count * shared * weight(pool) / replicas + count * pool.reserved;
  const auto credit = [](const PoolState& pool) {
    return pool.replicas > 0 ? pool.credit : -kNever;
  };
  for (std::uint32_t part = kNone; part != visit;) {
    const auto next = std::ranges::max_element(pools, {}, credit);
    const double due = std::max({1.0, coarse.packet, std::ceil(next->credit)});
    part = due >= visits[visit].count ? visit : divide(visit, due);
    next->credit -= visits[part].count;
    enter_group(part, static_cast<std::size_t>(next - pools.begin()));
  }
}

void Engine::State::least_connections(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  const Status& status = station.status;
  std::vector<Backend> backends;
  backends.reserve(station.pools.size() + 1);
  double answering = 0;
  for (const PoolState& pool : station.pools) {
    backends.push_back({.replicas = pool.replicas, .open = pool.open});
    answering += pool.replicas;
  }
  if (answering <= 0) return enter(visit, 0);
  for (std::size_t index = 0; index < station.pools.size(); ++index) {
    if (station.pools[index].reserved <= 0) continue;
    const std::uint32_t part = take(visit, station.pools[index].reserved, *station.draws);
    if (part != kNone) enter(part, index);
    if (part == visit) return;
  }
  const double all = answering / (1 - status.errors - status.silence);
  backends.push_back({.replicas = all * status.silence, .open = station.open_to_silent});
  double left = visits[visit].count;
  status.errors > 0 ? share_with_failing(backends, left, all * status.errors)
                    : level_out(backends, left);

  constexpr double kNothingLeft = 1e-6;
  for (std::size_t index = 0; index < backends.size(); ++index) {
    const double gets = backends[index].gets;
    if (gets <= 0) continue;
    const std::uint32_t part =
        take(visit, left - gets < kNothingLeft ? 1 : gets / left, *station.draws);
    left -= gets;
    if (part == kNone) continue;
    const bool is_silent = index == station.pools.size();
    if (!visits[part].is_abandoned) {
      visits[part].connection = is_silent ? Connection::silent : Connection::pool;
      (is_silent ? station.open_to_silent : station.pools[index].open) += visits[part].count;
    }
    if (is_silent) {
      ignore(part, visit);
    } else {
      enter(part, index);
    }
    if (part == visit) return;
  }
  status.faulty > 0 ? refuse(visit, visit) : turn_away(visit, visit);
}

// The caller no longer waits for this attempt.
void Engine::State::disconnect(Visit& visit) {
  if (visit.occupies_process) {
    visit.occupies_process = false;
    visit.site->open_by_process[visit.process] -= visit.count;
  }
  if (visit.connection == Connection::none) return;
  const bool is_silent = std::exchange(visit.connection, Connection::none) == Connection::silent;
  (is_silent ? station_of(visit).open_to_silent : pool_of(visit).open) -= visit.count;
}

}  // namespace chokepoint::sim::traffic
