// posix_spawn can neither set the parent's death signal nor confine the child. vfork is as cheap:
// it copies no memory, which matters to a controller that starts a probe every second.
#include "base/subprocess.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <system_error>
#include <utility>

#include "base/descriptor.h"
#include "base/interrupts.h"
#include "base/memory_file.h"
#include "base/split.h"

namespace chokepoint {
namespace {

struct Pipe {
  Pipe() {
    std::array<int, 2> ends = {-1, -1};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) return;
    reader = Descriptor(ends[0]);
    writer = Descriptor(ends[1]);
  }

  void read_into(std::string& content) {
    std::array<char, 65536> chunk{};
    const ssize_t count = ::read(reader.number(), chunk.data(), chunk.size());
    if (count > 0) content.append(chunk.data(), static_cast<std::size_t>(count));
    if (count == 0 || (count < 0 && errno != EINTR)) reader.reset();
  }

  Descriptor reader;
  Descriptor writer;
};

Error start_failure(int number) {
  return {.code = number == ENOENT ? Code::not_found : Code::unavailable,
          .message = std::generic_category().message(number)};
}

// All that the child needs, because it must not allocate memory.
struct ChildPlan {
  const Subprocess* program = nullptr;
  char* const* words = nullptr;
  char* const* environment = nullptr;
  pid_t parent = 0;
  int report = -1;  // the pipe for the errno of a failed start
};

bool redirect_stream(int source, int stream) {
  if (source < 0) source = ::open("/dev/null", O_RDWR | O_CLOEXEC);
  return (source == stream ? ::fcntl(stream, F_SETFD, 0) : ::dup2(source, stream)) >= 0;
}

bool prepare_child(const Subprocess& program, pid_t parent) {
  for (int number = 1; number < NSIG; ++number) (void)std::signal(number, SIG_DFL);
  if (program.is_detached) ::setsid();
  errno = EPERM;  // for the failures that are not those of a system call
  if (program.parent_death_signal != 0) {
    ::prctl(PR_SET_PDEATHSIG, program.parent_death_signal);
    if (::getppid() != parent) return false;
  }
  return redirect_stream(program.input, STDIN_FILENO) &&
         redirect_stream(program.output, STDOUT_FILENO) &&
         redirect_stream(program.errors, STDERR_FILENO) &&
         (program.folder.empty() || ::chdir(program.folder.c_str()) == 0) &&
         (!program.confine || program.confine());
}

[[noreturn]] void exec_in_child(ChildPlan plan) {
  constexpr int kReport = STDERR_FILENO + 1;
  if (prepare_child(*plan.program, plan.parent)) {
    sigset_t blocked;
    ::sigemptyset(&blocked);
    if (plan.program->is_detached) {
      ::dup3(plan.report, kReport, O_CLOEXEC);
      plan.report = kReport;
      ::closefrom(kReport + 1);
    } else {
      ::sigaddset(&blocked, SIGINT);
    }
    ::sigprocmask(SIG_SETMASK, &blocked, nullptr);
    // execvpe would also give a file that is no program to a shell.
    const auto exec = std::strchr(plan.words[0], '/') == nullptr ? ::execvpe : ::execve;
    exec(plan.words[0], plan.words, plan.environment);
  }
  const int failure = errno;
  (void)!::write(plan.report, &failure, sizeof failure);
  ::_exit(EXIT_FAILURE);
}

// Returns the child, or minus errno. Signals wait, so that none of our handlers runs in the child.
pid_t spawn_child(const ChildPlan& plan) {
  sigset_t all;
  sigset_t before;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, &before);
  // NOLINTNEXTLINE(bugprone-unsafe-functions): posix_spawn has no hook for Landlock
  const pid_t child = ::vfork();
  if (child == 0) exec_in_child(plan);
  const int failure = errno;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  return child < 0 ? -failure : child;
}

bool is_interrupt_pending() {
  sigset_t pending;
  ::sigpending(&pending);
  return std::ranges::any_of(kInterruptions,
                             [&](int number) { return ::sigismember(&pending, number) == 1; });
}

