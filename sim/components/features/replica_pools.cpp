#include "sim/components/features/replica_pools.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace chokepoint::sim {
namespace {

constexpr std::size_t kManyPools = 24;  // then those of earlier faults are merged again

// Factor, seconds, and whether it is a drained shard, whose workers serve only its remaining users.
using Slowness = std::tuple<double, double, bool>;

Slowness slowness_of(const Replica& replica) {
  return {replica.own_factor(), replica.own_delay(), replica.is_drained_shard()};
}

}  // namespace

// The fastest replicas of a pool keep it.
void ReplicaPools::assign() {
  const auto& replicas = component_.replicas();
  const bool are_alike = std::ranges::all_of(replicas, [&](const auto& replica) {
    return slowness_of(*replica) == slowness_of(*replicas.front());
  });
  const bool is_new_fault = std::exchange(were_alike_, are_alike);
  if (are_alike) return;
  std::map<std::size_t, Slowness> fastest;  // by pool
  for (const auto& replica : replicas) {
    if (is_new_fault && pools_.size() >= kManyPools) replica->reset_pool();
    Slowness& least = fastest.try_emplace(replica->pool(), slowness_of(*replica)).first->second;
    least = std::min(least, slowness_of(*replica));
  }
  std::map<Slowness, std::size_t> moved;
  std::size_t unused = 0;
  for (const auto& replica : replicas) {
    const Slowness slowness = slowness_of(*replica);
    if (slowness == fastest.at(replica->pool())) continue;
    while (fastest.contains(unused)) ++unused;
    const auto [entry, is_new] = moved.try_emplace(slowness, unused);
    if (is_new) ++unused;
    replica->set_pool(entry->second);
  }
}

const std::vector<traffic::Pool>& ReplicaPools::update() {
  assign();
  for (traffic::Pool& pool : pools_) pool = {.crashes = pool.crashes, .resets = pool.resets};
  for (const auto& replica : component_.replicas()) {
    pools_.resize(std::max(pools_.size(), replica->pool() + 1));
    traffic::Pool& pool = pools_[replica->pool()];
    if (replica->take_crash()) {
      ++pool.crashes;
      if (replica->refuses()) ++pool.resets;
    }
    if (!replica->is_serving()) continue;
    ++pool.running;
    const bool only_fails = replica->errors() >= 1 && !component_.spec().has_queue();
    if (!replica->is_left_out() && !only_fails) ++pool.in_rotation;
    pool.speed = 1 / replica->own_factor();
    pool.delay = replica->own_delay();
  }
  const double workers = workers_of(component_.spec());
  for (traffic::Pool& pool : pools_)
    pool.servers = workers * (pool.in_rotation > 0 ? pool.in_rotation : pool.running);
  return pools_;
}

}  // namespace chokepoint::sim
