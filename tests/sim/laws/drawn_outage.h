#pragma once
// Designs as people write them, each with one fault: 3 to 40 components, 20 to 2,000 requests per
// second, and timeouts of up to a minute. They have headroom at rest, but often too little for a
// backlog or for retries.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "sim/random/stream.h"

namespace chokepoint::sim {

// Ways to write the same design. None of them can matter.
struct Rewriting {
  int idle_components = 0;  // without limits, and called by the entry
  bool has_other_names = false;
  bool is_reversed = false;  // the order of the components
  int more_minutes = 0;      // of the horizon
  double zero = 0;           // of numbers that the design writes as 0
};

class DrawnOutage {
 public:
  explicit DrawnOutage(std::uint64_t seed, const Rewriting& rewriting = {})
      : draws_(seed, 0, "test", "outage"), rewriting_(rewriting) {
    parts_.resize(static_cast<std::size_t>(log_uniform(3, 41)));
    parts_[0].load = std::round(log_uniform(20, log_uniform(100, 2000)));
    has_backlog_ = pick({true, false});
    for (std::size_t number = 1; number < parts_.size(); ++number) connect(number);
    const int timeout = has_backlog_ ? pick({5, 10, 30}) : pick({1, 2, 5, 10, 30, 60});
    std::vector<std::string> lines;
    lines.reserve(parts_.size());
    for (std::size_t number = 0; number < parts_.size(); ++number)
      lines.push_back(component(number, timeout));
    for (int number = 0; number < rewriting.idle_components; ++number)
      lines.push_back(fmt::format("  idle-{}: {{in: elsewhere, takes: 1us}}\n", number));
    if (rewriting.is_reversed) std::ranges::reverse(lines);
    const char* retries = pick({has_backlog_ ? "2" : "0", "1", "{attempts: 2, backoff: 500ms}",
                                "{attempts: 3, backoff: 1s}"});
    const int seconds = pick({20, 40, 60, 120});
    text_ = fmt::format(R"(scenario: drawn
horizon: {}min
places: [a, b, c, elsewhere]
components:
{}capabilities: {{use: {{needs: {}, slo: {{target: 99.9%, rto: 2min}}}}}}
users: {{people: {{rate: {}/s, uses: use, retries: {}}}}}
faults: {{trouble: {{at: 30s, for: {}s, {}}}}}
)",
                        5 + rewriting.more_minutes, fmt::join(lines, ""), name(0), parts_[0].load,
                        retries, seconds, fault());
  }

  const std::string& text() const { return text_; }

 private:
  struct Part {
    double load = 0;  // requests per second
    std::string type = "service";
    double hits = 0;
    std::vector<std::string> needs = {};
  };

  template <class Value>
  Value pick(std::initializer_list<Value> values) {
    return values.begin()[draws_.below(values.size())];
  }

  double log_uniform(double from, double to) {
    return from * std::pow(to / from, draws_.uniform());
  }

  std::string name(std::size_t number) const {
    return rewriting_.has_other_names ? fmt::format("part-{}", 99 - number)
                                      : fmt::format("c{}", number);
  }

  // Gives the part a type and a caller. The first parts get all requests, and later ones fewer.
  void connect(std::size_t number) {
    Part& caller = parts_[draws_.below((number + 1) / 2)];
    Part& part = parts_[number];
    const bool is_leaf = 2 * number + 1 >= parts_.size();
    part.type = is_leaf
                    ? pick({"service", "service", "database", "database", "external"})
                    : pick({"service", "service", "service", "service", "cache", "cdn", "queue"});
    if (part.type == "cache" || part.type == "cdn") part.hits = pick({0., .5, .9});
    const double calls = number < 5 ? 1 : pick({1., .3, .1, .05});
    part.load = caller.load * (1 - caller.hits) * calls;
    const char* more = pick({"", "", "", "", ", optional: true", ", parallel: true"});
    caller.needs.push_back(fmt::format("{}: {{calls: {}%{}}}", name(number), 100 * calls,
                                       caller.type == "queue" ? "" : more));
  }