// The child stays a zombie, so that no other process can get the number of its group.
bool has_exited(pid_t child) {
  siginfo_t state{};
  return ::waitid(P_PID, static_cast<id_t>(child), &state, WEXITED | WNOHANG | WNOWAIT) != 0 ||
         state.si_pid != 0;
}

// Reads until the child ends, or must be ended.
SubprocessResult collect_outputs(pid_t child, Pipe& output, Pipe& errors,
                                 const SubprocessOptions& options, bool is_detached) {
  using End = SubprocessResult::End;
  constexpr int kPollMs = 20;
  const auto start = std::chrono::steady_clock::now();
  SubprocessResult result;
  while (result.end == End::by_itself) {
    const bool has_ended = has_exited(child);
    std::array<pollfd, 2> events = {
        {{output.reader.number(), POLLIN, 0}, {errors.reader.number(), POLLIN, 0}}};
    const bool is_open = output.reader.is_open() || errors.reader.is_open();
    const int wait_ms = is_open ? kPollMs : 1;
    if (::poll(events.data(), events.size(), has_ended ? 0 : wait_ms) == 0 && has_ended) break;
    if (events[0].revents != 0) output.read_into(result.output);
    if (events[1].revents != 0) errors.read_into(result.errors);
    if (is_detached && is_interrupt_pending()) result.end = End::interrupted;
    if (options.time_limit && std::chrono::steady_clock::now() - start > *options.time_limit)
      result.end = End::timed_out;
    if (result.output.size() + result.errors.size() > options.most_output)
      result.end = End::too_much_output;
  }
  return result;
}

}  // namespace

Result<pid_t> start_subprocess(const Subprocess& program) {
  const std::vector<char*> words = c_strings_of(program.words);
  std::vector<char*> environment;
  if (program.environment) environment = c_strings_of(*program.environment);
  Pipe report;
  if (!report.reader.is_open()) return start_failure(errno);
  const pid_t child =
      spawn_child({.program = &program,
                   .words = words.data(),
                   .environment = program.environment ? environment.data() : environ,
                   .parent = ::getpid(),
                   .report = report.writer.number()});
  if (child < 0) return start_failure(-child);
  report.writer.reset();
  int failure = 0;
  if (TEMP_FAILURE_RETRY(::read(report.reader.number(), &failure, sizeof failure)) <= 0)
    return child;
  (void)TEMP_FAILURE_RETRY(::waitpid(child, nullptr, 0));
  return start_failure(failure);
}

Result<SubprocessResult> run_subprocess(Subprocess program, const SubprocessOptions& options) {
  std::optional<MemoryFile> input;
  if (!options.input.empty()) program.input = input.emplace(options.input).descriptor();
  Pipe output;
  Pipe errors;
  if ((input && program.input < 0) || !output.reader.is_open() || !errors.reader.is_open())
    return start_failure(errno);
  if (program.output < 0) program.output = output.writer.number();
  if (program.errors < 0)
    program.errors = options.merges_errors ? program.output : errors.writer.number();
  const Result<pid_t> child = start_subprocess(program);
  if (!child) return child.error();
  output.writer.reset();
  errors.writer.reset();
  SubprocessResult result = collect_outputs(*child, output, errors, options, program.is_detached);
  const bool is_stopped = result.end != SubprocessResult::End::by_itself;
  if (program.is_detached || is_stopped) ::kill(program.is_detached ? -*child : *child, SIGKILL);
  int status = 1;
  (void)TEMP_FAILURE_RETRY(::waitpid(*child, &status, 0));
  result.has_succeeded = !is_stopped && status == 0;
  return result;
}

std::optional<std::filesystem::path> find_on_path(const std::string& name) {
  const char* const path = std::getenv("PATH");
  for (const std::string_view entry : split(path == nullptr ? "" : path, ":")) {
    std::filesystem::path program = std::filesystem::path(entry) / name;
    std::error_code ignored;
    if (program.is_absolute() && std::filesystem::is_regular_file(program, ignored) &&
        ::access(program.c_str(), X_OK) == 0) {
      return program;
    }
  }
  return std::nullopt;
}

std::vector<char*> c_strings_of(const std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (const std::string& one : texts) pointers.push_back(const_cast<char*>(one.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace chokepoint
