// An outage names the feedback loop that keeps it going.
#include <gmock/gmock.h>

#include <set>

#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

std::set<std::string> loops_in(const std::string& components, const std::string& users,
                               const std::string& fault) {
  const v1::RunRecord record = simulate(
      "scenario: loop\nhorizon: 15min\ncomponents: {" + components +
      "}\ncapabilities: {use: web}\n" + "users: {people: {rate: 80/s, uses: use, patience: 2s" +
      users + "}}\nfaults: {trigger: {at: 1min, for: 1min, " + fault + "}}\n");
  EXPECT_FALSE(record.outages().empty());
  std::set<std::string> kinds;
  for (const v1::Outage& outage : record.outages()) {
    for (const v1::Loop& loop : outage.loops()) kinds.insert(loop.kind());
  }
  return kinds;
}

constexpr const char* kRush = "busy: people, by: 2x";

TEST(Loops, Retries) {
  EXPECT_THAT(loops_in("web: {capacity: 50/s}", ", retries: 2", kRush),
              testing::ElementsAre("retries"));
}

TEST(Loops, ColdCache) {
  EXPECT_THAT(loops_in("web: {hits: 90%, needs: db}, db: {capacity: 10/s}", "", "empty: web"),
              testing::ElementsAre("cold cache"));
}

TEST(Loops, HealthChecks) {
  EXPECT_THAT(loops_in("web: {capacity: 50/s, health_check: {queued: true}}", "", kRush),
              testing::ElementsAre("health checks"));
}

TEST(Loops, Restarts) {
  EXPECT_THAT(loops_in("web: {capacity: 50/s, health_check: {restarts: true}}", "", kRush),
              testing::ElementsAre("restarts"));
}

TEST(Loops, Startup) {
  EXPECT_THAT(loops_in("web: {needs: db}, db: {needs: [web: {only_for: startup}]}", "", "down: db"),
              testing::ElementsAre("startup"));
}

TEST(Loops, NoneInAPlainOverload) {
  EXPECT_THAT(loops_in("web: {capacity: 50/s}", "", kRush), testing::IsEmpty());
}

}  // namespace
}  // namespace chokepoint::sim
