#pragma once
// Starts other programs. Only the agent's core, which changes users and namespaces, has its own
// way.

#include <sys/types.h>

#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace chokepoint {

struct Subprocess {
  // No shell reads them. A first word without a slash is looked for on PATH.
  std::vector<std::string> words;
  std::optional<std::vector<std::string>> environment = {};  // ours by default
  std::filesystem::path folder = {};                         // ours by default
  // Descriptors for the standard streams. -1 is /dev/null.
  int input = -1;
  int output = -1;
  int errors = -1;
  // A detached program gets its own session and process group, and no further descriptors. Any
  // other shares our terminal, but leaves Ctrl-C to us.
  bool is_detached = false;
  // What the program gets when the calling thread ends; 0 for nothing.
  int parent_death_signal = SIGKILL;
  // Runs in the child, which shares our memory until it starts the program. So it may only make
  // system calls. If it returns false, the program does not start.
  std::function<bool()> confine = {};
};

// Returns once the program runs; the caller must wait for its end. Errors, with the system's reason
// as their message: not_found, unavailable.
Result<pid_t> start_subprocess(const Subprocess& program);

struct SubprocessOptions {
  std::string_view input = {};
  bool merges_errors = false;  // into the output
  std::optional<std::chrono::milliseconds> time_limit = {};
  std::size_t most_output = std::numeric_limits<std::size_t>::max();  // of both streams together
};

struct SubprocessResult {
  enum class End : std::uint8_t { by_itself, timed_out, too_much_output, interrupted };

  End end = End::by_itself;
  bool has_succeeded = false;  // it exited with 0
  std::string output = {};
  std::string errors = {};
};

// Runs the program to its end, and collects the outputs for which it has no descriptor. A detached
// program also ends when InterruptsHeld holds an interrupt, and its whole process group ends with
// it. Errors: as above.
Result<SubprocessResult> run_subprocess(Subprocess program, const SubprocessOptions& options = {});

// The program on PATH. Relative entries do not count, because they may lead into a repository.
std::optional<std::filesystem::path> find_on_path(const std::string& name);

// The list that execve takes. It points into `texts`.
std::vector<char*> c_strings_of(const std::vector<std::string>& texts);

}  // namespace chokepoint
