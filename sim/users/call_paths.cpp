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

std::vector<double> CallPaths::follow(std::vector<double> calls, traffic::FlowId flow,
                                      Counted counted) const {
  const bool follows_routes = counted == Counted::all || counted == Counted::required;
  for (const traffic::StationId id : order_) {
    if (calls[id] <= 0) continue;
    const Station& station = stations_[id];
    const double misses = counted == Counted::possible ? 1 : 1 - station.hits;
    for (std::size_t number = 0; number < station.calls.size(); ++number) {
      const traffic::Call& call = station.calls[number];
      if (!call.is_for(flow) || (call.optional && counted == Counted::required)) continue;
      const double first = number == 0 ? 1 : 0;
      const double route = number < station.routes.size() ? station.routes[number] : first;
      const double share = station.picks_one && follows_routes ? route : 1;
      calls[call.to] += calls[id] * misses * share * call.per_request;
    }
  }
  return calls;
}

std::vector<double> CallPaths::of_request(traffic::FlowId flow, Counted counted) const {
  std::vector<double> calls(stations_.size(), 0);
  calls[entries_[flow]] = 1;
  return follow(std::move(calls), flow, counted);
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
