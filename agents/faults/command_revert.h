#pragma once
// The end of a team's own fault. A `start` can act late, as when a cloud accepts a stop and carries
// it out a minute later. So until `check` has seen the fault, its exit code 1 proves nothing:
//
//   `start` has               if `check` sees nothing for the command's `timeout`
//   failed by itself          the fault never came
//   been killed               it never came, unless `undo` fails too, as in a changing target
//   succeeded                 it may still come, until the host's owner ends the watch

#include <string>

#include "base/result.h"
#include "chokepoint/v1/journal.pb.h"

namespace chokepoint::agents {

// What has come of a command's `start`.
struct StartOutcome {
  bool is_pending = false;  // the fault may still come; ask again
  bool was_seen = false;    // by `check`
  std::string remark = {};  // what the agent waits for, or what people should know
};

// Kills the programs that still run, and looks once whether the fault has come. Comes before
// revert_command. Errors: not_reverted if it may still come, although its time is over.
Result<StartOutcome> settle_start(const v1::UndoCommand& undo);

// Takes the owner's word that a watched fault will not come.
void stop_watching(const v1::UndoCommand& undo);

}  // namespace chokepoint::agents
