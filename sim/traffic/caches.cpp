// Requests at a cache. `Status::hits` of them ask for one of its entries, which may be missing. The
// others always need its calls.
//
// A cache has `warm_up` x usual rate x `hits` equally popular entries. While its calls fail, they
// expire evenly over the `ttl`. Without copies, the keys of a lost replica miss at the others, and
// once more when it returns.
#include <algorithm>
#include <cmath>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

// After its own work: answers from the cache, or makes the calls.
void Engine::State::go_on(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  // The replica has answered. What a miss meets afterwards does not count against it.
  if (station.spec.fails_open && visits[visit].has_replica && !visits[visit].is_abandoned)
    judge_replica(visit, CallResult::answered);
  if (station.status.hits <= 0) return make_calls(visit);
  if (station.cache) station.cache->advance(now + skipped);
  const double absent = station.cache ? 1 - station.cache->fresh() : 0;
  const double lookups = flows[visits[visit].flow].is_test ? 0 : visits[visit].count;
  if (absent <= 0 && calls_of(visits[visit]).empty()) {
    station.cache_counts.lookups += lookups;
    return finish(visit, true);
  }
  const Fact before = recall(visit, Fact::uncacheable, Fact::missing);
  if (before == Fact::uncacheable) return miss(visit, before);
  if (before == Fact::missing && absent > 0) {
    station.cache_counts.lookups += lookups / (station.status.hits * absent);
    return miss(visit, before);
  }
  station.cache_counts.lookups += lookups;

  const std::uint32_t uncacheable =
      absent > 0 ? take_coarsely(visit, 1 - station.status.hits, *station.draws)
                 : take(visit, 1 - station.status.hits, *station.draws);
  if (uncacheable != kNone) miss(uncacheable, Fact::uncacheable);
  if (uncacheable == visit) return;
  const std::uint32_t missing = take_coarsely(visit, absent, *station.draws);
  if (missing != kNone) miss(missing, Fact::missing);
  if (missing != visit) finish(visit, true);
}

void Engine::State::miss(std::uint32_t visit, Fact kind) {
  const StationState& station = station_of(visits[visit]);
  remember(visit, kind);
  if (!station.cache) return make_calls(visit);
  const bool is_entry = kind == Fact::missing && station.cache->spec().entries > 0;
  visits[visit].has_missed = true;
  visits[visit].missing = kind == Fact::missing
                              ? static_cast<float>(std::max(1.0, station.cache->missing_entries()))
                              : 0;
  if (is_entry && station.cache->spec().coalesces) return coalesce(visit);
  make_calls(visit);
}

// The first request for an entry makes the call. The others follow a call that is under way.
void Engine::State::coalesce(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  const double missing = visits[visit].missing;
  const double count = visits[visit].count;
  const double firsts = (missing - station.fetching) * (1 - std::pow(1 - 1 / missing, count));
  std::uint32_t leader = take(visit, firsts / count, *station.draws);
  if (leader == kNone && station.fetches.empty()) leader = count > 1 ? divide(visit, 1) : visit;
  if (leader != kNone) {
    visits[leader].fetch = station.next_fetch++;
    station.fetches[visits[leader].fetch].open = visits[leader].count;
    station.fetching += visits[leader].count;
  }
  if (leader != visit) {
    double entry = station.draws->uniform() * station.fetching;
    auto fetch = station.fetches.begin();
    while ((entry -= fetch->second.open) > 0 && std::next(fetch) != station.fetches.end()) ++fetch;
    visits[visit].fetch = fetch->first;
    fetch->second.followers.push_back(waiter_for(visit));
    schedule(visit, Step::following, kNever);
  }
  if (leader != kNone) make_calls(leader);
}

// The calls of a miss have ended. Returns whether the visit has an answer, perhaps a stale one.
bool Engine::State::end_miss(std::uint32_t visit, bool is_ok) {
  StationState& station = station_of(visits[visit]);
  CacheState& cache = *station.cache;
  const double count = visits[visit].count;
  const double missing = visits[visit].missing;
  visits[visit].has_missed = false;
  cache.advance(now + skipped);
  cache.on_calls_ended(count, is_ok);
  station.cache_counts.calls += count;
  if (is_ok) {
    station.cache_counts.answered += count;
    if (missing > 0 && !flows[visits[visit].flow].is_test) cache.fill(count, missing);
  } else if (missing > 0) {
    const std::uint32_t stale = take(visit, cache.stale_share(), *station.draws);
    is_ok = stale == visit;
    if (stale != kNone && stale != visit) {
      end_fetch(visits[stale], true);
      finish(stale, true);
    }
  }
  end_fetch(visits[visit], is_ok);
  return is_ok;
}

void Engine::State::end_fetch(Visit& visit, bool is_ok) {
  if (visit.fetch == kNone) return;
  station_of(visit).ended_fetches.push_back(
      {std::exchange(visit.fetch, kNone), visit.count, is_ok});
  request_wake(visit.site->spec.to);
}

// Followers get the outcome of the call that they share.
void Engine::State::release_followers(StationState& station) {
  for (const EndedFetch& ended : std::exchange(station.ended_fetches, {})) {
    Fetch& fetch = station.fetches.at(ended.id);
    const double share = ended.count / fetch.open;
    const std::vector<Waiter> followers = fetch.followers;  // dividing one adds another
    for (const Waiter& waiter : followers) {
      if (!is_waiting(waiter, Step::following)) continue;
      const std::uint32_t part = take(waiter.visit, share, *station.draws);
      if (part == kNone) continue;
      visits[part].fetch = kNone;
      visits[part].has_missed = false;
      visits[part].result = ended.is_ok ? CallResult::answered : CallResult::error;
      schedule(part, Step::released, now);
    }
    station.fetching -= ended.count;
    fetch.open -= ended.count;
    if (fetch.open <= 0) station.fetches.erase(ended.id);
  }
}

}  // namespace chokepoint::sim::traffic
