// Small systems in trouble: the usual answer must be that of exact traffic, in which each request
// travels alone.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "sim/random/stream.h"
#include "tests/further.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr const char* kCapabilities[] = {"buy", "look"};

class DrawnSystem {
 public:
  explicit DrawnSystem(std::uint64_t seed) : draws_(seed, 0, "test", "system") {}

  // A few services in a row, users who may retry, and one fault from minute 2 to minute 5.
  std::string text() {
    const double rate = one_of({50., 150., 500.});
    const std::uint64_t services = 1 + draws_.below(3);
    std::string components;
    for (std::uint64_t number = 0; number < services; ++number) {
      components += service(number, rate, number + 1 < services);
    }
    const std::string hit = fmt::format("s{}", draws_.below(services));
    const std::string fault = one_of({std::string("down: a"), "down: " + hit,
                                      fmt::format("slow: {}, by: {}x", hit, one_of({1.3, 2., 4.})),
                                      fmt::format("busy: people, by: {}x", one_of({1.5, 3.}))});
    std::string retries;
    if (draws_.uniform() >= .4) {
      const int jitter = one_of({0, 100});
      const int attempts = one_of({1, 3});
      retries =
          fmt::format(", retries: {{attempts: {}, backoff: 1s, jitter: {}%}}", attempts, jitter);
    }
    return fmt::format(R"(
scenario: in-trouble
horizon: 10min
places: [a, b]
components:
{}capabilities: {{buy: s0, look: s0}}
users: {{people: {{rate: {}/s, uses: {{buy: 25%, look: 75%}}, patience: {}s{}}}}}
faults: {{trouble: {{at: 2min, for: 3min, {}}}}}
)",
                       components, rate, one_of({1, 3, 10}), retries, fault);
  }

 private:
  template <class Value>
  Value one_of(std::initializer_list<Value> values) {
    return values.begin()[draws_.below(values.size())];
  }

  // Four replicas that are busy for 50 to 95 % of the time.
  std::string service(std::uint64_t number, double rate, bool has_next) {
    const double work = one_of({.010, .025, .060});
    const double capacity = rate / 4 / (.5 + .45 * draws_.uniform());
    const double workers = std::max(1., std::round(capacity * work));
    std::string more =
        one_of<std::string>({"", "", fmt::format(", queue_limit: {}", one_of({10, 40}) * workers),
                             fmt::format(", threads: {}", one_of({10, 40}) * workers),
                             fmt::format(", shed_above: {}ms", one_of({100, 1000}))});
    if (has_next) {
      const std::string retries =
          draws_.uniform() < .5
              ? fmt::format(", retries: {{attempts: {}, backoff: 200ms}}", one_of({1, 3}))
              : "";
      const int timeout = one_of({300, 1000, 4000});
      more += fmt::format(", needs: [s{}: {{timeout: {}ms{}}}]", number + 1, timeout, retries);
    }
    return fmt::format(
        "  s{}: {{in: [a, b], replicas: 4, startup: 5s, takes: {}ms, "
        "capacity: {:.3f}/s{}}}\n",
        number, 1000 * work, capacity, more);
  }

  Stream draws_;
};

// For each capability: success during the fault and after it, in units of 5 points, and the outage
// in minutes.
std::vector<double> answer(const v1::RunRecord& record) {
  std::vector<double> numbers;
  for (const char* capability : kCapabilities) {
    const std::vector<double> requested = column(record, capability, "requested");
    const std::vector<double> succeeded = column(record, capability, "succeeded");
    const double step = record.samples().step_s();
    for (const auto& [from, to] : {std::pair{120., 300.}, std::pair{300., 600.}}) {
      const auto sum = [&](const std::vector<double>& values) {
        const auto at = [&](double time) { return values.begin() + std::lround(time / step); };
        return std::accumulate(at(from), at(to), 0.);
      };
      numbers.push_back(20 * sum(succeeded) / sum(requested));
    }
    numbers.push_back(*measure(record, "capability", capability, "outage") / 60);
  }
  return numbers;
}

bool differ(const std::vector<double>& one, const std::vector<double>& other) {
  return !std::ranges::equal(one, other, [](double a, double b) { return std::abs(a - b) <= 1; });
}

