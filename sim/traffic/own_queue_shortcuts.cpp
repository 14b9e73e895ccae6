// The bounds within which replicas may share a queue, and skipped time while they do not.
#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/traffic/own_queues.h"
#include "sim/traffic/queueing.h"

namespace chokepoint::sim::traffic {

namespace {

// Of the requests that wait, the share with the highest priority. The line of a lower priority
// keeps a replica busy, but says nothing about the waits of higher ones.
double share_of_top_rank(const PoolState& pool) {
  if (pool.ranks.empty()) return 1;
  const RankState& top = pool.ranks.back();
  return (top.backlog.length + top.queue.length) / std::max(1.0, pool.parked + pool.queued);
}

}  // namespace

// Whether chance may take all threads or servers of one replica.
bool Engine::State::OwnQueues::may_fill_a_replica(std::size_t group) const {
  const double deviations = station_.is_split ? 6 : 3;  // the gap keeps the pools from flapping
  const Station& spec = station_.spec;
  const PoolState& first = station_.pools[group];
  const double replicas = first.replicas * static_cast<double>(pools_in(group));
  const double share = station_.has_replica_shards() ? 1 : 1 / replicas;
  const auto may_fill = [&](double busy, double slots, double variation) {
    const double peaks = peakedness(share, spec.least_connections ? 0 : variation);
    // Work of a fixed length ends in the order of the turns, so the next replica is free first.
    // Turns do not spread each priority evenly, though.
    if (variation <= 0 && share < 1 && station_.rank_count == 0 && !has_short_line(group))
      return false;
    return busy + deviations * std::sqrt(peaks * busy) + peaks > slots;
  };
  double inside = 0;
  double present = 0;
  for (std::size_t replica = 0; replica < pools_in(group); ++replica) {
    inside += station_.pools[pool_of(group, replica)].inside / replicas;
    present += station_.pools[pool_of(group, replica)].present / replicas;
  }
  const double servers = first.servers / first.replicas;
  const double working = state_.graph->rate(id_) * station_.mean_service / first.speed * servers /
                         station_.status.servers;
  const double variation =
      station_.status.service_time ? 0 : moments_of(spec.service_time).variation();
  const bool has_computed_waits = state_.grain > 0 && station_.is_uncongested;
  return (!has_computed_waits && may_fill(std::max(working, present), servers, variation)) ||
         may_fill(std::max(working * station_.answers_at(), inside),
                  spec.concurrency_limit * servers / spec.servers,
                  spec.calls.empty() ? variation : std::max(1.0, variation));
}

void Engine::State::OwnQueues::measure_overload(std::size_t group) {
  constexpr double kEnoughRequests = 200;
  PoolCounts all;
  for (std::size_t replica = 0; replica < pools_in(group); ++replica)
    all.add(station_.pools[pool_of(group, replica)].counts, 1);
  auto& reviewed = station_.pools[group].reviewed;
  const auto [fewer, more] =
      std::minmax({all.offered - reviewed.offered, all.started - reviewed.started});
  if (more >= kEnoughRequests) reviewed = {all.offered, all.started, more / std::max(1.0, fewer)};
}

// Whether an overload, or the backlog that it has left, keeps all replicas busy. At r times its
// capacity, a replica with w waiting requests has under r^-w / (r - 1) idle threads on average.
bool Engine::State::OwnQueues::is_saturated(std::size_t group) const {
  const double tolerance = station_.is_split ? .02 : .04;  // of the requests that are too many
  const PoolState& first = station_.pools[group];
  const double overload = first.reviewed.imbalance;
  if (overload <= 1) return false;
  double waiting = kNever;
  for (std::size_t replica = 0; replica < pools_in(group); ++replica) {
    const PoolState& pool = station_.pools[pool_of(group, replica)];
    waiting = std::min(
        waiting, share_of_top_rank(pool) * (state_.waiting(pool) + pool.parked) / pool.replicas);
  }
  const double servers = first.servers / first.replicas;
  const double threads = station_.spec.concurrency_limit * servers / station_.spec.servers;
  const bool are_threads_full = first.inside / first.replicas >= threads / 2;
  const double idle =
      std::pow(overload, -waiting) / (overload - 1) / (are_threads_full ? threads : servers);
  return idle <= tolerance * (1 - 1 / overload);
}

// Whether every request times out while it waits, at whichever replica.
bool Engine::State::OwnQueues::is_hopeless(std::size_t group) const {
  const double longest = station_.patience * (station_.is_split ? 1.5 : 1);
  for (std::size_t replica = 0; replica < pools_in(group); ++replica) {
    const PoolState& pool = station_.pools[pool_of(group, replica)];
    const double share = share_of_top_rank(pool);
    if (share <= 0 || share * state_.wait_at(pool) <= longest) return false;
  }
  return station_.spec.shed_above > longest;
}

// Whether a replica refuses requests after a short wait.
bool Engine::State::OwnQueues::has_short_line(std::size_t group) const {
  constexpr double kShortLine = 32;  // requests
  const PoolState& first = station_.pools[group];
  const double backlog = first.has_threads() ? first.concurrency_limit - first.threads
                         : first.concurrency_limit < kNever ? 0
                                                            : kNever;
  return std::min({backlog, first.queue_limit, station_.spec.shed_above * first.rate}) <
         kShortLine * first.replicas;
}

bool Engine::State::OwnQueues::can_split() const {
  const auto has_anonymous = [](const PoolState& pool) {
    return pool.backlog.anonymous > 0 || std::ranges::any_of(pool.ranks, [](const RankState& rank) {
             return rank.backlog.anonymous > 0;
           });
  };
  constexpr double kMostPools = 5'000;  // each wake-up looks at all
  return station_.is_balanced && !station_.status.has_one_queue &&
         station_.replicas_in_rotation() <= kMostPools &&
         std::ranges::none_of(station_.pools, has_anonymous);
}

void Engine::State::OwnQueues::review() {
  constexpr int kMostJoins = 2;  // after one upset, since each restarts the windows
  // An overload passes through the load at which queues matter. Dividing packets for that moment
  // would cost more precision than it gains.
  constexpr double kOnset = 1;  // seconds
  const bool is_onset = state_.grain > 0 && !station_.is_split && state_.analytic &&
                        state_.now < state_.upset.time + kOnset;
  bool matters = false;
  bool are_all_hopeless = true;
  for (std::size_t group = 0; group < station_.groups; ++group) {
    const PoolState& first = station_.pools[group];
    const bool is_limited = first.rate < kNever || first.concurrency_limit < kNever;
    if (first.replicas <= 0 || first.servers <= 0 || !is_limited) continue;
    const bool are_several = first.others > 0 || (first.replicas >= 2 && can_split());
    if (!are_several && (state_.largest_grain <= 0 || !has_short_line(group))) continue;
    measure_overload(group);
    if (is_onset) continue;
    const bool is_lost = state_.analytic && is_hopeless(group);
    const bool is_contended =
        !state_.analytic || (!is_lost && may_fill_a_replica(group) && !is_saturated(group));
    if (is_contended) station_.contended_at = state_.now;
    if (!are_several) continue;
    are_all_hopeless &= is_lost;
    matters |= is_contended;
  }
  if (matters == station_.is_split) return;
  if (matters) return split();
  if (std::exchange(station_.joins_since, state_.upset.outside_time) < state_.upset.outside_time)
    station_.joins = 0;
  if (are_all_hopeless || station_.joins++ < kMostJoins) join();
}

bool Engine::State::OwnQueues::is_steady(std::size_t group, const StationWindow& before,
                                         const StationWindow& after, const PoolWindows& all) const {
  const PoolState& first = station_.pools[group];
  const auto replicas = static_cast<double>(pools_in(group));
  PoolState sum{.delay = first.delay,
                .rate = replicas * first.rate,
                .threads = replicas * first.threads,
                .mean_hold = first.mean_hold};
  PoolCounts earlier;
  PoolCounts later;
  for (std::size_t replica = 0; replica < pools_in(group); ++replica) {
    const std::size_t index = pool_of(group, replica);
    sum.parked += station_.pools[index].parked;
    sum.counts.add(station_.pools[index].counts, 1);
    earlier.add(before.pools[index], 1);
    later.add(after.pools[index], 1);
  }
  return state_.is_steady(station_, sum, {earlier, later, all.seconds, all.longer, all.requests});
}

}  // namespace chokepoint::sim::traffic
