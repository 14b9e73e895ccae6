#include "cli/terminal/signals.h"

#include <unistd.h>

#include <cstdio>
#include <new>
#include <string_view>

#include "base/exit.h"

namespace chokepoint::cli {
namespace {

constexpr int kSignalExit = 128;  // shells' convention: 128 + the signal

extern "C" void on_interruption(int signal) {
  remove_unfinished();
  constexpr std::string_view kSaid = "\ninterrupted: nothing unfinished was kept\n";
  [[maybe_unused]] const ssize_t count = write(STDERR_FILENO, kSaid.data(), kSaid.size());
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
  action.sa_mask = interruptions();
  for (const int signal : kInterruptions) sigaction(signal, &action, nullptr);
  std::signal(SIGABRT, on_abort);
  std::set_new_handler(on_out_of_memory);
  std::signal(SIGXFSZ, SIG_IGN);
}

}  // namespace chokepoint::cli
