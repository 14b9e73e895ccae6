#include "base/landlock.h"

#include <fcntl.h>
#include <linux/landlock.h>
#include <pthread.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <condition_variable>
#include <cstdint>
#include <cstdlib>
#include <future>
#include <mutex>
#include <system_error>
#include <utility>

#include "base/interrupts.h"

namespace chokepoint {
namespace {

constexpr std::uint64_t kReadRights = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
// Parsers recurse, and the default for threads can be as small as 2 MB.
constexpr std::size_t kLimitedStackBytes = std::size_t{16} << 20U;

// Hands tasks from the limited thread to the waiting one.
class Handover {
 public:
  // An empty task ends serve().
  void offer(std::packaged_task<void()> task) {
    const std::scoped_lock lock(mutex_);
    task_ = std::move(task);
    is_offered_ = true;
    offered_.notify_one();
  }

  void serve() {
    for (std::packaged_task<void()> task = take(); task.valid(); task = take()) task();
  }

 private:
  std::packaged_task<void()> take() {
    std::unique_lock lock(mutex_);
    offered_.wait(lock, [this] { return is_offered_; });
    is_offered_ = false;
    return std::move(task_);
  }

  std::mutex mutex_;
  std::condition_variable offered_;
  std::packaged_task<void()> task_;
  bool is_offered_ = false;
};

thread_local Handover* g_handover = nullptr;

bool start_thread(pthread_t& thread, std::function<void()>& body) {
  const auto call = [](void* function) -> void* {
    (*static_cast<std::function<void()>*>(function))();
    return nullptr;
  };
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, kLimitedStackBytes);
  const bool is_started = pthread_create(&thread, &attributes, call, &body) == 0;
  pthread_attr_destroy(&attributes);
  return is_started;
}

}  // namespace

ReadLimit::ReadLimit(const std::vector<std::filesystem::path>& readable) {
  if (std::getenv("CHOKEPOINT_NO_LANDLOCK") != nullptr) return;
  landlock_ruleset_attr handled{};
  handled.handled_access_fs = kReadRights;
  rules_ = Descriptor(
      static_cast<int>(::syscall(SYS_landlock_create_ruleset, &handled, sizeof(handled), 0)));
  if (!rules_.is_open()) return;
  for (const std::filesystem::path& path : readable) {
    const Descriptor place(::open(path.c_str(), O_PATH | O_CLOEXEC));
    std::error_code ignored;
    const bool is_folder = std::filesystem::is_directory(path, ignored);
    const landlock_path_beneath_attr rule{
        .allowed_access = is_folder ? kReadRights : LANDLOCK_ACCESS_FS_READ_FILE,
        .parent_fd = place.number()};
    // This also fails for pipes, which Landlock does not limit.
    ::syscall(SYS_landlock_add_rule, rules_.number(), LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
  }
}

bool ReadLimit::enforce() const {
  return !is_supported() || (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
                             ::syscall(SYS_landlock_restrict_self, rules_.number(), 0) == 0);
}

void run_limited(const ReadLimit& limit, const std::function<void()>& work) {
  if (!limit.is_supported()) return work();
  sigset_t mask;
  pthread_sigmask(SIG_SETMASK, nullptr, &mask);
  std::packaged_task<void()> task(work);
  std::future<void> done = task.get_future();
  Handover handover;
  const pthread_t waiting = pthread_self();
  std::function<void()> body = [&] {
    delegate_removal(waiting);
    pthread_sigmask(SIG_SETMASK, &mask, nullptr);
    g_handover = &handover;
    limit.enforce();  // a failure counts as a kernel without Landlock
    task();
    handover.offer({});
  };
  pthread_t thread{};
  bool is_started = false;
  {
    // Otherwise this thread would take the interrupts that the new one holds back.
    const InterruptsHeld held;
    is_started = start_thread(thread, body);
    if (is_started) {
      handover.serve();
      pthread_join(thread, nullptr);
    }
  }
  if (!is_started) task();
  done.get();
}

void run_unlimited(const std::function<void()>& work) {
  if (g_handover == nullptr) return work();
  std::packaged_task<void()> task(work);
  std::future<void> done = task.get_future();
  g_handover->offer(std::move(task));
  done.get();
}

}  // namespace chokepoint
