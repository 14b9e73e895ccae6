#include "sim/users/call_paths.h"

#include <algorithm>
#include <utility>

#include "sim/traffic/engine.h"

namespace chokepoint::sim {

CallPaths::CallPaths(const traffic::Model& model) : order_(traffic::in_call_order(model)) {
  for (const traffic::Station& station : model.stations)
    stations_.push_back({.calls = station.calls, .picks_one = station.picks_one});
  for (const traffic::Flow& flow : model.flows) entries_.push_back(flow.entry);
}

bool CallPaths::set(traffic::StationId station, const std::vector<double>& routes, double hits) {
  Station& known = stations_[station];
  if (known.routes == routes && known.hits == hits) return false;
  known.routes = routes;
  known.hits = hits;
  return true;
}

double CallPaths::Station::route(std::size_t call) const {
  if (picks_one && call < routes.size()) return routes[call];
  return picks_one && call > 0 ? 0 : 1;
}

std::vector<double> CallPaths::follow(std::vector<double> calls, traffic::FlowId flow) const {
  for (const traffic::StationId id : order_) {
    const Station& station = stations_[id];
    for (std::size_t number = 0; calls[id] > 0 && number < station.calls.size(); ++number) {
      const traffic::Call& call = station.calls[number];
      if (call.is_for(flow))
        calls[call.to] += calls[id] * (1 - station.hits) * station.route(number) * call.per_request;
    }
  }
  return calls;
}

std::vector<double> CallPaths::calls_to(traffic::StationId target, traffic::FlowId flow,
                                        Counted counted) const {
  std::vector<double> calls(stations_.size(), 0);
  calls[target] = 1;
  for (auto id = std::find(order_.rbegin(), order_.rend(), target) + 1; id != order_.rend(); ++id) {
    const Station& station = stations_[*id];
    double routed = 0;
    double most = 0;
    for (std::size_t number = 0; number < station.calls.size(); ++number) {
      const traffic::Call& call = station.calls[number];
      if (calls[call.to] <= 0 || !call.is_for(flow)) continue;
      if (call.optional && counted == Counted::required) continue;
      routed += station.route(number) * call.per_request * calls[call.to];
      most = std::max(most, call.per_request * calls[call.to]);
    }
    if (counted == Counted::fallback && routed <= 0) routed = most;
    calls[*id] =
        counted == Counted::possible ? std::max(routed, most) : (1 - station.hits) * routed;
  }
  return calls;
}

std::vector<double> CallPaths::of_request(traffic::FlowId flow) const {
  std::vector<double> calls(stations_.size(), 0);
  calls[entries_[flow]] = 1;
  return follow(std::move(calls), flow);
}

std::vector<traffic::StationId> CallPaths::callers_of(traffic::StationId station) const {
  std::vector<bool> leads_there(stations_.size(), false);
  leads_there[station] = true;
  std::vector<traffic::StationId> callers;
  for (auto id = order_.rbegin(); id != order_.rend(); ++id) {
    if (std::ranges::none_of(stations_[*id].calls, [&](const traffic::Call& call) -> bool {
          return leads_there[call.to];
        }))
      continue;
    leads_there[*id] = true;
    callers.push_back(*id);
  }
  return callers;
}

}  // namespace chokepoint::sim
