#include "controller/run/load_generator.h"

#include <fcntl.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <system_error>
#include <utility>
#include <vector>

#include "controller/probes/command_run.h"
#include "controller/probes/one_line.h"

namespace chokepoint::controller {
namespace {

// Leaves a subshell in the process group, and then becomes the load command. The subshell reads the
// lifeline, which the kernel also closes when the controller dies. "$@" is never interpreted.
constexpr const char* kLifelineScript = R"(grace=$1; shift; exec 3<&0 </dev/null
( (trap '' TERM; read -r line <&3; kill -TERM 0; sleep "$grace"; kill -KILL 0) >/dev/null 2>&1 & )
exec "$@" 3<&-)";

constexpr int kLoadGrace = 2;       // seconds
constexpr double kUnlimited = 1e9;  // seconds

}  // namespace

LoadGenerator::LoadGenerator(const v1::LoadCommand& load) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) {
    early_end_ = "cannot make a pipe: " + std::generic_category().message(errno);
    return;
  }
  lifeline_ = Descriptor(pipe[1]);
  std::vector<std::string> words = {"/bin/sh", "-c", kLifelineScript, "chokepoint-load",
                                    std::to_string(kLoadGrace)};
  words.insert(words.end(), load.command().begin(), load.command().end());
  end_ = std::async(std::launch::async, [words = std::move(words), read_end = Descriptor(pipe[0])] {
    CommandRun command(words, {.lifeline = read_end.number(), .grace_s = kLoadGrace});
    const Deadline deadline(kUnlimited);
    return one_line(describe(command.run(deadline), deadline));
  });
}

LoadGenerator::~LoadGenerator() {
  lifeline_.reset();
  if (end_.valid()) end_.wait();
}

void LoadGenerator::stop() {
  early_end();
  lifeline_.reset();
}

const std::string& LoadGenerator::early_end() {
  const bool has_ended = lifeline_.is_open() && end_.valid() &&
                         end_.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  if (has_ended) early_end_ = end_.get();
  return early_end_;
}

}  // namespace chokepoint::controller
