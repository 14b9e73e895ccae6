#pragma once
// Keeps an interrupted program from leaving unfinished files.

#include <array>
#include <csignal>
#include <filesystem>
#include <string>

namespace chokepoint {

inline constexpr std::array kInterruptions = {SIGINT, SIGTERM, SIGHUP};

// kInterruptions as a signal set.
sigset_t interruptions();

// Removes the paths of all RemovedOnInterrupt objects. Async-signal-safe.
void remove_unfinished();

// While this lives, an interruption removes the file or the empty folder at `path`. With
// `Extent::tree`, it removes the folder with all its content.
class RemovedOnInterrupt {
 public:
  enum class Extent : bool { entry, tree };

  explicit RemovedOnInterrupt(const std::filesystem::path& path, Extent extent = Extent::entry);
  ~RemovedOnInterrupt();
  RemovedOnInterrupt(const RemovedOnInterrupt&) = delete;
  RemovedOnInterrupt& operator=(const RemovedOnInterrupt&) = delete;

 private:
  const std::string path_;
  std::size_t slot_;
};

// From now on, `remove_unfinished` lets `helper` do its work for this thread, which may not open
// the folders of a tree. The helper must outlive this thread.
void delegate_removal(pthread_t helper);

// While this lives, interruptions wait: what stands between is done as a whole or not at all.
class InterruptsHeld {
 public:
  InterruptsHeld();
  ~InterruptsHeld();
  InterruptsHeld(const InterruptsHeld&) = delete;
  InterruptsHeld& operator=(const InterruptsHeld&) = delete;

 private:
  sigset_t before_{};
};

}  // namespace chokepoint