  std::string capacity(const Part& part, int replicas) {
    const double utilization = pick({.15, .3, .45, .6});
    return fmt::format(", capacity: {:.0f}/s", std::max(20., part.load / replicas / utilization));
  }

  std::string service_fields(const Part& part) {
    const int replicas = pick({3, 4, 8});
    const bool has_capacity = pick({true, true, false});
    std::string fields = fmt::format(", in: [a, b{}], replicas: {}", pick({"", ", c"}), replicas);
    if (has_capacity && pick({true, false, false})) fields += fmt::format("..{}", 5 * replicas);
    if (has_capacity) fields += capacity(part, replicas);
    fields += pick({", startup: 10s", ", startup: 60s"});
    const double threads = std::max(50., std::round(part.load / replicas));
    const std::string pool = fmt::format(", threads: {}", threads);
    fields += pick<std::string>({"", "", pool, pool, pool, pool + ", backlog: 100",
                                 fmt::format(", crashes_above: {}", 4 * threads)});
    return fields;
  }

  std::string component(std::size_t number, int usual_timeout) {
    Part& part = parts_[number];
    if (part.type == "queue" && part.needs.empty()) part.type = "service";
    std::string fields = fmt::format("type: {}, takes: {}ms", part.type, pick({1, 3, 10}));
    if (number == 0 && has_backlog_) {
      fields += fmt::format(", in: [a, b], replicas: 8, threads: {}", part.load);
    } else if (part.type == "service") {
      fields += service_fields(part);
    }
    if (part.type == "database") {
      fields += capacity(part, 1);
      fields += fmt::format(", in: a, standby: {{in: b, takes: {}s}}", pick({10, 20, 45}));
    }
    if (part.type == "cache" || part.type == "queue") fields += ", in: [a, b, c], replicas: 3";
    if (part.type == "cache" || part.type == "cdn")
      fields += fmt::format(", hits: {:f}%, warm_up: 20s", 100 * (part.hits + rewriting_.zero));
    for (int idle = 0; number == 0 && idle < rewriting_.idle_components; ++idle)
      part.needs.push_back(fmt::format("idle-{}", idle));
    if (!part.needs.empty()) {
      fields +=
          fmt::format(", timeout: {}s", pick({usual_timeout, has_backlog_ ? usual_timeout : 2}));
      fields += fmt::format(", retries: {{attempts: {}, backoff: {:f}s}}, needs: [{}]",
                            pick({0, 0, 0, 1, 2}), rewriting_.zero, fmt::join(part.needs, ", "));
    }
    return fmt::format("  {}: {{{}}}\n", name(number), fields);
  }

  std::string fault() {
    if (has_backlog_) {
      const std::string hang = pick({"cut_off: ", "by: 20s, slow: ", "by: 1min, slow: "});
      return hang + name(1 + draws_.below(2));
    }
    const std::size_t number = draws_.below(std::min<std::size_t>(parts_.size(), 5));
    const std::string target = name(number);
    const std::string& type = parts_[number].type;
    if ((type == "cache" || type == "cdn") && pick({true, false})) return "empty: " + target;
    if (type == "service" && pick({true, false, false, false})) {
      return pick<std::string>({"bad_version: " + target, "share: 50%, down: " + target,
                                "by: 20x, slow: " + target + "/0", "failing: " + target + "/0"});
    }
    return pick<std::string>({"down: a", "cut_off: a", "cut_off: a, towards: b", "slow: a, by: 1s",
                              "busy: people, by: 2x", "busy: people, by: 4x", "down: " + target,
                              "cut_off: " + target, "frozen: true, cut_off: " + target,
                              "by: 20s, slow: " + target, "by: 3s, slow: " + target,
                              "failing: " + target, "share: 30%, failing: " + target});
  }

  Stream draws_;
  Rewriting rewriting_;
  bool has_backlog_ = false;  // a call hangs, and requests pile up in front of the entry
  std::vector<Part> parts_;
  std::string text_;
};

}  // namespace chokepoint::sim
