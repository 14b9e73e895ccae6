#include "agents/faults/command_program.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

#include "agents/journal/journal.h"
#include "agents/system/failure.h"
#include "agents/system/replace_file.h"
#include "scenarios/model/command_secrets.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kShortestPause(50);
constexpr std::chrono::milliseconds kLongestPause(2000);
constexpr const char* kCommandsHint = "see 'commands' in the agent's configuration";

RunResult run_program(const google::protobuf::RepeatedPtrField<std::string>& program,
                      const v1::UndoCommand& undo, bool keeps_mark = false) {
  // Programs take the first of two equal variables.
  std::vector<std::string> environment(undo.command().environment().begin(),
                                       undo.command().environment().end());
  for (const std::string& usual : undo.environment()) {
    const std::string name = usual.substr(0, usual.find('=') + 1);
    if (std::ranges::none_of(environment, [&](const auto& own) { return own.starts_with(name); }))
      environment.push_back(usual);
  }
  const fs::path folder = undo.folder();
  return run_bounded({.words = {program.begin(), program.end()},
                      .environment = std::move(environment),
                      .settings = undo.settings(),
                      .working_folder = folder / "work",
                      .mark = keeps_mark ? folder / kStartMark
                                         : folder / fmt::format("{}{}", kRunningMark, ::getpid()),
                      .timeout_s = undo.command().timeout(),
                      .keeps_mark = keeps_mark,
                      .secrets = secrets_of(undo.command())});
}

}  // namespace

Status make_command_folder(const v1::UndoCommand& undo) {
  const std::string work = undo.folder() + "/work";
  for (const std::string& folder : {undo.folder(), work}) {
    if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST)
      return system_error("cannot create " + folder);
  }
  if (undo.settings().user() != ::geteuid() &&
      ::chown(work.c_str(), undo.settings().user(), undo.settings().group()) != 0)
    return system_error("cannot give the working folder to its user");
  return Ok{};
}

void remove_command_folder(const v1::UndoCommand& undo) {
  std::error_code ignored;
  fs::remove_all(undo.folder(), ignored);
}

// A cloud's fault outlasts a power failure of this host, and so must the mark.
void set_mark(const v1::UndoCommand& undo, const char* name, std::string_view text) {
  std::ofstream(fs::path(undo.folder()) / name) << text;
  (void)sync_folder(undo.folder());
}

void clear_mark(const v1::UndoCommand& undo, const char* name) {
  (void)remove_file(fs::path(undo.folder()) / name);
}

bool has_mark(const v1::UndoCommand& undo, const char* name) {
  std::error_code error;
  return fs::exists(fs::path(undo.folder()) / name, error);
}

double age_of_mark(const v1::UndoCommand& undo, const char* name) {
  std::error_code error;
  const fs::file_time_type set = fs::last_write_time(fs::path(undo.folder()) / name, error);
  return error ? 0 : std::chrono::duration<double>(fs::file_time_type::clock::now() - set).count();
}

RunResult run_start(const v1::UndoCommand& undo) {
  return run_program(undo.command().start(), undo, !undo.command().one_time());
}

RunResult run_undo(const v1::UndoCommand& undo) { return run_program(undo.command().undo(), undo); }

RunResult run_check(const v1::UndoCommand& undo) {
  if (has_mark(undo, "work")) return run_program(undo.command().check(), undo);
  v1::UndoCommand elsewhere = undo;
  elsewhere.set_folder(
      fs::path(undo.folder()).replace_filename(fmt::format("{}check-{}", kUnfinished, ::getpid())));
  const Status made = make_command_folder(elsewhere);
  RunResult result = made ? run_program(undo.command().check(), elsewhere)
                          : RunResult{.exit_code = {}, .text = made.error().message};
  remove_command_folder(elsewhere);
  return result;
}

Seen seen_by(const RunResult& check) {
  if (check.exit_code == 0) return Seen::injected;
  return check.exit_code == 1 ? Seen::baseline : Seen::unknown;
}

Status await_check(const char* program, Seen wanted, const v1::UndoCommand& undo) {
  using Clock = std::chrono::steady_clock;
  const auto end = Clock::now() + std::chrono::duration<double>(undo.command().timeout());
  for (auto pause = kShortestPause;; pause = std::min(kLongestPause, 2 * pause)) {
    const RunResult check = run_check(undo);
    if (seen_by(check) == wanted) return Ok{};
    if (Clock::now() >= end) {
      return Error{
          .code = Code::unavailable,
          .message = fmt::format("its 'check' did not confirm the '{}' within {} ({})", program,
                                 exact_duration(undo.command().timeout()), check.text),
          .hint = kCommandsHint};
    }
    std::this_thread::sleep_for(pause);
  }
}

Error program_failure(const char* program, std::string_view said) {
  return {.code = Code::unavailable,
          .message = fmt::format("its '{}' failed ({})", program, said),
          .hint = kCommandsHint};
}

}  // namespace chokepoint::agents
