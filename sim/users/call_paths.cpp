#include "sim/users/call_paths.h"

#include <algorithm>

#include "sim/traffic/engine.h"

namespace chokepoint::sim {

CallPaths::CallPaths(const traffic::Model& model)
    : model_(model),
      order_(traffic::in_call_order(model)),
      routes_(model.stations.size()),
      hits_(model.stations.size()) {}

void CallPaths::set(traffic::StationId station, const std::vector<double>& routes, double hits) {
  routes_[station] = routes;
  hits_[station] = hits;
}

double CallPaths::route(traffic::StationId station, std::size_t call) const {
  if (!model_.stations[station].picks_one) return 1;
  return call < routes_[station].size() ? routes_[station][call] : call == 0 ? 1 : 0;
}

double CallPaths::misses(traffic::StationId station, traffic::FlowId flow) const {
  return model_.stations[station].caches(flow) ? 1 - hits_[station] : 1;
}

std::vector<double> CallPaths::of_request(traffic::FlowId flow) const {
  std::vector<double> calls(order_.size(), 0);
  calls[model_.flows[flow].entry] = 1;
  for (const traffic::StationId id : order_) {
    const std::vector<traffic::Call>& made = model_.stations[id].calls;
    for (std::size_t number = 0; calls[id] > 0 && number < made.size(); ++number) {
      const traffic::Call& call = made[number];
      if (call.is_for(flow))
        calls[call.to] += calls[id] * misses(id, flow) * route(id, number) * call.per_request;
    }
  }
  return calls;
}

double CallPaths::calls_to(traffic::StationId target, traffic::FlowId flow,
                           bool as_fallback) const {
  std::vector<double> calls(order_.size(), 0);
  calls[target] = 1;
  for (auto id = std::find(order_.rbegin(), order_.rend(), target) + 1; id != order_.rend(); ++id) {
    const std::vector<traffic::Call>& made = model_.stations[*id].calls;
    double routed = 0;
    double most = 0;
    for (std::size_t number = 0; number < made.size(); ++number) {
      const traffic::Call& call = made[number];
      if (calls[call.to] <= 0 || !call.is_for(flow)) continue;
      routed += route(*id, number) * call.per_request * calls[call.to];
      most = std::max(most, call.per_request * calls[call.to]);
    }
    calls[*id] = misses(*id, flow) * (as_fallback && routed <= 0 ? most : routed);
  }
  return calls[model_.flows[flow].entry];
}

double CallPaths::messages(const traffic::Queue& queue, const traffic::Feed& feed,
                           const std::vector<double>& rates, bool as_fallback) const {
  double sum = 0;
  for (const traffic::FlowId sender : feed.senders) {
    if (rates[sender] > 0) sum += rates[sender] * calls_to(queue.station, sender, as_fallback);
  }
  return sum;
}

void CallPaths::add_deliveries(std::vector<double>& rates) const {
  for (const traffic::Queue& queue : model_.queues) {
    for (const traffic::Feed& feed : queue.feeds)
      rates[feed.flow] = messages(queue, feed, rates, false);
  }
}

}  // namespace chokepoint::sim
