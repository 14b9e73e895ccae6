#include "controller/pki/folder_lock.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <cerrno>
#include <chrono>
#include <thread>

#include "base/system_error.h"

namespace chokepoint::controller::pki {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kBetweenTries{20};
constexpr int kMostTries = 250;

}  // namespace

Result<FolderLock> FolderLock::take(const fs::path& folder) {
  const int opened = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (opened < 0) return system_error(errno, "open", folder);
  FolderLock lock(opened);
  for (int tries = 0; ::flock(opened, LOCK_EX | LOCK_NB) != 0; ++tries) {
    if (errno != EWOULDBLOCK) return system_error(errno, "lock", folder);
    if (tries == kMostTries) {
      return Error{.code = Code::conflict,
                   .message = fmt::format("another program is at work in '{}'", folder.string()),
                   .hint = "wait until it has ended"};
    }
    std::this_thread::sleep_for(kBetweenTries);
  }
  return lock;
}

}  // namespace chokepoint::controller::pki
