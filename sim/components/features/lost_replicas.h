#pragma once
// The lost replicas that callers keep calling: see `leaves_after` in need.proto.

#include "scenarios/model/lost_replicas.h"
#include "sim/components/feature.h"

namespace chokepoint::sim {

class StayingCallers : public Feature {
 public:
  using Feature::Feature;

  // Of one caller. Without the calls that the component itself still sends to lost replicas.
  virtual traffic::Stranded stranded(const Stay& stay) const = 0;
};

}  // namespace chokepoint::sim
