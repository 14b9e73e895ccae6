#pragma once
// The one state that a fault, a condition or a step names, whichever of its fields that is: the
// fields have the names and numbers of the states.

#include <string>

#include "chokepoint/v1/condition.pb.h"
#include "chokepoint/v1/fault.pb.h"
#include "chokepoint/v1/team.pb.h"
#include "sim/world/causes.h"

namespace chokepoint::sim {

// Faults cause it; the other states are results, or actions of teams.
inline bool is_fault(v1::State state) {
  return state <= v1::STATE_ROBBED || state == v1::STATE_DESTROYED ||
         state == v1::STATE_NODE_DOWN || state == v1::STATE_NODE_DRAIN ||
         state == v1::STATE_NEW_VERSION || state == v1::STATE_STARVED;
}

// A team's `repair` ends it. Destroyed data needs a restore instead.
inline bool is_repairable(v1::State state) {
  return is_fault(state) && state != v1::STATE_DESTROYED;
}

struct FaultState {
  v1::State state;
  const v1::Names* of;
};
FaultState state_of(const v1::Fault& fault);

struct NamedState {
  v1::State state = v1::STATE_UNSPECIFIED;  // unspecified: none
  std::string of = {};
};
NamedState state_of(const v1::Condition& condition);
// A step that names a standby or an alternative acts on their component.
NamedState state_of(const v1::Step& step);

// What a condition asks about.
Causes subjects_of(const v1::Condition& condition);

}  // namespace chokepoint::sim
