#include "cli/gameday/local/process.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <fstream>
#include <thread>

#include "base/descriptor.h"
#include "base/exit.h"
#include "base/program_path.h"
#include "base/subprocess.h"
#include "base/system_error.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

Result<fs::path> find_program(const std::string& name) {
  const fs::path beside = program_path().parent_path() / name;
  if (beside.is_absolute() && ::access(beside.c_str(), X_OK) == 0) return beside;
  if (const std::optional<fs::path> found = find_on_path(name)) return *found;
  return Error{.code = Code::not_found,
               .message = fmt::format("{} is neither beside this program nor on PATH", name),
               .hint = fmt::format("install the package {}, or the archive of all programs", name)};
}

// The last error of a log with its hint, or else its last line.
std::string last_log_entry(const fs::path& log) {
  std::ifstream file(log);
  std::string error;
  std::string last;
  for (std::string line; std::getline(file, line); last = line) {
    if (line.starts_with("error: ")) error = line.substr(line.find(' ') + 1);
    if (line.starts_with(" hint: ")) error += ";" + line.substr(line.find(':') + 1);
  }
  return error.empty() ? last : error;
}

}  // namespace

Result<ManagedProcess> ManagedProcess::start(const Launch& launch) {
  const Result<fs::path> program = find_program(launch.program);
  if (!program) return program.error();
  const Descriptor log(
      ::open(launch.log.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!log.is_open()) return system_error(errno, "write", launch.log);
  const Result<pid_t> child = start_subprocess(
      {.words = {*program, launch.command, "--config", fs::absolute(launch.config)},
       .folder = launch.working_folder,
       .output = log.number(),
       .errors = log.number(),
       .is_detached = true,
       .parent_death_signal = SIGTERM});
  if (child) return ManagedProcess(launch, *child);
  return Error{
      .code = Code::unavailable,
      .message = fmt::format("cannot start '{}': {}", program->string(), child.error().message)};
}

ManagedProcess::~ManagedProcess() { (void)stop(); }

bool ManagedProcess::has_ended() {
  if (pid_ < 0) return true;
  int status = 0;
  const pid_t ended = ::waitpid(pid_, &status, WNOHANG);
  if (ended == 0) return false;
  if (ended == pid_ && WIFEXITED(status)) status_ = WEXITSTATUS(status);
  pid_ = -1;
  return true;
}

Status ManagedProcess::check_running() {
  if (!has_ended()) return Ok{};
  return Error{
      .code = status_ == static_cast<int>(Exit::invalid) ? Code::invalid_input : Code::unavailable,
      .message = fmt::format("{} has ended: {}", launch_.program, last_log_entry(launch_.log)),
      .hint = fmt::format("its log is {}", launch_.log.string())};
}

Status ManagedProcess::stop() {
  if (has_ended()) return Ok{};
  ::kill(pid_, SIGTERM);
  return wait();
}

Status ManagedProcess::wait() {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point deadline = Clock::now() + std::chrono::minutes(1);
  while (!has_ended() && Clock::now() < deadline) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  const pid_t left = std::exchange(pid_, -1);
  if (left < 0 && status_ != static_cast<int>(Exit::not_reverted)) return Ok{};
  return Error{
      .code = Code::not_reverted,
      .message = left < 0 ? launch_.program + " could not revert all faults"
                          : fmt::format("{} (PID {}) does not end", launch_.program, left),
      .hint = fmt::format("a fault may still be active: run `chokepoint-agent revert` on its host, "
                          "and see {}",
                          launch_.log.string())};
}

}  // namespace chokepoint::cli
