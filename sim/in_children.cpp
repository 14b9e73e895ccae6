#include "sim/in_children.h"

#include <fmt/format.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <ctime>
#include <deque>
#include <fstream>
#include <memory>
#include <new>
#include <optional>
#include <utility>

#include "base/child_process.h"
#include "scenarios/model/quantity.h"
#include "sim/child_status.h"

namespace chokepoint::sim {
namespace {

constexpr int kPollMilliseconds = 100;
constexpr const char* kReduceWork =
    "lower what multiplies: 'calls', 'retries', 'rate', 'replicas' or 'horizon'";

// A child process, and the end of the pipe that its result comes through.
struct Child {
  pid_t process;
  int pipe;
  std::shared_ptr<ChildStatus> status;
  double last_simulated_s = 0;
  double last_advance_cpu_s = 0;
  std::optional<Error> exceeded = {};  // the limit for which it was killed
};

Error failure(std::string what) { return {.code = Code::unavailable, .message = std::move(what)}; }

[[noreturn]] void be_child(const std::string& bytes, int pipe) {
  for (std::size_t sent = 0; sent < bytes.size();) {
    const ssize_t count = write(pipe, bytes.data() + sent, bytes.size() - sent);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) _exit(1);
    sent += static_cast<std::size_t>(count);
  }
  _exit(0);  // no destructors: buffers and actors belong to the parent's state
}

Result<Child> start(const std::function<std::string(std::size_t)>& work, std::size_t index) {
  void* page =
      mmap(nullptr, sizeof(ChildStatus), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (page == MAP_FAILED) return failure(fmt::format("could not start: {}", std::strerror(errno)));
  const std::shared_ptr<ChildStatus> status(
      new (page) ChildStatus, [](ChildStatus* shared) { munmap(shared, sizeof(ChildStatus)); });
  std::array<int, 2> ends{};
  if (pipe(ends.data()) != 0) {
    return failure(fmt::format("could not start: {}", std::strerror(errno)));
  }
  const pid_t process = fork_tied_child();
  if (process == 0) {
    close(ends[0]);
    attach_status(*status);
    std::set_new_handler([] { abort_run("ran out of memory", kReduceWork); });
    be_child(work(index), ends[1]);
  }
  close(ends[1]);
  if (process < 0) {
    close(ends[0]);
    return failure(fmt::format("could not start: {}", std::strerror(errno)));
  }
  return Child{.process = process, .pipe = ends[0], .status = status};
}

double resident_bytes(pid_t process) {
  double mapped_pages = 0;
  double resident_pages = 0;
  std::ifstream(fmt::format("/proc/{}/statm", process)) >> mapped_pages >> resident_pages;
  return resident_pages * static_cast<double>(sysconf(_SC_PAGESIZE));
}

double cpu_seconds(pid_t process) {
  clockid_t clock{};
  timespec time{};
  if (clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &time) != 0) return 0;
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

void enforce(const ChildLimits& limits, Child& child) {
  const double simulated_s = child.status->simulated_s;
  const double cpu_s = cpu_seconds(child.process);
  if (std::exchange(child.last_simulated_s, simulated_s) != simulated_s) {
    child.last_advance_cpu_s = cpu_s;
  }
  std::string cause;
  if (resident_bytes(child.process) > limits.memory_bytes) {
    cause = fmt::format("needed more than {} of memory",
                        format_quantity(limits.memory_bytes, v1::UNIT_BYTES));
  } else if (cpu_s - child.last_advance_cpu_s > limits.stall_s) {
    cause = fmt::format("computed for {} without progress", format_duration(limits.stall_s));
  } else {
    return;
  }
  child.exceeded = Error{
      .code = Code::unavailable,
      .message = fmt::format("{}, at {} of simulated time", cause, format_duration(simulated_s)),
      .hint = kReduceWork};
  kill(child.process, SIGKILL);
}

std::string read_all(int pipe, const std::function<void()>& on_idle) {
  std::string bytes;
  std::array<char, 1 << 16> buffer{};
  while (true) {
    pollfd readable{.fd = pipe, .events = POLLIN, .revents = 0};
    if (poll(&readable, 1, kPollMilliseconds) == 0) {
      on_idle();
      continue;
    }
    const ssize_t count = read(pipe, buffer.data(), buffer.size());
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return bytes;
    bytes.append(buffer.data(), static_cast<std::size_t>(count));
  }
}

int wait_for(pid_t process) {
  int status = 0;
  while (waitpid(process, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

Result<std::string> collect(const Child& child, const std::function<void()>& on_idle) {
  std::string bytes = read_all(child.pipe, on_idle);
  close(child.pipe);
  const int status = wait_for(child.process);
  if (child.exceeded) return *child.exceeded;
  if (child.status->message.front() != '\0') {
    return Error{.code = Code::unavailable,
                 .message = child.status->message.data(),
                 .hint = child.status->hint.data()};
  }
  if (WIFSIGNALED(status)) {
    return failure(
        fmt::format("was ended by signal {} ({})", WTERMSIG(status), strsignal(WTERMSIG(status))));
  }
  if (WEXITSTATUS(status) != 0) {
    return failure(fmt::format("ended with status {}", WEXITSTATUS(status)));
  }
  return bytes;
}

}  // namespace

void in_children(std::size_t count, unsigned workers,
                 const std::function<std::string(std::size_t)>& work,
                 const std::function<bool(std::size_t, Result<std::string>)>& done,
                 const OnProgress& progress, const ChildLimits& limits) {
  std::deque<Result<Child>> running;
  std::size_t next = 0;
  bool goes_on = true;
  if (progress && count > 0) progress({.total = count});
  for (std::size_t index = 0; index < count && goes_on; ++index) {
    while (next < count && next < index + std::max(1U, workers)) {
      running.push_back(start(work, next++));
    }
    const Result<Child>& oldest = running.front();
    const auto on_idle = [&] {
      for (Result<Child>& child : running) {
        if (child) enforce(limits, *child);
      }
      if (!progress) return;
      progress({.done = index,
                .total = count,
                .simulated_s = oldest->status->simulated_s,
                .horizon_s = oldest->status->horizon_s});
    };
    goes_on = done(index, oldest ? collect(*oldest, on_idle) : Result<std::string>(oldest.error()));
    running.pop_front();
    if (progress) progress({.done = index + 1, .total = count});
  }
  for (const Result<Child>& child : running) {
    if (!child) continue;
    kill(child->process, SIGKILL);
    close(child->pipe);
    wait_for(child->process);
  }
}

}  // namespace chokepoint::sim
