#pragma once
// What the engine has counted in a stretch of time, and the leap that continues it (leaps.cpp).

#include <cstddef>
#include <vector>

#include "sim/traffic/engine.h"
#include "sim/traffic/queue_state.h"
#include "sim/traffic/station_state.h"

namespace chokepoint::sim::traffic {

struct StationWindow {
  StationTotals totals = {};
  CacheCounts cache = {};
  std::vector<PoolCounts> pools = {};
  std::vector<std::vector<PoolCounts>> ranks = {};  // by pool; empty without priorities
};

// What happened up to a time, or in a stretch of time.
struct Totals {
  double time = 0;
  std::vector<FlowTotals> flows = {};
  std::vector<StationWindow> stations = {};  // the simulated ones
  std::vector<double> inlets = {};           // calls into the analytic part
  std::vector<QueueCounts> queues = {};
  void add(const Totals& other, double times);
  double requests() const;
};

// A backlog of abandoned requests that grows or shrinks while time is skipped.
struct Drift {
  StationId station;
  std::size_t pool;
  double per_second;
  std::size_t rank = 0;
};

// Time that is skipped, because it goes on like the windows before. In outside time.
struct Leap {
  double from;
  double until;
  Totals before;
  Totals like;
  std::vector<double> rates = {};  // requests per second, by flow
  std::vector<Drift> drifts = {};
  bool has_measured_inflow = false;  // the call graph does not know the messages of some queue
  bool ends_with_backlog = false;    // a queue then runs empty or full
  bool is_stationary = true;         // no cache or backlog changes meanwhile
  double next_packets = 0;           // that the window after its end needs
};

}  // namespace chokepoint::sim::traffic
