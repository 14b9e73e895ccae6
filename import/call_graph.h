#pragma once
// Call counts without single requests: Jaeger's dependency graph, and the metrics that service
// meshes and collectors make of calls, as Prometheus answers a query.

#include <map>
#include <set>
#include <string>
#include <utility>

#include "import/facts.h"
#include "import/records.h"

namespace chokepoint::import {

// Thread rule: one thread.
class CallGraph {
 public:
  // Takes an edge of Jaeger's graph, or a Prometheus answer: whether it was one.
  bool add(const Json& value);
  bool is_empty() const { return calls_.empty() && requests_.empty(); }
  Facts facts() const;

 private:
  void add_metric(const Json& result);

  using Connection = std::pair<std::string, std::string>;  // caller, callee

  std::map<Connection, double> calls_ = {};
  std::map<std::string, double> requests_ = {};  // of users, by the component that gets them
  std::set<Connection> messages_ = {};           // calls that nobody waits for
  std::map<std::string, std::string> types_ = {};
  bool are_rates_ = false;  // calls per second, not totals
};

}  // namespace chokepoint::import
