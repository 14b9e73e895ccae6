#include "gameday/calibrate/visits.h"

#include <algorithm>
#include <cstddef>

#include "scenarios/model/calls.h"
#include "scenarios/model/needs.h"

namespace chokepoint::controller {

std::vector<Visits> visits_per_request(const v1::Scenario& scenario,
                                       const workload::NeedGraph& graph,
                                       const std::string& capability) {
  const auto& entries = scenario.capabilities().at(capability).needs();
  std::vector<Visits> visits(graph.vertices.size());
  for (std::size_t i = visits.size(); i-- > 0;) {
    const workload::Vertex& caller = graph.vertices[i];
    const v1::Component& spec = *caller.spec;
    Visits& own = visits[i];
    if (own.count <= 0 &&
        std::ranges::find(entries, caller.name, &v1::Need::name) != entries.end()) {
      own.count = 1;
      own.is_entry = true;
    }
    if (own.count <= 0 && own.is_exact) continue;
    for (const workload::Edge& edge : caller.calls) {
      const double calls = edge.need != nullptr ? calls_per_request(*edge.need, capability)
                                                : 1.0 / spec.one_of_size();
      visits[edge.to].count += own.count * (1 - spec.hits()) * calls;
    }
    for (const std::string& name : needed_to_run(spec)) {
      const auto needed = graph.index.find(name);
      if (needed == graph.index.end()) continue;  // a member
      const bool is_called = std::ranges::any_of(caller.calls, [&](const workload::Edge& edge) {
        return edge.to == needed->second && edge.need != nullptr;
      });
      if (!is_called || !own.is_exact || spec.hits() > 0) visits[needed->second].is_exact = false;
    }
  }
  return visits;
}

}  // namespace chokepoint::controller
