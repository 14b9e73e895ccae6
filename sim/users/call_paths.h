#pragma once
// How often a request calls each station if no call fails, by the routes and hits that were set.

#include <vector>

#include "sim/traffic/model.h"

namespace chokepoint::sim {

class CallPaths {
 public:
  enum class Counted {
    all,
    required,  // without optional calls
    possible,  // as if each alternative got all requests, and no cache had hits
    fallback,  // the same, but with the hits
  };

  CallPaths() = default;
  explicit CallPaths(const traffic::Model& model);

  // Returns whether that is a change.
  bool set(traffic::StationId station, const std::vector<double>& routes, double hits);
  // `calls` has the direct calls of each station. The result adds those that follow from them.
  std::vector<double> follow(std::vector<double> calls, traffic::FlowId flow,
                             Counted counted = Counted::all) const;
  // The calls of each station for one request.
  std::vector<double> of_request(traffic::FlowId flow, Counted counted = Counted::all) const;
  // Its direct and indirect callers.
  std::vector<traffic::StationId> callers_of(traffic::StationId station) const;

 private:
  struct Station {
    std::vector<traffic::Call> calls;
    bool picks_one;
    std::vector<double> routes = {};
    double hits = 0;
  };

  std::vector<Station> stations_;
  std::vector<traffic::StationId> order_;    // callers first
  std::vector<traffic::StationId> entries_;  // by flow
};

}  // namespace chokepoint::sim