std::vector<std::vector<double>> answers(const std::vector<std::uint64_t>& systems,
                                         const RunOptions& options) {
  std::vector<Job> jobs;
  for (const std::uint64_t system : systems) {
    jobs.push_back({.scenario = load(DrawnSystem(system).text()), .options = options});
  }
  std::vector<std::vector<double>> numbers;
  for (const auto& record : run_forked(jobs, 2)) numbers.push_back(answer(*record));
  return numbers;
}

// Some systems stand on a knife edge, where exact runs with other seeds differ too. So it is enough
// to agree with one of them.
TEST(Overload, TheUsualAnswerIsThatOfExactTraffic) {
  std::vector<std::uint64_t> wrong(usual_or_further(15, 40));
  std::iota(wrong.begin(), wrong.end(), 1);
  for (const std::uint64_t seed : {1, 2, 3}) {
    const auto usual = answers(wrong, {});
    const auto exact = answers(wrong, {.seed = seed, .exact = true});
    std::vector<std::uint64_t> still_wrong;
    for (std::size_t index = 0; index < wrong.size(); ++index) {
      if (differ(usual[index], exact[index])) still_wrong.push_back(wrong[index]);
    }
    wrong = still_wrong;
  }

  EXPECT_EQ(wrong, std::vector<std::uint64_t>()) << DrawnSystem(wrong.back()).text();
}

// Everybody waits almost as long as they are patient, so a little more changes the verdict.
TEST(Overload, LetsNobodyWaitLongerThanAFullQueueTakes) {
  const auto success_with = [](const char* patience, bool is_exact) {
    const v1::Scenario scenario = load(fmt::format(R"(
scenario: full-queue
horizon: 5min
components: {{web: {{replicas: 4, capacity: 200/s, takes: 20ms, queue_limit: 200}}}}
capabilities: {{buy: web, look: web}}
users: {{people: {{rate: 1000/s, uses: {{buy: 25%, look: 75%}}, patience: {}}}}}
)",
                                                   patience));
    const auto record = run_forked({{.scenario = scenario, .options = {.exact = is_exact}}}, 1)[0];
    return *measure(*record, "capability", "buy", "success_ratio");
  };

  EXPECT_NEAR(success_with("1030ms", true), .8, .01);
  EXPECT_NEAR(success_with("1030ms", false), .8, .01);
  EXPECT_LT(success_with("990ms", true), .02);
  EXPECT_LT(success_with("990ms", false), .02);
}

// Twenty threads for each worker hold the work of exactly one second.
TEST(Overload, LetsNobodyWaitLongerThanAllThreadsTake) {
  const auto success_with = [](const char* patience, bool is_exact) {
    const v1::Scenario scenario = load(fmt::format(R"(
scenario: full-threads
horizon: 2min
components: {{web: {{replicas: 4, capacity: 200/s, takes: 50ms, threads: 200, backlog: 0}}}}
capabilities: {{buy: web, look: web}}
users: {{people: {{rate: 1600/s, uses: {{buy: 25%, look: 75%}}, patience: {}}}}}
)",
                                                   patience));
    const auto record = run_forked({{.scenario = scenario, .options = {.exact = is_exact}}}, 1)[0];
    return *measure(*record, "capability", "look", "success_ratio");
  };

  for (const bool is_exact : {true, false}) {
    EXPECT_NEAR(success_with("1s", is_exact), .5, .02) << is_exact;
    EXPECT_LT(success_with("900ms", is_exact), .02) << is_exact;
  }
}

// A replica that returns alone gets all requests, and is ejected again. The system recovers when
// three return together, so their phases must not drift apart.
TEST(Overload, EjectedReplicasReturnTogether) {
  for (const v1::RunRecord& record : simulate_all(R"(
scenario: ejected-in-turn
horizon: 10min
places: [a, b]
components:
  s0: {in: [a, b], replicas: 4, takes: 5ms, capacity: 400/s, threads: 200, backlog: 0, needs: s1,
       ejects: {after: 1, within: 10s, for: 10s, errors: false}}
  s1: {in: [a, b], replicas: 4, takes: 5ms, capacity: 400/s}
capabilities: {buy: s0, look: s0}
users: {people: {rate: 1000/s, uses: {buy: 20%, look: 80%}, patience: 1s}}
faults: {trouble: {at: 3min, for: 4min, slow: s0, by: 800ms}}
)",
                                                  10)) {
    EXPECT_LT(*measure(record, "capability", "look", "outage"), 6.5 * 60) << record.seed();
  }
}

}  // namespace
}  // namespace chokepoint::sim
