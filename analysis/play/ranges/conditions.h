#pragma once
// Lists of conditions: each is said once, and the most important comes first.

#include <vector>

#include "chokepoint/v1/cause.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// One for each value and direction, with the strictest turning point and the events of all. Open
// questions come first; otherwise the order stays.
std::vector<v1::Precondition> strictest_conditions(const std::vector<v1::Precondition>& all);

// Where many defaults of one field have conditions, the strictest stands for all of them. Its path
// has * in place of the names, and it has no subject.
std::vector<v1::Precondition> shortened_conditions(const std::vector<v1::Precondition>& all);

// Whether the doubt asks to narrow a range that the design states.
bool is_about_stated_range(const v1::Scenario& design, const v1::Doubt& doubt);

// The doubt that an open question of the list stands for.
v1::Doubt doubt_behind(const v1::Precondition& condition);

}  // namespace chokepoint::sim
