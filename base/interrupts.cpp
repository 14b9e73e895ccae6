#include "base/interrupts.h"

#include <unistd.h>

#include <atomic>

#include "base/assert.h"

namespace chokepoint {
namespace {

constexpr std::size_t kMostPaths = 64;

// A signal handler may read lock-free atomics and call unlink(2), rmdir(2), write(2) and _exit(2).
std::array<std::atomic<const char*>, kMostPaths> g_unfinished{};
static_assert(std::atomic<const char*>::is_always_lock_free);

std::size_t take_slot(const char* path) {
  for (std::size_t i = 0; i < g_unfinished.size(); ++i) {
    const char* empty = nullptr;
    if (g_unfinished[i].compare_exchange_strong(empty, path)) return i;
  }
  assertion_failed("slot", "more unfinished files at once than this program writes");
}

}  // namespace

void remove_unfinished() {
  for (auto path = g_unfinished.rbegin(); path != g_unfinished.rend(); ++path) {
    const char* unfinished = path->load();
    if (unfinished != nullptr && unlink(unfinished) != 0) rmdir(unfinished);
  }
}

sigset_t interruptions() {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : kInterruptions) sigaddset(&set, signal);
  return set;
}

RemovedOnInterrupt::RemovedOnInterrupt(const std::filesystem::path& path)
    : path_(path.string()), slot_(take_slot(path_.c_str())) {}

RemovedOnInterrupt::~RemovedOnInterrupt() { g_unfinished[slot_] = nullptr; }

InterruptsHeld::InterruptsHeld() {
  const sigset_t set = interruptions();
  pthread_sigmask(SIG_BLOCK, &set, &before_);
}

InterruptsHeld::~InterruptsHeld() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

}  // namespace chokepoint
