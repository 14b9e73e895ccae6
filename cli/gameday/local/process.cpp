#include "cli/gameday/local/process.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <thread>
#include <vector>

#include "base/descriptor.h"
#include "base/exit.h"
#include "base/program_path.h"
#include "base/system_error.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

Result<fs::path> find_program(const std::string& name) {
  std::vector<fs::path> folders = {program_path().parent_path()};
  const char* const path = std::getenv("PATH");
  std::istringstream entries(path == nullptr ? "" : path);
  for (std::string entry; std::getline(entries, entry, ':');) folders.emplace_back(entry);
  for (const fs::path& folder : folders) {
    if (folder.is_absolute() && ::access((folder / name).c_str(), X_OK) == 0) return folder / name;
  }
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

// In the child. The parent has threads, so only async-signal-safe functions are allowed.
[[noreturn]] void exec_child(char* const* words, const char* folder, int input, int log,
                             pid_t parent) {
  for (int number = 1; number < NSIG; ++number) ::signal(number, SIG_DFL);
  ::setsid();
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent || ::chdir(folder) != 0) ::_exit(1);
  ::dup2(input, STDIN_FILENO);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  ::syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::execv(words[0], words);
  ::_exit(127);
}

}  // namespace

Result<ManagedProcess> ManagedProcess::start(const Launch& launch) {
  const Result<fs::path> program = find_program(launch.program);
  if (!program) return program.error();
  const Descriptor input(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  const Descriptor log(
      ::open(launch.log.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!log.is_open()) return system_error(errno, "write", launch.log);
  std::array<std::string, 4> command = {*program, launch.command, "--config",
                                        fs::absolute(launch.config)};
  const std::array<char*, 5> words = {command[0].data(), command[1].data(), command[2].data(),
                                      command[3].data(), nullptr};
  // Blocked, so that no handler of this program runs in the child.
  sigset_t all;
  sigset_t before;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, &before);
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child == 0) {
    exec_child(words.data(), launch.working_folder.c_str(), input.number(), log.number(), parent);
  }
  const int failure = errno;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  if (child < 0) return system_error(failure, "start", *program);
  return ManagedProcess(launch, child);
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
