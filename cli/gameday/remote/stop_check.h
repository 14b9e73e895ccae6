#pragma once
// Asks the controller whether somebody has ended this command's game days, with Stop on the live
// page, `gameday stop` or `gameday abort`. A stop after the first check counts even if it has been
// lifted since.

#include <optional>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/game_days.pb.h"
#include "cli/gameday/remote/controller_client.h"

namespace chokepoint::cli {

class StopCheck {
 public:
  // From now on, an abort of this game day ends the command too.
  void add_game_day(const std::string& id) { request_.add_ids(id); }

  // Errors: denied, in every later check too. A controller that does not answer is no error here,
  // because it starts no game day either.
  Status check(ControllerClient& client);
  Status check(const v1::ControllerAddress& address);

 private:
  v1::MayContinueRequest request_;
  std::optional<Error> refusal_;
};

}  // namespace chokepoint::cli
