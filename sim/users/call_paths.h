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
    fallback,  // where the routes avoid the station, as if they had switched to it
    possible,  // with any routes, and without hits
  };

  CallPaths() = default;
  explicit CallPaths(const traffic::Model& model);

  // Returns whether that is a change.
  bool set(traffic::StationId station, const std::vector<double>& routes, double hits);
  // `calls` has the direct calls of each station. The result adds those that follow from them.
  std::vector<double> follow(std::vector<double> calls, traffic::FlowId flow) const;
  // How often one visit of each station calls `target`.
  std::vector<double> calls_to(traffic::StationId target, traffic::FlowId flow,
                               Counted counted) const;
  traffic::StationId entry_of(traffic::FlowId flow) const { return entries_[flow]; }
  // The calls of each station for one request.
  std::vector<double> of_request(traffic::FlowId flow) const;
  // Its direct and indirect callers.
  std::vector<traffic::StationId> callers_of(traffic::StationId station) const;

 private:
  struct Station {
    std::vector<traffic::Call> calls;
    bool picks_one;
    std::vector<double> routes = {};
    double hits = 0;

    double route(std::size_t call) const;
  };

  std::vector<Station> stations_;
  std::vector<traffic::StationId> order_;    // callers first
  std::vector<traffic::StationId> entries_;  // by flow
};

}  // namespace chokepoint::sim
