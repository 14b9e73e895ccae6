#pragma once
// Converts the files of game days. What a deployment or a fault may no longer choose goes into
// separate files, for the owners of the controller and the agents to review.

#include "scenarios/loader/document.h"
#include "scenarios/upgrade/upgrade.h"

namespace chokepoint::upgrade {

Conversion convert_deployment(const Node& root, const Request& request);
Conversion convert_controller(const Node& root, const Request& request);
Conversion convert_primitive_fault(const Node& root, const Request& request);

}  // namespace chokepoint::upgrade
