#pragma once
// The state of game days, and of the agents that carry them out.

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/game_days.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

// What happens in a game day, in short lines. It leaves the verdicts to the result.
class GameDayNews {
 public:
  std::vector<std::string> since_last(const v1::GameDayStatus& status, Colour colour);

 private:
  void add_injections(const v1::GameDayStatus& status, Colour colour,
                      std::vector<std::string>& lines);
  void add_capabilities(const v1::GameDayStatus& status, Colour colour,
                        std::vector<std::string>& lines);

  // What was last told of each thing.
  std::map<std::string, std::string> said_;
  std::map<std::string, std::pair<v1::InjectionStep, std::string>> steps_;
  struct Harm {
    std::pair<bool, bool> told;  // down, and slow
    double seen_s = 0;
  };
  std::map<std::string, Harm> harm_;
  std::optional<double> waits_since_s_;
};

// One line without an end: "12s of 1min43s  trade down  view up (8ms)  2 active
// faults".
std::string status_line(const v1::GameDayStatus& status, Colour colour);
// Seconds of a game day: "12.3s", "-3.0s" before it begins.
std::string clock_of(double at_s);

// An error that says which faults were active when the controller was heard of last.
Error controller_lost(const Error& error, const v1::GameDayStatus& last);

// What the agents would do.
// Without details, only a team's own commands; empty if there is nothing to show.
std::string previews(const v1::GameDayPlan& plan,
                     const google::protobuf::RepeatedPtrField<v1::InjectionPreview>& all,
                     bool has_details, Colour colour);

std::string game_days_table(const v1::ListReply& reply, Colour colour);
std::string agents_table(const v1::AgentsReply& reply, Colour colour);

}  // namespace chokepoint::cli
