#pragma once
// One run of a team's program: without a shell, as another user, and bounded in time and output.
// The caller may be killed at any moment, so a mark on disk names what still runs.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/secret_mask.h"
#include "chokepoint/v1/journal.pb.h"

namespace chokepoint::agents {

struct BoundedRun {
  std::vector<std::string> words;
  std::vector<std::string> environment;  // NAME=VALUE; nothing else is inherited
  v1::ProcessSettings settings;
  std::filesystem::path working_folder;  // the user needs no right to the folders above it
  std::filesystem::path mark;
  double timeout_s = 0;
  bool keeps_mark = false;  // after exit code 0, for what the program has left in the background
  SecretMask secrets = {};  // hidden in RunResult::text
};

struct RunResult {
  std::optional<int> exit_code;  // absent after a signal or the timeout
  // For readers: "exit code 2: its last line", or "no end within 30 s".
  std::string text;
};

// Only after exit code 0 may the processes that the program has started live on.
RunResult run_bounded(const BoundedRun& run);

// Kills the program of a mark with all that it has started, and removes the mark. A process that
// has begun a session of its own is out of reach. Errors: those of kill_process.
Status end_marked_run(const std::filesystem::path& mark);

}  // namespace chokepoint::agents
