#pragma once
// The components of a design, and the calls between them.

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// Points into the scenario, so it sees a changed value, but no new need.
struct NeedGraph {
  struct Edge {
    std::size_t to;
    const v1::Need* need;  // null: one of the alternatives in `one_of`
  };

  struct Vertex {
    std::string name;
    const v1::Component* spec;
    std::vector<Edge> calls = {};       // that a request makes from here
    std::vector<Edge> deliveries = {};  // that a queue makes later
    double depth = 1;                   // components in the longest chain of needs from here
  };

  // The calls along an edge for each visit of its caller.
  using CallsPerVisit = std::function<double(const Vertex& caller, const Edge& edge)>;

  explicit NeedGraph(const v1::Scenario& scenario);

  // By vertex: 1 for each need of the capability, and 0 for the others.
  std::vector<double> entries_of(const v1::Capability& capability) const;

  // By vertex: how often one request visits it. `entries` has the calls of the users. If one entry
  // calls another, users call only the first.
  std::vector<double> visits(const std::vector<double>& entries, const CallsPerVisit& calls) const;

  // The same for the calls that users wait for while nothing fails. Caches keep their hits, and
  // alternatives get equal shares.
  std::vector<double> usual_visits(const v1::Scenario& scenario,
                                   const std::string& capability) const;

  std::vector<Vertex> vertices;  // each after those that it needs
  std::unordered_map<std::string, std::size_t> index;
};

// For each request of the capability that the caller does not answer from its cache. Alternatives
// get equal shares.
double calls_per_miss(const NeedGraph::Vertex& caller, const NeedGraph::Edge& edge,
                      std::string_view capability);

}  // namespace chokepoint
