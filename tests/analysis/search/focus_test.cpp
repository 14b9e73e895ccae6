#include <gtest/gtest.h>

#include <cstdint>

#include "analysis/play/outcomes/outcome_judge.h"
#include "analysis/play/ranges/range_judge.h"
#include "analysis/play/trials/trials.h"
#include "analysis/search/review/event_table.h"
#include "analysis/search/search.h"
#include "analysis/search/trial_harms.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr const char* kTightShop = R"(
scenario: shop
places: [a, b, c]
components:
  web: {in: [a, b, c], capacity: 25/s, timeout: 1s, needs: [db, pay]}
  db: {type: database, in: a, standby: {in: b, takes: 3min}}
  pay: {type: external}
capabilities: {buy: web}
users: {people: {rate: 60/s, uses: buy}}
)";

TEST(Focus, ARunThatEndsEarlyDoesNotExtendAFailover) {
  Failures lost(1);
  lost[0].set_kind("component");
  lost[0].set_name("db");
  const auto lost_seconds = [&](double spare_work) {
    return try_failures(load(kTightShop), {lost}, {}, spare_work)->front().capabilities(0).lost_s();
  };
  EXPECT_NEAR(lost_seconds(1e-9), lost_seconds(kPlayToEnd), 5);
}

TEST(Focus, OnlyAWholeRunShowsThatNoGuessEndsAnOverload) {
  const v1::Scenario design = load(kTightShop);
  const Failures zone = {candidate(kinds::kPlace, "c")};
  const OutcomeJudge judge(design);
  const SearchOptions options;
  TrialRunner runner(design, judge.view().dependencies, options);
  ASSERT_TRUE(runner.run_baseline());
  const TryProbes no_probes;
  const RangeJudge ranges(judge.view(), no_probes);
  for (const double spare_work : {1e-9, kPlayToEnd}) {
    const v1::SearchRun run = runner.run({zone}, spare_work)->front();
    ASSERT_TRUE(run.harm().capabilities(0).until_repaired());
    EXPECT_EQ(run.harm().is_extrapolated(), spare_work < kPlayToEnd);
    EXPECT_EQ(ranges.needs_runs(judge.outcome_of(zone, run)), spare_work < kPlayToEnd);
  }
}

TEST(Focus, ALimitOnTheRunsAlsoLimitsThoseForConditions) {
  const v1::Scenario design = load(R"(
scenario: choices
components: {web: {needs: any}, any: {one_of: [left, right]}, left: {}, right: {}}
capabilities: {use: web}
)");
  const auto gray_row = [&](std::uint64_t max_runs) {
    return *row_of(*search(design, {.max_failures = 1,
                                    .max_runs = max_runs,
                                    .limits = LimitDepth::all,
                                    .depth = SearchDepth::findings}),
                   "gray");
  };
  const v1::EventVerdict limited = gray_row(1);
  EXPECT_EQ(limited.answer(), v1::ANSWER_UNKNOWN);
  EXPECT_TRUE(limited.conditions().empty());
  EXPECT_FALSE(gray_row(100).conditions().empty());
}

TEST(Focus, PlaysTheFirstFindingToItsEndOnAnyNumberOfWorkers) {
  // The retries make runs so costly that some end early.
  const v1::Scenario design = load(kTightShop, {.overrides = {"users.people.retries=3"}});
  const v1::SearchReport alone = *search(design, {.max_failures = 1});
  EXPECT_TRUE(alone.is_abridged());
  EXPECT_FALSE(alone.findings(0).harm().is_extrapolated());
  EXPECT_EQ(search(design, {.max_failures = 1, .workers = 3})->DebugString(), alone.DebugString());
}

}  // namespace
}  // namespace chokepoint::sim
