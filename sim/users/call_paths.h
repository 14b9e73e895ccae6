#pragma once
// How often a request calls each station if no call fails, by the routes and hits that were set.

#include <vector>

#include "sim/traffic/model.h"

namespace chokepoint::sim {

class CallPaths {
 public:
  // Keeps a reference to the model.
  explicit CallPaths(const traffic::Model& model);

  void set(traffic::StationId station, const std::vector<double>& routes, double hits);
  // The calls of each station for one request.
  std::vector<double> of_request(traffic::FlowId flow) const;
  // Messages per second for a feed of the queue, at these rates of the flows. `as_fallback`: where
  // the routes avoid the queue, as if they had switched to it.
  double messages(const traffic::Queue& queue, const traffic::Feed& feed,
                  const std::vector<double>& rates, bool as_fallback) const;
  // Sets the rates of the deliveries from those of the other flows.
  void add_deliveries(std::vector<double>& rates) const;

 private:
  double route(traffic::StationId station, std::size_t call) const;
  double misses(traffic::StationId station, traffic::FlowId flow) const;
  double calls_to(traffic::StationId target, traffic::FlowId flow, bool as_fallback) const;

  const traffic::Model& model_;
  std::vector<traffic::StationId> order_;    // callers first
  std::vector<std::vector<double>> routes_;  // by station
  std::vector<double> hits_;
};

}  // namespace chokepoint::sim
