#include "sim/child_status.h"

#include <fmt/format.h>
#include <unistd.h>

#include "base/exit.h"

namespace chokepoint::sim {
namespace {

ChildStatus* g_status = nullptr;

}  // namespace

void attach_status(ChildStatus& status) { g_status = &status; }

void report_clock(double simulated_s, double horizon_s) {
  if (g_status == nullptr) return;
  g_status->simulated_s.store(simulated_s, std::memory_order_relaxed);
  g_status->horizon_s.store(horizon_s, std::memory_order_relaxed);
}

void abort_run(std::string_view message, std::string_view hint) {
  if (g_status == nullptr) {
    fmt::print(stderr, "error: the run {}\n  {}\n", message, hint);
  } else {
    message.copy(g_status->message.data(), g_status->message.size() - 1);
    hint.copy(g_status->hint.data(), g_status->hint.size() - 1);
  }
  _exit(static_cast<int>(Exit::aborted));
}

}  // namespace chokepoint::sim
