#pragma once
// Plans and injections of version 0.1. Their fields have today's numbers, but other meanings.

#include <string_view>

#include "base/result.h"
#include "chokepoint/v1/game_day.pb.h"

namespace chokepoint::upgrade {

// Whether 0.1 made the plan that was parsed from a database. It stays true after upgrade_plan.
bool is_legacy_plan(const v1::GameDayPlan& plan);

// The refusal to start such a plan.
Error legacy_plan_error();

// Gives such a plan today's meanings. Call it once. Other plans stay as they are.
void upgrade_plan(v1::GameDayPlan& plan);

// Sets the state, size and `is_reverted` for a primitive, such as PRIMITIVE_HOST_ON, and its value.
void set_primitive(v1::Injection& injection, std::string_view primitive, double value);

}  // namespace chokepoint::upgrade
