#pragma once
// A controller or an agent that runs only as long as the command that started it.

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>
#include <utility>

#include "base/result.h"

namespace chokepoint::cli {

class ManagedProcess {
 public:
  struct Launch {
    std::string program;  // looked for beside this program, then on PATH
    std::filesystem::path config;
    std::filesystem::path working_folder;
    std::filesystem::path log;  // replaced
    std::string command = "run";
  };

  // Runs `PROGRAM COMMAND --config CONFIG` in a new session, so that Ctrl-C does not reach it. It
  // gets SIGTERM when the calling thread ends, even by SIGKILL. Errors: not_found, unavailable.
  static Result<ManagedProcess> start(const Launch& launch);

  ManagedProcess(ManagedProcess&& other) noexcept
      : launch_(std::move(other.launch_)),
        pid_(std::exchange(other.pid_, -1)),
        status_(other.status_) {}
  ManagedProcess& operator=(ManagedProcess&&) = delete;
  ~ManagedProcess();

  // An error with the end of its log once it has ended.
  Status check_running();

  // Waits for up to a minute. Error: it does not end, or it could not revert all faults.
  Status wait();
  // Sends SIGTERM first. It never kills: the process may still be reverting.
  Status stop();

  // Absent while it runs, and after a signal has ended it.
  std::optional<int> exit_code() const { return status_; }

 private:
  ManagedProcess(Launch launch, pid_t pid) : launch_(std::move(launch)), pid_(pid) {}
  bool has_ended();

  Launch launch_;
  pid_t pid_;  // -1 after its end
  std::optional<int> status_;
};

}  // namespace chokepoint::cli
