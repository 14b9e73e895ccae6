#pragma once
// The state of game days, and of the agents that carry them out.

#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/game_days.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

// The state of one thing; it is news when it has changed.
struct NewsLine {
  std::string about;
  std::string text;
};
// The game day itself, and its injections and capabilities so far.
std::vector<NewsLine> news_of(const v1::GameDayStatus& status, Colour colour);

// One line without an end: "12s of 1min43s  trade down, as predicted  view up (8ms)  2 active
// faults".
std::string status_line(const v1::GameDayStatus& status, Colour colour);
// Seconds of a game day: "12.3s", "-3.0s" before it begins.
std::string clock_of(double at_s);

// An error that says which faults were active when the controller was heard of last.
Error controller_lost(const Error& error, const v1::GameDayStatus& last);

// What the agents would do.
std::string previews(const v1::GameDayPlan& plan, const v1::SubmitReply& reply, Colour colour);

std::string game_days_table(const v1::ListReply& reply, Colour colour);
std::string agents_table(const v1::AgentsReply& reply, Colour colour);

}  // namespace chokepoint::cli
