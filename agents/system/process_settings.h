#pragma once
// What a process runs with: its user, groups, control groups, limits, out-of-memory score and
// folder. Another process that takes its place gets the same.

#include <sys/types.h>

#include "base/result.h"
#include "chokepoint/v1/journal.pb.h"

namespace chokepoint::agents {

// The user whose rights the process has; root when it has ended.
uid_t user_of(pid_t process);

// Errors: not_found when it has ended, denied.
Result<v1::ProcessSettings> settings_of(const v1::ProcessIdentity& process);

// Gives them to this process, which is about to run a program. Ignores what needs more rights than
// we have, except for the user and the groups. A folder that the user may not enter becomes /.
// Returns 0, or why it cannot change them (errno).
int take_on(const v1::ProcessSettings& settings);

}  // namespace chokepoint::agents
