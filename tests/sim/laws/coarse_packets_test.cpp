// A large system that a slow zone overloads, so that its packets become coarse, or whose cache
// fills.
#include <fmt/format.h>

#include <cstddef>
#include <string>
#include <utility>

#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

// Each call that crosses the border of the slow zone holds a thread for a while, and retries add
// load. The database has the fewest threads.
v1::Scenario layered_shop(const std::string& fault) {
  return load(fmt::format(R"(
scenario: layers
horizon: 5min
places: [eu/a, eu/b, eu/c]
types: {{service: {{in: eu, replicas: 3, takes: 3ms, capacity: 300/s, threads: 100}}}}
components:
  gateway: {{timeout: 3s, threads: 2000, needs: front}}
  front: {{retries: 1, needs: [left, right: {{calls: 50%}}]}}
  left: {{needs: [prices, stock: {{calls: 50%}}]}}
  right: {{needs: [stock, names]}}
  prices: {{retries: 1, needs: db}}
  stock: {{needs: db}}
  names: {{takes: 1ms}}
  db: {{type: database, in: eu/a, takes: 2ms, capacity: 1500/s}}
capabilities: {{buy: gateway}}
users: {{people: {{rate: 500/s, uses: buy}}}}
faults: {{trouble: {{at: 30s, for: 2min, {}}}}}
)",
                          fault));
}

class CoarsePackets : public testing::TestWithParam<const char*> {};
INSTANTIATE_TEST_SUITE_P(Faults, CoarsePackets,
                         testing::Values("slow: eu/b, by: 900ms", "slow: eu/b, by: 150ms",
                                         "failing: eu/b, gray: true", "slow: db, by: 300ms"));

TEST_P(CoarsePackets, AgreeWithExactTraffic) {
  constexpr double kRequestsInFault = 500 * 120;
  const v1::Scenario design = layered_shop(GetParam());
  const auto records = run_forked({{design, {}}, {design, {.exact = true}}}, 2);
  ASSERT_TRUE(records[0] && records[1]);
  const auto of = [&](std::size_t run, const char* name) {
    return measure(*records[run], "capability", "buy", name).value_or(0);
  };

  EXPECT_GT(of(1, "failed") / kRequestsInFault, .2);
  EXPECT_NEAR(of(0, "failed") / kRequestsInFault, of(1, "failed") / kRequestsInFault, .05);
  EXPECT_NEAR(of(0, "downtime"), of(1, "downtime"), 60);
}

// One measure of a large system whose cache is emptied: by default, and with exact traffic.
std::pair<double, double> after_flush(const std::string& db, const char* scope, const char* subject,
                                      const char* name, int minutes_to_fill = 4) {
  const v1::Scenario design = load(fmt::format(R"(
scenario: refill
horizon: {}min
types: {{service: {{replicas: 3, takes: 3ms, capacity: 400/s}}}}
components:
  gateway: {{needs: front}}
  front: {{needs: [left, right]}}
  left: {{needs: prices}}
  right: {{needs: names}}
  names: {{}}
  prices: {{retries: {{attempts: 4, backoff: 10ms}}, needs: cache}}
  cache: {{type: cache, hits: 90%, warm_up: {}min, needs: db}}
  db: {{type: database, takes: 2ms, {}}}
capabilities: {{buy: gateway}}
users: {{people: {{rate: 400/s, uses: buy, patience: 1s}}}}
faults: {{flush: {{at: 1min, empty: cache}}}}
)",
                                               11 + minutes_to_fill, minutes_to_fill, db));
  const auto records = run_forked({{design, {}}, {design, {.exact = true}}}, 2);
  EXPECT_TRUE(records[0] && records[1]);
  return {measure(*records[0], scope, subject, name).value_or(0),
          measure(*records[1], scope, subject, name).value_or(0)};
}

TEST(ColdCache, FillsAsFastAsWithExactTrafficWhileMissesAreRetried) {
  const auto [usual, exact] =
      after_flush("capacity: 150/s, threads: 40", "capability", "buy", "failed");
  EXPECT_GT(exact, 10'000);
  EXPECT_NEAR(usual / exact, 1, .1);
}

TEST(ColdCache, EndsALongOverloadWhenExactTrafficDoes) {
  const auto [usual, exact] =
      after_flush("capacity: 80/s, threads: 40", "capability", "buy", "failed", 15);
  EXPECT_GT(exact, 100'000);
  EXPECT_NEAR(usual / exact, 1, .1);
}

TEST(ColdCache, GivesAComputedBackendTheLoadOfExactTraffic) {
  const auto [usual, exact] = after_flush("capacity: 1500/s", "component", "db", "arrived");
  EXPECT_GT(exact, 2 * .1 * 400 * 900);
  EXPECT_NEAR(usual / exact, 1, .05);
}

}  // namespace
}  // namespace chokepoint::sim
