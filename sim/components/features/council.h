#pragma once
// Members who must agree, as those see it who need their approval.

#include <string>

#include "sim/components/feature.h"
#include "sim/components/features/lies.h"

namespace chokepoint::sim {

class Council : public Feature {
 public:
  using Feature::Feature;

  // Whether enough members take part. What they are told, or say, may be false.
  virtual bool is_quorate() const = 0;
  // Whether attackers have a quorum, even if a timelock still holds back their proposal.
  virtual bool is_captured() const = 0;
  // See answer_of.
  virtual Answer answer(const std::string& reader) const = 0;
};

}  // namespace chokepoint::sim
