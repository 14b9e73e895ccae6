#pragma once
// The programs of a team's own fault, and its folder beside the journal. Any worker may be killed,
// so the folder has a mark for each thing that is known:
//
//   work/          the working folder of the programs; it belongs to their user
//   running-PID    the program that this worker runs
//   running-start  a lasting fault's `start`, until `check` confirms it

#include <optional>
#include <string_view>

#include "agents/faults/driver.h"
#include "agents/system/bounded_run.h"

namespace chokepoint::agents {

namespace command_mark {
inline constexpr const char* kBegun = "begun";          // `start` may have run
inline constexpr const char* kAccepted = "accepted";    // `start` has exited with 0
inline constexpr const char* kRejected = "rejected";    // `start` has exited with another code
inline constexpr const char* kConfirmed = "confirmed";  // `check` has seen the fault
inline constexpr const char* kWatched = "watched";      // a revert waits for `check` to see it
inline constexpr const char* kUndone = "undone";        // meanwhile, `undo` has succeeded
inline constexpr const char* kRefused = "refused";      // meanwhile, `undo` has failed; holds why
}  // namespace command_mark

inline constexpr std::string_view kRunningMark = "running-";
inline constexpr const char* kStartMark = "running-start";

Status make_command_folder(const v1::UndoCommand& undo);

void set_mark(const v1::UndoCommand& undo, const char* name, std::string_view text = "");
void clear_mark(const v1::UndoCommand& undo, const char* name);
bool has_mark(const v1::UndoCommand& undo, const char* name);
// Seconds since the mark was set; 0 without it.
double age_of_mark(const v1::UndoCommand& undo, const char* name);

RunResult run_start(const v1::UndoCommand& undo);
RunResult run_undo(const v1::UndoCommand& undo);
// Before the fault has its folder, `check` gets an empty one.
RunResult run_check(const v1::UndoCommand& undo);
Seen seen_by(const RunResult& check);

// Repeats `check` until it sees the result of the program with this name. Errors: unavailable after
// the command's timeout.
Status await_check(const char* program, Seen wanted, const v1::UndoCommand& undo);

Error program_failure(const char* program, std::string_view said);

}  // namespace chokepoint::agents
