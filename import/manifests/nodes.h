#pragma once
// How the pods of a workload lie on nodes, and how drains and releases replace them.
//
// - Anti-affinity, topology spread, a host port, or running pods on several nodes give `apart`.
// - `nodeName`, selectors that admit one node, a local volume or data in a `hostPath` give `node`
//   without `moves_after`. A ReadWriteOnce claim or affinity to one pod gives `node`.
// - Operators are assumed to allow one eviction. Taints are not evaluated.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "import/manifests/units.h"

namespace chokepoint::import::manifests {

// Refers to the units that it was made from.
class NodeRuleReader {
 public:
  explicit NodeRuleReader(const Units& units);

  // `set` has the replicas and the node selectors of the unit.
  NodeRules read(const Unit& unit, const PodSet& set) const;

 private:
  struct Budget {
    const kubernetes::Object* object = nullptr;
    int replicas = 0;  // of all workloads that it selects
  };

  std::string budget_of(const Unit& unit, int replicas) const;
  void bind(const Unit& unit, const PodSet& set, NodeRules& rules) const;

  const Units& units_;
  std::map<const Unit*, std::vector<Budget>> budgets_ = {};
};

}  // namespace chokepoint::import::manifests
