#pragma once
// What the agents of a game day hit, where and when. Alike injections share one sentence.

#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "gameday/plan/phrases.h"

namespace chokepoint::controller::words {

// "nats is paused on a, b and c, from 10 s to 40 s", in real time.
Items planned_hits(const v1::GameDayPlan& plan);

// The same for what agents have confirmed, in scenario time. Hits without a verified revert come
// first. `planned` may be empty; it names the actions if the record has none.
Items played_hits(const v1::RunRecord& record, const std::vector<v1::PlannedInjection>& planned);

// The packets that these injections never drop.
Items left_alone(const std::vector<v1::PlannedInjection>& planned);

}  // namespace chokepoint::controller::words
