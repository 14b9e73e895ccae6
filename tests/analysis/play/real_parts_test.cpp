// Defaults that would be kinder than the real thing.
#include <gmock/gmock.h>

#include <string>

#include "analysis/design/remedies/move.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

v1::Judgement verdict_of_parts(const std::string& text) {
  const Result<Played> played = play({load("scenario: s\n" + text)}, own_faults(), {});
  EXPECT_TRUE(played) << played.error().message;
  return played ? played->worst().record.judgement() : v1::Judgement();
}

// Eight of twelve replicas serve 80/s, and 85/s come. A fourth zone would leave nine.
TEST(RealParts, APlaceThatContainsOthersHasNoMachines) {
  const auto answer_with = [](const std::string& places) {
    return verdict_of_parts("places: " + places + R"(
components: {web: {in: west, replicas: 12, capacity: 10/s}}
capabilities: {buy: {needs: web, slo: {target: 99.9%, rto: 5min}}}
users: {people: {rate: 85/s, uses: buy}}
faults: {lost: {at: 5min, for: 20min, down: west/a}})")
        .answer();
  };
  const std::string zones = "west/a: {}, west/b: {}, west/c: {}}";
  EXPECT_EQ(answer_with("{west: {latency: 30ms}, " + zones), v1::ANSWER_FAILS);
  EXPECT_EQ(answer_with("[west, west/a, west/b, west/c]"), v1::ANSWER_FAILS);
  EXPECT_NE(answer_with("{west: {racks: 10}, " + zones), v1::ANSWER_FAILS);
}

TEST(RealParts, AMatchingEngineRunsOnceUnlessItSaysOtherwise) {
  const auto runs_once = [](const std::string& fields) {
    const v1::Scenario design =
        load("scenario: s\ncomponents: {book: {type: matching-engine" + fields + "}}");
    return move_rules::must_run_once("book", design.components().at("book"));
  };
  EXPECT_TRUE(runs_once(""));
  EXPECT_TRUE(runs_once(", replicas: 2"));
  EXPECT_FALSE(runs_once(", replicas: 3, quorum: majority"));
  EXPECT_FALSE(runs_once(", singleton: false"));
}

// Each seed is back within 25 s of the fault's end. The database is nearly full, so most seeds have
// a short blip minutes later.
TEST(RealParts, ALateBlipIsNoCollapse) {
  const v1::Judgement verdict = verdict_of_parts(R"(
horizon: 10min
components:
  web: {needs: cache}
  cache: {type: cache, startup: 10s, hits: 90%, ttl: 60s, warm_up: 5s, coalesce: true, needs: db}
  db: {replicas: 1, takes: 50ms, capacity: 19/s, shed_above: 200ms}
capabilities: {order: {needs: web, slo: {target: 90%, rto: 4min}}}
users: {people: {rate: 60/s, uses: order}}
faults: {lost: {at: 1min, for: 2min, down: cache}})");
  EXPECT_FALSE(verdict.harm().risk().is_collapse()) << verdict.reason();
}

}  // namespace
}  // namespace chokepoint::sim
