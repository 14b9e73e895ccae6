#include "agents/system/bounded_run.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <string_view>
#include <system_error>

#include "agents/system/process.h"
#include "agents/system/process_settings.h"
#include "agents/system/replace_file.h"
#include "agents/system/step.h"
#include "base/descriptor.h"
#include "base/escape.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

constexpr std::size_t kKeptOutput = 8192;  // bytes at its end
constexpr std::size_t kShownOutput = 300;
constexpr int kNotRun = 127;  // as in a shell

// A change of the user clears the signal, so it is set twice.
void die_with(pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(kNotRun);
}

[[noreturn]] void exec_in_child(const BoundedRun& run, int output, pid_t parent) {
  die_with(parent);
  ::setsid();
  write_mark(run.mark);
  ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  ::syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  listen_to_all_signals();
  int why = ::chdir(run.working_folder.c_str()) == 0 ? take_on(run.settings) : errno;
  die_with(parent);
  if (why == 0) {
    ::execve(run.words.front().c_str(), pointers_to(run.words).data(),
             pointers_to(run.environment).data());
    why = errno;
  }
  const std::string text =
      fmt::format("cannot run {}: {}", run.words.front(), std::generic_category().message(why));
  (void)!::write(STDERR_FILENO, text.data(), text.size());
  ::_exit(kNotRun);
}

// False at the end of the output.
bool read_tail(int pipe, std::string& tail) {
  std::array<char, 65536> piece{};
  const ssize_t got = ::read(pipe, piece.data(), piece.size());
  if (got <= 0) return got < 0;
  tail.append(piece.data(), static_cast<std::size_t>(got));
  if (tail.size() > kKeptOutput) tail.erase(0, tail.size() - kKeptOutput);
  return true;
}

// False at the timeout.
bool wait_for_end(pid_t child, int output, double timeout_s, std::string& tail) {
  using Clock = std::chrono::steady_clock;
  const Descriptor process(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
  std::array<pollfd, 2> events{{{.fd = process.number(), .events = POLLIN, .revents = 0},
                                {.fd = output, .events = POLLIN, .revents = 0}}};
  const auto end = Clock::now() + std::chrono::duration<double>(timeout_s);
  while (events[0].revents == 0) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - Clock::now()).count();
    if (left <= 0) return false;
    ::poll(events.data(), events.size(), static_cast<int>(left));
    if (events[1].fd >= 0 && !read_tail(output, tail)) events[1].fd = -1;
  }
  return true;
}

// Protocol Buffers refuse texts that are not UTF-8, and the tail can begin within a character.
std::string last_line_of(std::string tail, const SecretMask& secrets) {
  tail.erase(tail.find_last_not_of(" \r\n") + 1);
  // A cut could make a secret unrecognisable, so it comes last.
  tail = secrets.masked_output(tail);
  tail.erase(0, tail.rfind('\n') + 1);
  return escape_line(
      std::string_view(tail).substr(tail.size() - std::min(tail.size(), kShownOutput)));
}

}  // namespace

RunResult run_bounded(const BoundedRun& run) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return {{}, "no pipe can be made"};
  const Descriptor reading(ends[0]);
  Descriptor writing(ends[1]);
  ::fcntl(reading.number(), F_SETFL, O_NONBLOCK);
  const pid_t parent = ::getpid();
  step("command: start");
  const pid_t child = ::fork();
  if (child < 0) return {{}, "no process can be started"};
  if (child == 0) exec_in_child(run, writing.number(), parent);
  writing.reset();
  step("command: runs");
  std::string tail;
  const bool has_ended = wait_for_end(child, reading.number(), run.timeout_s, tail);
  int status = 0;
  if (has_ended) ::waitpid(child, &status, 0);
  if (has_ended && status == 0) {
    if (!run.keeps_mark) (void)remove_file(run.mark);
  } else {
    if (!has_ended) ::kill(child, SIGKILL);  // it may have written no mark
    (void)end_marked_run(run.mark);
    if (!has_ended) ::waitpid(child, nullptr, WNOHANG);
  }
  step("command: ended");
  const std::string line = last_line_of(tail, run.secrets);
  const std::string said = line.empty() ? "" : ": " + line;
  if (!has_ended) return {{}, "no end within " + exact_duration(run.timeout_s) + said};
  if (!WIFEXITED(status)) return {{}, fmt::format("signal {}{}", WTERMSIG(status), said)};
  return {WEXITSTATUS(status), fmt::format("exit code {}{}", WEXITSTATUS(status), said)};
}

Status end_marked_run(const std::filesystem::path& mark) {
  const std::optional<v1::ProcessIdentity> leader = read_mark(mark);
  // A member may start another while it is being killed.
  for (bool is_left = leader.has_value(); is_left;) {
    const std::vector<v1::ProcessIdentity> members = session_of(*leader);
    for (const v1::ProcessIdentity& member : members) (void)send_if_there(member, SIGKILL);
    for (const v1::ProcessIdentity& member : members) {
      if (Status killed = kill_process(member); !killed) return killed;
    }
    is_left = !members.empty();
  }
  return remove_file(mark);
}

}  // namespace chokepoint::agents
