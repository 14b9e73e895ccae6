#pragma once
// Runs the user's helm or kustomize on files that nobody has reviewed.

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/interrupts.h"
#include "base/result.h"

namespace chokepoint::import::repository {

inline constexpr int kMaxToolSeconds = 60;
inline constexpr std::size_t kMaxToolOutput = std::size_t{64} << 20U;

// A private temporary folder, in which tools run. Interrupts wait until it has been removed.
class Sandbox {
 public:
  Sandbox();
  ~Sandbox();
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;

  // The path in the sandbox for a relative or absolute path.
  std::filesystem::path place_of(const std::filesystem::path& path) const;
  // These take a path as for place_of. run() reports their errors.
  void write(const std::filesystem::path& path, std::string_view content);
  void copy(const std::filesystem::path& source, const std::filesystem::path& path);

  // Returns the standard output. The program gets no shell, no sockets, an empty home and none of
  // the user's environment. With Landlock, it can read only the sandbox and installed software.
  // Errors: it exceeds the time or kMaxToolOutput, or it fails. Then the message is empty, because
  // tools quote the secrets of their input.
  Result<std::string> run(const std::filesystem::path& program,
                          const std::vector<std::string>& arguments,
                          std::chrono::milliseconds limit = std::chrono::seconds(kMaxToolSeconds));

  // The same for a program whose output follows from the files and its arguments. A gate renders
  // most units of both revisions, and of each patch, so the process remembers what has succeeded.
  Result<std::string> render(const std::filesystem::path& program,
                             const std::vector<std::string>& arguments);

  // All that the last program printed as errors. It may contain secrets, so never show it.
  const std::string& errors() const { return errors_; }

 private:
  Result<std::string> run_here(const std::filesystem::path& program,
                               const std::vector<std::string>& arguments,
                               std::chrono::milliseconds limit);

  InterruptsHeld held_;
  std::filesystem::path folder_;
  std::map<std::filesystem::path, std::string> written_;  // by their place
  std::string failure_;
  std::string errors_;
};

}  // namespace chokepoint::import::repository
