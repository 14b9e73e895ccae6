#include "scenarios/model/need_graph.h"

#include <algorithm>
#include <utility>

#include "base/sorted.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/calls.h"
#include "scenarios/model/needs.h"

namespace chokepoint {
namespace {

// Kahn's algorithm: needed components come first.
std::vector<std::string> topological_order(const v1::Scenario& scenario) {
  std::vector<std::string> order;
  std::unordered_map<std::string, std::vector<std::string>> callers;
  std::unordered_map<std::string, int> open_needs;
  for (const std::string& name : sorted_names(scenario.components())) {
    for (const std::string& needed : needed_to_run(scenario.components().at(name))) {
      if (!scenario.components().contains(needed)) continue;  // a member
      callers[needed].push_back(name);
      ++open_needs[name];
    }
    if (open_needs[name] == 0) order.push_back(name);
  }
  for (std::size_t next = 0; next < order.size(); ++next) {
    for (const std::string& caller : callers[order[next]]) {
      if (--open_needs[caller] == 0) order.push_back(caller);
    }
  }
  return order;
}

}  // namespace

NeedGraph::NeedGraph(const v1::Scenario& scenario) {
  for (const std::string& name : topological_order(scenario)) {
    const v1::Component& spec = scenario.components().at(name);
    Vertex vertex{.name = name, .spec = &spec};
    for (const std::string& needed : needed_by(spec)) {
      const auto found = index.find(needed);
      if (found != index.end())
        vertex.depth = std::max(vertex.depth, 1 + vertices[found->second].depth);
    }
    for (const v1::Need& need : spec.needs()) {
      if (is_only_for_startup(need)) continue;
      const std::size_t to = index.at(need.name());
      if (is_called(*vertices[to].spec, need))
        (spec.has_queue() ? vertex.deliveries : vertex.calls).push_back({to, &need});
    }
    for (const v1::Choice& choice : spec.one_of()) {
      vertex.calls.push_back({index.at(choice.name()), nullptr});
    }
    index[name] = vertices.size();
    vertices.push_back(std::move(vertex));
  }
}

std::vector<double> NeedGraph::entries_of(const v1::Capability& capability) const {
  std::vector<double> entries(vertices.size());
  for (const v1::Need& need : capability.needs()) entries[index.at(need.name())] = 1;
  return entries;
}

std::vector<double> NeedGraph::visits(const std::vector<double>& entries,
                                      const CallsPerVisit& calls) const {
  std::vector<double> counts(vertices.size());
  for (std::size_t i = counts.size(); i-- > 0;) {
    if (counts[i] <= 0) counts[i] = entries[i];
    if (counts[i] <= 0) continue;
    const Vertex& caller = vertices[i];
    for (const std::vector<Edge>* edges : {&caller.calls, &caller.deliveries}) {
      for (const Edge& edge : *edges) {
        // An infinite count must not spread along an edge without calls.
        if (const double each = calls(caller, edge); each > 0) counts[edge.to] += counts[i] * each;
      }
    }
  }
  return counts;
}

std::vector<double> NeedGraph::usual_visits(const v1::Scenario& scenario,
                                            const std::string& capability) const {
  return visits(entries_of(scenario.capabilities().at(capability)), [&](const Vertex& caller,
                                                                        const Edge& edge) {
    return (1 - hits_of(*caller.spec, capability)) * calls_per_miss(caller, edge, capability);
  });
}

double calls_per_miss(const NeedGraph::Vertex& caller, const NeedGraph::Edge& edge,
                      std::string_view capability) {
  if (edge.need == nullptr) return 1.0 / caller.spec->one_of_size();
  return caller.spec->has_queue() ? 0 : calls_per_request(*edge.need, capability);
}

}  // namespace chokepoint
