#include "cli/terminal/signals.h"

#include <unistd.h>

#include <cstdio>
#include <string_view>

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

}  // namespace

void handle_signals() {
  struct sigaction action = {};
  action.sa_handler = on_interruption;
  action.sa_mask = interruptions();
  for (const int signal : kInterruptions) sigaction(signal, &action, nullptr);
  std::signal(SIGABRT, on_abort);
  std::signal(SIGXFSZ, SIG_IGN);
}

}  // namespace chokepoint::cli
