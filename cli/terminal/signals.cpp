#include "cli/terminal/signals.h"

#include <unistd.h>

#include <atomic>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <new>
#include <string_view>

#include "base/escape.h"
#include "base/exit.h"

namespace chokepoint::cli {
namespace {

constexpr int kSignalExit = 128;  // shells' convention: 128 + the signal

// CI systems send SIGINT and then SIGTERM, so two signals do not yet mean impatience.
constexpr int kMostDeferred = 2;
constexpr const char* kDefaultNotice = "\ninterrupted: nothing unfinished was kept\n";

std::atomic<const char*> current_notice = kDefaultNotice;
std::atomic<pid_t> deferring_process = 0;  // forked children do not defer
std::atomic<int> deferred_count = 0;
std::atomic<bool> cancels_on_ctrl_c = false;
std::atomic<std::int64_t> cancelled_at_ms = 0;

// Programs such as timeout(1) send one signal twice: to the process, and to its group.
bool is_first_ctrl_c() {
  constexpr std::int64_t kSameWithinMs = 200;
  timespec time{};
  clock_gettime(CLOCK_MONOTONIC, &time);
  const std::int64_t now_ms = time.tv_sec * 1000 + time.tv_nsec / 1'000'000;
  if (deferred_count++ == 0) cancelled_at_ms = now_ms;
  return now_ms - cancelled_at_ms < kSameWithinMs;
}

extern "C" void on_interruption(int signal) {
  if (signal == SIGINT && cancels_on_ctrl_c && is_first_ctrl_c()) return;
  if (deferring_process == getpid() && ++deferred_count <= kMostDeferred) return;
  remove_unfinished();
  const std::string_view said = current_notice.load();
  [[maybe_unused]] const ssize_t count = write(STDERR_FILENO, said.data(), said.size());
  _exit(kSignalExit + signal);
}

// Returns, and lets abort() go on.
extern "C" void on_abort(int) { remove_unfinished(); }

[[noreturn]] void on_out_of_memory() {
  remove_unfinished();
  constexpr std::string_view kMessage =
      "error: out of memory\n  use smaller files, fewer runs, or a machine with more memory\n";
  [[maybe_unused]] const ssize_t count = write(STDERR_FILENO, kMessage.data(), kMessage.size());
  _exit(static_cast<int>(Exit::aborted));
}

}  // namespace

void handle_signals() {
  struct sigaction action = {};
  action.sa_handler = on_interruption;
  action.sa_flags = SA_RESTART;
  action.sa_mask = interruptions();
  for (const int signal : kInterruptions) sigaction(signal, &action, nullptr);
  std::signal(SIGABRT, on_abort);
  std::set_new_handler(on_out_of_memory);
  std::signal(SIGXFSZ, SIG_IGN);
}

InterruptionNotice::~InterruptionNotice() { current_notice = kDefaultNotice; }

void InterruptionNotice::set(const std::string& text) {
  std::string notice = "\ninterrupted: " + escape_line(text) + "\n";
  if (!texts_.empty() && texts_.back() == notice) return;
  current_notice = texts_.emplace_back(std::move(notice)).c_str();
}

DeferredInterruptions::DeferredInterruptions() {
  deferred_count = 0;
  deferring_process = getpid();
  struct sigaction ignore = {};
  ignore.sa_handler = SIG_IGN;
  sigaction(SIGPIPE, &ignore, &on_broken_pipe_);
}

DeferredInterruptions::~DeferredInterruptions() {
  deferring_process = 0;
  deferred_count = 0;
  sigaction(SIGPIPE, &on_broken_pipe_, nullptr);
}

CancelOnCtrlC::CancelOnCtrlC() { cancels_on_ctrl_c = true; }

CancelOnCtrlC::~CancelOnCtrlC() {
  cancels_on_ctrl_c = false;
  deferred_count = 0;
}

bool is_interrupted() { return deferred_count > 0; }

bool is_interrupted_twice() { return deferred_count > 1; }

}  // namespace chokepoint::cli
