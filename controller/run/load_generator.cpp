#include "controller/run/load_generator.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cmath>
#include <memory>
#include <string_view>
#include <system_error>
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

constexpr double kMostTimesRate = 16;
constexpr double kMostCopies = 64;
constexpr std::string_view kRatePlaceholder = "{rate}";

bool takes_rate(const v1::LoadCommand& load) {
  return std::ranges::any_of(
      load.command(), [](const std::string& word) { return word.contains(kRatePlaceholder); });
}

std::string with_rate(std::string word, double rate) {
  for (std::size_t at = 0; (at = word.find(kRatePlaceholder, at)) != std::string::npos;)
    word.replace(at, kRatePlaceholder.size(), fmt::format("{:.12g}", rate));
  return word;
}

}  // namespace

double most_load(const v1::LoadCommand& load) {
  // Only `{rate}` or `max_rate` shows that the owner allows more than `rate`.
  const double usual = takes_rate(load) ? kMostTimesRate * load.rate() : load.rate();
  const double most = load.has_max_rate() ? load.max_rate() : usual;
  return load.rate() > 0 && takes_rate(load) ? most : std::min(most, kMostCopies * load.rate());
}

LoadGenerator::LoadGenerator(const v1::LoadCommand& load, double rate) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) {
    early_end_ = "cannot make a pipe: " + std::generic_category().message(errno);
    return;
  }
  lifeline_ = Descriptor(pipe[1]);
  std::vector<std::string> words = {"/bin/sh", "-c", kLifelineScript, "chokepoint-load",
                                    std::to_string(kLoadGrace)};
  // Without a `rate`, nothing stands for it.
  for (const std::string& word : load.command())
    words.push_back(rate > 0 ? with_rate(word, rate) : word);
  const bool is_one = takes_rate(load) || load.rate() <= 0;
  const auto read_end = std::make_shared<Descriptor>(pipe[0]);
  // Rounded down, because `rate` may be the most that is allowed.
  for (long copies = is_one ? 1 : std::max(1L, static_cast<long>(rate / load.rate())); copies > 0;
       --copies) {
    ends_.push_back(std::async(std::launch::async, [words, read_end] {
      CommandRun command(words, {.lifeline = read_end->number(), .grace_s = kLoadGrace});
      const Deadline deadline(kUnlimited);
      return one_line(describe(command.run(deadline), deadline));
    }));
  }
}

LoadGenerator::~LoadGenerator() {
  lifeline_.reset();
  for (const std::future<std::string>& end : ends_) {
    if (end.valid()) end.wait();
  }
}

void LoadGenerator::stop() {
  early_end();
  lifeline_.reset();
}

const std::string& LoadGenerator::early_end() {
  for (std::future<std::string>& end : ends_) {
    const bool has_ended = lifeline_.is_open() && end.valid() &&
                           end.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    if (has_ended) early_end_ = end.get();
  }
  return early_end_;
}

}  // namespace chokepoint::controller
