// Splits the pools of a station and joins them again, with the requests that are inside.
#include "sim/traffic/own_queues.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "sim/traffic/priorities.h"

namespace chokepoint::sim::traffic {

// The visits that count in one of the station's pools, in order of arrival.
std::vector<std::uint32_t> Engine::State::OwnQueues::visits_here() const {
  std::vector<std::uint32_t> here;
  for (std::uint32_t visit = 0; visit < visits_.size(); ++visit) {
    const Visit& one = visits_[visit];
    if ((one.is_inside || one.connection == Connection::pool) && one.site->spec.to == id_)
      here.push_back(visit);
  }
  std::ranges::stable_sort(here, {},
                           [this](std::uint32_t visit) { return visits_[visit].arrived; });
  return here;
}

void Engine::State::OwnQueues::count_in_pool(const Visit& visit, double count) {
  PoolState& pool = station_.pools[visit.pool];
  if (visit.connection == Connection::pool) pool.open += count;
  if (!visit.is_inside) return;
  pool.inside += count;
  if (visit.next == Step::served) pool.present += count;
  if (visit.holds_thread) state_.change_threads(pool, count);
  if (!visit.is_in_line()) return;
  if (pool.ranks.empty()) {
    pool.parked += count;
  } else {
    RankedPool(state_, visit).count_waiting(visit, count);
  }
}

void Engine::State::OwnQueues::move_all(
    const std::function<std::size_t(const Visit&)>& choose_pool) {
  for (PoolState& pool : station_.pools) {
    pool.backlog.waiters = {};
    for (RankState& rank : pool.ranks) rank.backlog.waiters = rank.queue.waiters = {};
  }
  std::vector<std::vector<std::uint32_t>> by_pool(station_.pools.size());
  for (const std::uint32_t visit : visits_here()) {
    Visit& moved = visits_[visit];
    count_in_pool(moved, -moved.count);
    moved.pool = static_cast<std::uint16_t>(choose_pool(moved));
    count_in_pool(moved, moved.count);
    if (!moved.is_inside) continue;
    if (moved.is_in_line()) state_.add_to_backlog(visit);
    by_pool[moved.pool].push_back(visit);
  }
  for (std::size_t index = 0; index < by_pool.size(); ++index)
    state_.resume_work(id_, index, by_pool[index], station_.pools[index].speed);
}

void Engine::State::OwnQueues::rebook() {
  const auto is_used = [](const PoolState& pool) { return pool.present > 0 && pool.rate < kNever; };
  if (std::ranges::any_of(station_.pools, is_used))
    return move_all([](const Visit& visit) { return visit.pool; });
  for (PoolState& pool : station_.pools) pool.lanes.clear();
}

void Engine::State::OwnQueues::add_other_pools(std::size_t group) {
  std::vector<PoolState>& pools = station_.pools;
  PoolState& first = pools[group];
  const double replicas = std::exchange(first.replicas, 1);
  first.others = static_cast<std::size_t>(replicas) - 1;
  first.first_other = pools.size();
  first.servers /= replicas;
  first.mean_inside /= replicas;
  first.overdraft = 0;
  for (Recent* recent : {&first.came, &first.went, &first.came_to_queue}) recent->value /= replicas;
  state_.set_limits(station_, first);
  PoolState other{.servers = first.servers,
                  .speed = first.speed,
                  .delay = first.delay,
                  .mean_hold = first.mean_hold,
                  .last_release = first.last_release,
                  .mean_inside = first.mean_inside,
                  .inside_since = first.inside_since,
                  .admits = first.admits,
                  .came = first.came,
                  .went = first.went,
                  .came_to_queue = first.came_to_queue};
  state_.set_limits(station_, other);
  pools.resize(pools.size() + first.others, other);
}

// Each replica gets an even part of the waiting requests, and of those at work.
void Engine::State::OwnQueues::split() {
  state_.look_again();
  const auto replicas_of = [this](const Visit& visit) {
    return station_.pools[visit.pool].replicas;
  };
  for (const std::uint32_t visit : visits_here()) {
    if (replicas_of(visits_[visit]) < 2) continue;
    const double part = std::ceil(visits_[visit].count / replicas_of(visits_[visit]));
    while (visits_[visit].count > part) state_.divide(visit, part);
  }
  station_.is_split = true;
  for (std::size_t group = 0; group < station_.groups; ++group) {
    if (station_.pools[group].replicas >= 2) add_other_pools(group);
  }
  std::map<std::pair<std::size_t, int>, std::size_t> turns;
  move_all([&](const Visit& visit) {
    const int stage = !visit.is_inside ? 0 : visit.next == Step::parked ? 1 : 2;
    return pool_of(visit.pool, turns[{visit.pool, stage}]++ % pools_in(visit.pool));
  });
}

// Adds the other pool's counts and anonymous requests to the group. `move_all` moves its visits.
void Engine::State::OwnQueues::absorb(PoolState& group, PoolState& other) {
  const auto take_anonymous = [&](WaitingLine& to, const WaitingLine& from) {
    state_.resize_backlog(group, to, from.anonymous);
  };
  take_anonymous(group.backlog, other.backlog);
  group.replicas += other.replicas;
  group.mean_inside += other.mean_inside;
  group.last_release = std::max(group.last_release, other.last_release);
  group.counts.add(other.counts, 1);
  for (const auto what : {&PoolState::came, &PoolState::went, &PoolState::came_to_queue})
    (group.*what).value += (other.*what).value;
  for (std::size_t rank = 0; rank < group.ranks.size(); ++rank) {
    take_anonymous(group.ranks[rank].backlog, other.ranks[rank].backlog);
    group.ranks[rank].counts.add(other.ranks[rank].counts, 1);
  }
}

void Engine::State::OwnQueues::join() {
  if (!std::exchange(station_.is_split, false)) return;
  state_.look_again();
  std::vector<PoolState>& pools = station_.pools;
  std::vector<std::size_t> group_of(pools.size());
  for (std::size_t group = 0; group < station_.groups; ++group) {
    const double servers = pools[group].servers * static_cast<double>(pools_in(group));
    group_of[group] = group;
    for (std::size_t replica = 1; replica < pools_in(group); ++replica) {
      group_of[pool_of(group, replica)] = group;
      absorb(pools[group], pools[pool_of(group, replica)]);
    }
    pools[group].others = 0;
    pools[group].servers = servers;
    state_.set_limits(station_, pools[group]);
  }
  move_all([&](const Visit& visit) { return group_of[visit.pool]; });
  pools.resize(station_.groups);
}

void Engine::State::OwnQueues::deal(std::uint32_t visit, std::size_t group) {
  const std::size_t replicas = pools_in(group);
  std::size_t& turn = station_.pools[group].turn;
  if (station_.has_replica_shards()) turn = station_.draws->below(replicas);
  const double each = std::floor(visits_[visit].count / static_cast<double>(replicas));
  const auto more = static_cast<std::size_t>(visits_[visit].count) % replicas;
  const std::size_t first = std::exchange(turn, (turn + more) % replicas);
  std::uint32_t part = kNone;
  for (std::size_t number = 0; part != visit; ++number) {
    const double count = std::max(1.0, each + (number < more ? 1 : 0));
    part = count >= visits_[visit].count ? visit : state_.divide(visit, count);
    state_.enter(part, pool_of(group, (first + number) % replicas));
  }
}

PoolLoad Engine::State::OwnQueues::load_of(std::size_t group) const {
  const auto replicas = static_cast<double>(pools_in(group));
  const auto add = [replicas](PoolLoad& sum, const PoolLoad& one) {
    sum.wait += one.wait / replicas;
    sum.offered += one.offered;
    sum.refused += one.refused;
    sum.priority = one.priority;
  };
  PoolLoad all;
  all.ranks.resize(station_.rank_count);
  for (std::size_t replica = 0; replica < pools_in(group); ++replica) {
    const PoolState& pool = station_.pools[pool_of(group, replica)];
    add(all, {.wait = std::min(state_.wait_at(pool), station_.spec.shed_above),
              .offered = pool.counts.offered,
              .refused = pool.counts.refused});
    if (all.ranks.empty()) continue;
    const std::vector<PoolLoad> ranks = RankedPool(state_, id_, pool_of(group, replica)).loads();
    for (std::size_t rank = 0; rank < ranks.size(); ++rank) add(all.ranks[rank], ranks[rank]);
  }
  return all;
}

}  // namespace chokepoint::sim::traffic
