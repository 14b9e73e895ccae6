#pragma once
// A chain of one to three queues with their consumers, and one fault that builds a backlog.

#include <fmt/format.h>

#include <cstdint>
#include <initializer_list>
#include <string>

#include "sim/random/stream.h"

namespace chokepoint::sim {

// Ways to write the same pipeline. None of them can matter.
struct PipelineRewriting {
  bool has_distant_limits = false;  // that no run reaches
  bool has_single_choice = false;   // a `one_of` with one alternative, before the provider
};

class DrawnPipeline {
 public:
  explicit DrawnPipeline(std::uint64_t seed, const PipelineRewriting& rewriting = {})
      : draws_(seed, 0, "test", "pipeline"), queues_(pick({1, 2, 3})) {
    const int rate = pick({5, 20, 60});
    const bool is_limited = rewriting.has_distant_limits;
    std::string components;
    for (int number = 0; number < queues_; ++number) {
      const bool is_last = number + 1 == queues_;
      const int drawn_length = pick({0, 0, 30 * rate});
      const int length = drawn_length == 0 && is_limited ? 1'000'000'000 : drawn_length;
      components +=
          fmt::format("  q{0}: {{type: queue, takes: 1ms, needs: w{0}, queue: {{{1}}}}}\n", number,
                      length > 0 ? fmt::format("max_length: {}", length) : "");
      const int threads = pick({2, 4});
      const double load = pick({.3, .6});
      components += fmt::format(
          "  w{}: {{replicas: 2, startup: 0s, threads: {}, takes: {:.1f}ms, needs: {}{}}}\n",
          number, threads, 2000 * threads * load / rate,
          !is_last                      ? fmt::format("q{}", number + 1)
          : rewriting.has_single_choice ? "choice"
                                        : "provider",
          is_limited ? ", crashes_above: 1000000" : "");
    }
    if (rewriting.has_single_choice) components += "  choice: {one_of: [provider], takes: 0ms}\n";
    const std::string worker = fmt::format("w{}", draws_.below(queues_));
    const std::string fault = pick<std::string>(
        {"down: " + worker, "share: 80%, failing: " + worker, "by: 5x, slow: " + worker,
         "by: 2s, slow: provider", "busy: people, by: 4x"});
    text_ = fmt::format(R"(scenario: pipeline
horizon: {}min
components:
{}  provider: {{type: external, takes: 5ms{}}}
capabilities: {{send: q0}}
users: {{people: {{rate: {}/s, uses: send}}}}
faults:
  trouble: {{at: 1min, for: 10min, {}}}
)",
                        pick({13, 60}), components, is_limited ? ", rate_limit: 1000000/s" : "",
                        rate, fault);
  }

  const std::string& text() const { return text_; }
  // They are named q0, q1 and so on, and their consumers w0, w1.
  int queues() const { return queues_; }

 private:
  template <class Value>
  Value pick(std::initializer_list<Value> values) {
    return values.begin()[draws_.below(values.size())];
  }

  Stream draws_;
  int queues_;
  std::string text_;
};

}  // namespace chokepoint::sim
