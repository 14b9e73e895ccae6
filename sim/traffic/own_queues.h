#pragma once
// Each replica has its own queue, so a request can wait at one replica while another is idle. A
// pool of alike replicas hides that. It is therefore split into one pool for each replica, unless
// a bound shows that sharing changes nothing: no replica is ever full, or none is ever idle.
// Splitting costs events, because it divides every packet. An exact run always splits.
//
// A *group* is a pool of the status. While it is split, its own index stands for its first replica,
// and the pools of the others follow after all groups. A new status joins them again.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

// A view of a station's state.
class Engine::State::OwnQueues {
 public:
  OwnQueues(State& state, StationId station)
      : state_(state), visits_(state.visits), id_(station), station_(state.stations[station]) {}

  // own_queues.cpp

  void split();
  void join();
  void rebook();  // the servers of each pool, for the requests in it
  // Divides the visit over the replicas of a group, in turn. The users of shards come at random.
  void deal(std::uint32_t visit, std::size_t group);
  // Of all replicas of a group: the mean wait, and the sums of the counts.
  PoolLoad load_of(std::size_t group) const;

  // own_queue_shortcuts.cpp

  // Splits or joins the pools, as their load demands, and notes whether chance may fill a replica.
  void review();
  // The lines of single replicas rise and fall by chance, so only their sums must be steady.
  bool is_steady(std::size_t group, const StationWindow& before, const StationWindow& after,
                 const PoolWindows& all) const;

 private:
  // Index of the pool of a group's replica.
  std::size_t pool_of(std::size_t group, std::size_t replica) const {
    return replica == 0 ? group : station_.pools[group].first_other + replica - 1;
  }
  std::size_t pools_in(std::size_t group) const { return 1 + station_.pools[group].others; }

  // own_queues.cpp
  std::vector<std::uint32_t> visits_here() const;
  void count_in_pool(const Visit& visit, double count);
  void move_all(const std::function<std::size_t(const Visit&)>& choose_pool);
  void add_other_pools(std::size_t group);
  void absorb(PoolState& group, PoolState& other);

  // own_queue_shortcuts.cpp
  bool can_split() const;
  bool has_short_line(std::size_t group) const;
  bool may_fill_a_replica(std::size_t group) const;
  void measure_overload(std::size_t group);
  bool is_saturated(std::size_t group) const;
  bool is_hopeless(std::size_t group) const;

  State& state_;
  VisitStore& visits_;
  StationId id_;
  StationState& station_;
};

}  // namespace chokepoint::sim::traffic
