#include "gameday/plan/exposure.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/gameday/plan/plan_sources.h"

namespace chokepoint::controller {
namespace {

constexpr const char* kExposed = R"(
scenario: wiki
places: [a, b, c]
components:
  web: {in: [a, b, c], needs: {db: {optional: true}}}
  db: {type: database, in: a, standby: b}
  search: {in: c}
capabilities: {edit: web, find: search}
)";

v1::RunRecord run_hitting(const std::string& target, v1::State state, double amount = 1) {
  v1::RunRecord run;
  v1::Injection& injection = *run.add_injections();
  injection.set_target(target);
  injection.set_state(state);
  injection.set_amount(amount);
  return run;
}

TEST(Exposure, FollowsAllNeedsAndPlaces) {
  const v1::Scenario scenario = loaded(kExposed);

  EXPECT_TRUE(can_harm(scenario, run_hitting("db", v1::STATE_SLOW), "edit"));
  EXPECT_TRUE(can_harm(scenario, run_hitting("c", v1::STATE_DOWN), "find"));
  EXPECT_FALSE(can_harm(scenario, run_hitting("db", v1::STATE_DOWN), "find"));
  EXPECT_FALSE(can_harm(scenario, run_hitting("a", v1::STATE_DOWN), "find"));
}

TEST(Exposure, OfWritesNeedsAFaultThatCanStopTheirStore) {
  const auto can_lose = [](const v1::RunRecord& run) {
    return can_lose_writes(loaded(kExposed), run, "edit");
  };
  EXPECT_TRUE(can_lose(run_hitting("a", v1::STATE_CUT_OFF)));
  EXPECT_TRUE(can_lose(run_hitting("b", v1::STATE_DOWN)));
  EXPECT_TRUE(can_lose(run_hitting("db", v1::STATE_SLOW, 5)));
  EXPECT_FALSE(can_lose(run_hitting("db", v1::STATE_SLOW, 0.03)));
  EXPECT_FALSE(can_lose(run_hitting("c", v1::STATE_DOWN)));
  EXPECT_FALSE(can_lose(run_hitting("web", v1::STATE_FAILING)));
}

}  // namespace
}  // namespace chokepoint::controller
