#pragma once
// The step of the migration for the notes of a database. A record is made anew at each reading, so
// the rows of its verdicts need the rules under which the game day ended.

#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "gameday/verdict/compare.h"

namespace chokepoint::controller {

struct RowRule {
  bool is_listed = false;
  bool is_met = false;
};

// For one measure of a game day that has ended. Absent if today's rule applies.
std::optional<RowRule> earlier_rule_for(const Compared& one, const v1::GameDayPlan& plan,
                                        const v1::RunRecord& record);

// Names of the faults that a plan plays. Without its list, the injections tell. No step can fill
// that list, because a plan without it also has no objectives.
std::vector<std::string> played_faults(const v1::GameDayPlan& plan);

}  // namespace chokepoint::controller
