#include "cli/gameday/cluster/kubectl.h"

#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <sstream>
#include <thread>
#include <utility>

#include "base/memory_file.h"
#include "base/subprocess.h"
#include "cli/terminal/signals.h"

namespace chokepoint::cli {
namespace {

Error kubectl_not_started(const Error& cause) {
  if (cause.code != Code::not_found)
    return {.code = Code::unavailable, .message = "cannot run kubectl: " + cause.message};
  return {.code = Code::not_found,
          .message = "there is no kubectl on PATH",
          .hint = "install it, and choose the staging cluster as its context"};
}

Error kubectl_failure(const std::string& errors) {
  std::istringstream lines(errors);
  std::string last = "it failed without a word";
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty()) last = line;
  }
  return {.code = Code::unavailable,
          .message = "kubectl: " + last,
          .hint = "check its context: kubectl config current-context"};
}

}  // namespace

Result<std::string> kubectl(const KubectlWords& words, const std::string& input) {
  Subprocess program{.words = words};
  program.words.insert(program.words.begin(), "kubectl");
  Result<SubprocessResult> run = run_subprocess(std::move(program), {.input = input});
  if (!run) return kubectl_not_started(run.error());
  if (!run->has_succeeded) return kubectl_failure(run->errors);
  return std::move(run->output);
}

Result<std::string> PortForward::start(const std::string& space, const std::string& target,
                                       int port) {
  constexpr std::string_view kAnnouncement = "Forwarding from ";
  stop();
  const MemoryFile output;
  const MemoryFile errors;
  const Result<pid_t> started =
      start_subprocess({.words = {"kubectl", "port-forward", "--namespace=" + space,
                                  "--address=127.0.0.1", target, fmt::format(":{}", port)},
                        .output = output.descriptor(),
                        .errors = errors.descriptor(),
                        .is_detached = true});
  if (!started) return kubectl_not_started(started.error());
  process_ = *started;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (!is_interrupted() && std::chrono::steady_clock::now() < deadline) {
    const std::string said = output.content();
    const std::size_t begin = said.find(kAnnouncement);
    const std::size_t end = said.find(" ->", begin);
    if (begin != std::string::npos && end != std::string::npos)
      return said.substr(begin + kAnnouncement.size(), end - begin - kAnnouncement.size());
    if (::waitpid(process_, nullptr, WNOHANG) == process_) {
      process_ = -1;
      return kubectl_failure(errors.content());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  return Error{.code = Code::unavailable, .message = "kubectl forwards no port to the controller"};
}

void PortForward::stop() {
  if (process_ <= 0) return;
  ::kill(process_, SIGKILL);
  (void)TEMP_FAILURE_RETRY(::waitpid(process_, nullptr, 0));
  process_ = -1;
}

}  // namespace chokepoint::cli
