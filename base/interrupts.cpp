#include "base/interrupts.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <atomic>
#include <string_view>

#include "base/assert.h"

namespace chokepoint {
namespace {

constexpr std::size_t kMostPaths = 64;

// A signal handler may read lock-free atomics and call unlink(2), rmdir(2), write(2) and _exit(2).
std::array<std::atomic<const char*>, kMostPaths> g_unfinished{};
std::array<std::atomic<bool>, kMostPaths> g_is_tree{};
static_assert(std::atomic<const char*>::is_always_lock_free);

std::size_t take_slot(const char* path) {
  for (std::size_t i = 0; i < g_unfinished.size(); ++i) {
    const char* empty = nullptr;
    if (g_unfinished[i].compare_exchange_strong(empty, path)) return i;
  }
  assertion_failed("slot", "more unfinished files at once than this program writes");
}

// Uses only system calls, because readdir(3) allocates. It follows no link.
void remove_tree(int parent, const char* name) {
  if (unlinkat(parent, name, 0) == 0) return;
  const int folder = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (folder < 0) return;
  alignas(dirent64) std::array<char, 1024> entries{};
  for (ssize_t size = 0; (size = getdents64(folder, entries.data(), entries.size())) > 0;) {
    for (ssize_t offset = 0; offset < size;) {
      const auto* entry = reinterpret_cast<const dirent64*>(entries.data() + offset);
      offset += entry->d_reclen;
      if (const std::string_view inner = entry->d_name; inner != "." && inner != "..")
        remove_tree(folder, entry->d_name);
    }
  }
  close(folder);
  unlinkat(parent, name, AT_REMOVEDIR);
}

struct Helper {
  pthread_t thread = {};
  pid_t process = 0;  // a forked child lacks the thread
};

thread_local Helper g_helper;
std::atomic<bool> g_is_removed = false;

extern "C" void on_removal_request(int) {
  remove_unfinished();
  g_is_removed = true;
}

// Waits at most ten seconds.
void ask_helper() {
  g_is_removed = false;
  if (pthread_kill(g_helper.thread, SIGRTMIN) != 0) return;
  for (int round = 0; round < 1000 && !g_is_removed; ++round) poll(nullptr, 0, 10);
}

}  // namespace

void delegate_removal(pthread_t helper) {
  std::signal(SIGRTMIN, on_removal_request);
  g_helper = {helper, getpid()};
}

void remove_unfinished() {
  if (g_helper.process == getpid()) ask_helper();
  for (std::size_t slot = kMostPaths; slot-- > 0;) {
    const char* unfinished = g_unfinished[slot].load();
    if (unfinished == nullptr) continue;
    if (g_is_tree[slot]) {
      remove_tree(AT_FDCWD, unfinished);
    } else if (unlink(unfinished) != 0) {
      rmdir(unfinished);
    }
  }
}

sigset_t interruptions() {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : kInterruptions) sigaddset(&set, signal);
  return set;
}

RemovedOnInterrupt::RemovedOnInterrupt(const std::filesystem::path& path, Extent extent)
    : path_(path.string()), slot_(take_slot(path_.c_str())) {
  g_is_tree[slot_] = extent == Extent::tree;
}

RemovedOnInterrupt::~RemovedOnInterrupt() {
  g_is_tree[slot_] = false;
  g_unfinished[slot_] = nullptr;
}

InterruptsHeld::InterruptsHeld() {
  const sigset_t set = interruptions();
  pthread_sigmask(SIG_BLOCK, &set, &before_);
}

InterruptsHeld::~InterruptsHeld() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

}  // namespace chokepoint
