// What autoscalers, caches and queues have to know before the first request comes: how many
// replicas are there at the start, and how many requests and messages are usual.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/users/call_paths.h"
#include "sim/users/requests.h"
#include "sim/world/curve.h"

namespace chokepoint::sim {
namespace {

bool has_ramp(const v1::Scenario& scenario, const std::string& name) {
  return std::ranges::any_of(scenario.teams(), [&](const auto& team) {
    return std::ranges::any_of(team.second.runbook(), [&](const auto& step) {
      return step.second.has_ramp() && step.second.throttle() == name;
    });
  });
}

}  // namespace

void Requests::tell_first_load(traffic::Model& model) {
  CallPaths paths(model);
  for (const Node& node : nodes_) {
    const Ability& ability = node.component->ability();
    paths.set(node.station, ability.status.routes, ability.hits);
  }
  for (const Picker& picker : pickers_) paths.set(picker.station, picker.status().routes, 0);
  std::vector<double> usual_rates(model.flows.size());  // of users, and of their messages
  std::vector<double> first_rates(model.flows.size());
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    const auto users = world_.scenario.users().find(flows_[id].users);
    if (users == world_.scenario.users().end()) continue;
    usual_rates[id] = flows_[id].nominal_rate;
    first_rates[id] = flows_[id].nominal_rate * level_at(users->second.demand(), demand_from_);
  }
  connect_queues(model, paths, usual_rates);
  paths.add_deliveries(usual_rates);
  paths.add_deliveries(first_rates);
  std::vector<double> arriving(model.stations.size());  // at the start, with probes
  std::vector<double> usual(model.stations.size());
  for (traffic::FlowId id = 0; id < model.flows.size(); ++id) {
    const bool is_probe = id < flows_.size() && flows_[id].users.empty();
    const std::vector<double> calls = paths.of_request(id);
    for (std::size_t station = 0; station < calls.size(); ++station) {
      arriving[station] += (is_probe ? flows_[id].nominal_rate : first_rates[id]) * calls[station];
      if (model.stations[station].caches(id)) usual[station] += usual_rates[id] * calls[station];
    }
  }
  for (const Load& load : loads_) {
    load.component->expect_load(
        std::max(arriving[load.station], gets_messages(*load.component) ? kRounding : 0));
  }
  for (const auto& [name, component] : components_.all()) {
    const v1::Component& spec = component->spec();
    if (!spec.has_queue() && spec.hits() <= 0 && !has_ramp(world_.scenario, name)) continue;
    const traffic::StationId station = stations_.at(component.get());
    component->set_usual_rate(usual[station]);
    model.stations[station].cache = component->station().cache;
  }
}

}  // namespace chokepoint::sim
