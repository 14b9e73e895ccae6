#pragma once
// Groups the replicas of a component into pools that share a queue. A replica that becomes unlike
// its pool gets another one, and keeps it when it is well again: its queue is still its own.

#include <vector>

#include "sim/components/component.h"

namespace chokepoint::sim {

class ReplicaPools {
 public:
  explicit ReplicaPools(const Component& component) : component_(component) {}

  // To be called at every update of the component.
  const std::vector<traffic::Pool>& update();

 private:
  void assign();

  const Component& component_;
  std::vector<traffic::Pool> pools_;
  bool were_alike_ = true;
};

}  // namespace chokepoint::sim
