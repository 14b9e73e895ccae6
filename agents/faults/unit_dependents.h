#pragma once
// The units that systemd stops together with a unit.

#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::agents {

struct RelatedUnits {
  std::vector<std::string> dependents;
  // Socket, path and timer units that would start the unit or a dependent again.
  std::vector<std::string> triggers;
};

// The active units that a stop of `unit` reaches through Requires=, Requisite=, BindsTo=, PartOf=
// and StopPropagatedFrom=, and their triggers, transitively; nearest first. Errors: denied if one
// of them could not be started again or runs this agent; conflict if one is starting; those of
// systemctl.
Result<RelatedUnits> active_dependents(const std::string& unit);

}  // namespace chokepoint::agents
