#include "scenarios/workload/workload.h"

#include "scenarios/model/work_limits.h"
#include "scenarios/workload/estimates.h"

namespace chokepoint {
namespace workload {

void Estimate::add(double amount, std::initializer_list<std::string_view> path) {
  total_ += amount;
  if (amount <= largest_) return;
  largest_ = amount;
  path_ = std::vector<std::string>(path.begin(), path.end());
}

std::optional<Excess> Estimate::above(double limit, std::string_view subject, std::string_view unit,
                                      std::string_view hint) const {
  if (total_ <= limit) return std::nullopt;
  return Excess{path_, over_limit(subject, total_, unit, limit), std::string(hint)};
}

}  // namespace workload

void set_usual_rates(v1::Scenario& scenario) {
  std::optional<NeedGraph> graph;
  for (auto& [name, users] : *scenario.mutable_users()) {
    if (!users.has_clients()) continue;
    if (!graph) graph.emplace(scenario);
    users.set_rate(workload::rate_of_clients(scenario, *graph, users));
  }
}

std::map<std::string, double> usual_calls(const v1::Scenario& scenario) {
  const NeedGraph graph(scenario);
  const auto loads = workload::offered_loads(scenario, graph, {scenario, false});
  std::map<std::string, double> calls;
  for (const auto& [name, index] : graph.index) calls[name] = loads[index].nominal;
  return calls;
}

double seconds_until_full(const v1::Scenario& scenario, const std::string& queue) {
  const v1::Queue& spec = scenario.components().at(queue).queue();
  if (!spec.has_max_length()) return spec.full_after();
  const double inflow = usual_calls(scenario).at(queue);
  return inflow > 0 ? spec.max_length() / inflow : 0;
}

std::optional<Excess> find_excess(const v1::Scenario& scenario, bool at_random) {
  const NeedGraph graph(scenario);
  const workload::Schedule schedule(scenario, at_random);
  // Size comes first: it bounds the cost of the other checks.
  for (const auto check : {workload::check_size, workload::check_time, workload::check_calls,
                           workload::check_replicas}) {
    if (std::optional<Excess> excess = check(scenario, graph, schedule)) return excess;
  }
  return std::nullopt;
}

}  // namespace chokepoint
