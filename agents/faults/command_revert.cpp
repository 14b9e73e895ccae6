#include "agents/faults/command_revert.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "agents/faults/command_program.h"
#include "agents/system/process.h"
#include "agents/system/replace_file.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;
namespace mark = command_mark;

// Seconds that a `check` may lag behind a `start` that has succeeded. An earlier `undo` would leave
// it nothing to see, and the revert could never be verified.
constexpr double kCheckLag = 5;

Status end_programs(const v1::UndoCommand& undo) {
  // Work that `start` has left in the background dies here, so `start` counts as killed.
  const auto start = read_mark(fs::path(undo.folder()) / kStartMark);
  if (start && !session_of(*start).empty()) clear_mark(undo, mark::kAccepted);
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(undo.folder(), error)) {
    if (!entry.path().filename().string().starts_with(kRunningMark)) continue;
    if (Status ended = end_marked_run(entry.path()); !ended) return ended;
  }
  return Ok{};
}

bool is_unconfirmed(const v1::UndoCommand& undo) {
  return has_mark(undo, mark::kBegun) && !has_mark(undo, mark::kConfirmed);
}

// `check` cannot see half a start, so `undo` runs without it. It is seldom repeated, because it
// could end a late fault between two checks.
bool is_undo_due(const v1::UndoCommand& undo, Seen seen, bool is_overdue) {
  if (has_mark(undo, mark::kUndone)) return false;
  if (seen == Seen::unknown) return true;
  const double timeout = undo.command().timeout();
  const bool is_accepted = has_mark(undo, mark::kAccepted);
  if (has_mark(undo, mark::kRefused))
    return is_overdue && (!is_accepted || age_of_mark(undo, mark::kRefused) >= timeout);
  return !is_accepted || age_of_mark(undo, mark::kAccepted) >= timeout ||
         age_of_mark(undo, mark::kWatched) >= kCheckLag;
}

// "; its 'undo' failed (...)", or nothing.
std::string undo_failure(const v1::UndoCommand& undo) {
  if (has_mark(undo, mark::kUndone)) return "";
  const Result<std::string> said = read_whole(fs::path(undo.folder()) / mark::kRefused);
  return said ? "; " + program_failure("undo", *said).message : "";
}

Result<StartOutcome> watch_for_fault(const v1::UndoCommand& undo) {
  if (!has_mark(undo, mark::kWatched)) set_mark(undo, mark::kWatched);
  const bool is_overdue = age_of_mark(undo, mark::kWatched) >= undo.command().timeout();
  const RunResult check = run_check(undo);
  if (seen_by(check) == Seen::injected) {
    set_mark(undo, mark::kConfirmed);
    return StartOutcome{.was_seen = true};
  }
  if (is_undo_due(undo, seen_by(check), is_overdue)) {
    const RunResult undone = run_undo(undo);
    set_mark(undo, undone.exit_code == 0 ? mark::kUndone : mark::kRefused, undone.text);
  }
  const std::string timeout = exact_duration(undo.command().timeout());
  const std::string failure = undo_failure(undo);
  if (!is_overdue) {
    return StartOutcome{
        .is_pending = true,
        .remark = fmt::format("its 'start' may act late, so the agent watches for up to {}{}",
                              timeout, failure)};
  }
  if (seen_by(check) == Seen::unknown) return program_failure("check", check.text);
  if (has_mark(undo, mark::kAccepted) || (!has_mark(undo, mark::kRejected) && !failure.empty())) {
    return Error{
        .code = Code::not_reverted,
        .message = "its 'start' may still act: its 'check' has not seen the fault" + failure,
        .hint = "if you know that it will not: chokepoint-agent revert --stop-watching"};
  }
  clear_mark(undo, mark::kBegun);
  return StartOutcome{.remark = "its 'check' saw no fault for " + timeout};
}

}  // namespace

Result<StartOutcome> settle_start(const v1::UndoCommand& undo) {
  if (Status ended = end_programs(undo); !ended) return ended.error();
  if (!is_unconfirmed(undo)) return StartOutcome{.was_seen = has_mark(undo, mark::kConfirmed)};
  if (!undo.command().one_time()) return watch_for_fault(undo);
  if (seen_by(run_check(undo)) == Seen::injected) return StartOutcome{.was_seen = true};
  return StartOutcome{.remark =
                          "the one-time action was begun but not confirmed, and nothing undoes it: "
                          "look at its target"};
}

void stop_watching(const v1::UndoCommand& undo) {
  if (has_mark(undo, mark::kWatched)) clear_mark(undo, mark::kBegun);
}

Status revert_command(const v1::UndoCommand& undo) {
  if (undo.command().one_time()) {
    clear_mark(undo, mark::kBegun);
    clear_mark(undo, mark::kConfirmed);
    return Ok{};
  }
  if (Status made = make_command_folder(undo); !made) return made;
  const RunResult undone = run_undo(undo);
  if (undone.exit_code == 0) return await_check("undo", Seen::baseline, undo);
  // Many programs fail when there is nothing to undo.
  if (undone.exit_code && seen_by(run_check(undo)) == Seen::baseline) return Ok{};
  return program_failure("undo", undone.text);
}

// The `check` of a one-time action need not be able to confirm it twice.
Seen look_at_command(const v1::UndoCommand& undo) {
  Seen seen = has_mark(undo, mark::kConfirmed) ? Seen::injected : Seen::baseline;
  if (!undo.command().one_time()) seen = seen_by(run_check(undo));
  return seen == Seen::baseline && is_unconfirmed(undo) ? Seen::unknown : seen;
}

}  // namespace chokepoint::agents
