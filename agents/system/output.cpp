#include "agents/system/output.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>

#include "agents/system/failure.h"
#include "base/descriptor.h"

namespace chokepoint::agents {

Result<std::string> output_of(const std::vector<std::string>& command) {
  std::vector<char*> words;
  for (const std::string& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return system_error("cannot make a pipe");
  const Descriptor reading(ends[0]);
  Descriptor writing(ends[1]);
  const pid_t child = ::fork();
  if (child < 0) return system_error("cannot start a process");
  if (child == 0) {
    ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
    ::dup2(writing.number(), STDOUT_FILENO);
    ::dup2(writing.number(), STDERR_FILENO);
    ::execv(words[0], words.data());
    ::_exit(127);
  }
  writing.reset();
  std::string said;
  std::array<char, 4096> piece{};
  for (ssize_t got = 0; (got = ::read(reading.number(), piece.data(), piece.size())) > 0;) {
    said.append(piece.data(), static_cast<std::size_t>(got));
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  said.erase(said.find_last_not_of('\n') + 1);
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return said;
  return Error{.code = Code::unavailable,
               .message = fmt::format("'{}' failed: {}", fmt::join(command, " "),
                                      said.substr(said.rfind('\n') + 1))};
}

}  // namespace chokepoint::agents
