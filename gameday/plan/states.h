#pragma once
// The states of game days and of their injections, in words.

#include <string_view>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

// Nothing more happens in such a game day.
bool is_final(v1::GameDayState state);
// A fault in such a step is in place, or perhaps in place.
bool is_out(v1::InjectionStep step);
// It was ordered and not refused, and its agent holds it no longer.
bool has_ended(v1::InjectionStep step);
// "running", "not reverted".
std::string_view text_of(v1::GameDayState state);
// "injected, and seen to be".
std::string_view text_of(v1::InjectionStep step);
// Whether the event of a record tells of a command to an agent, and not of its result.
bool is_command(const v1::Event& event);

}  // namespace chokepoint::controller
