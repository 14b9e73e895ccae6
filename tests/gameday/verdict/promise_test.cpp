#include "gameday/verdict/promise.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "gameday/verdict/compare.h"
#include "gameday/verdict/words/plan_briefing.h"
#include "scenarios/upgrade/results/release_steps.h"
#include "tests/gameday/verdict/probed_day.h"

namespace chokepoint::controller {
namespace {

bool keeps_promise(const v1::GameDayPlan& plan, const v1::RunRecord& day) {
  return std::ranges::all_of(compare(plan, day), &Compared::is_inside);
}

int kept_of_fifty(const v1::GameDayPlan& plan, const ImitatedFault& truth) {
  int kept = 0;
  for (std::uint64_t seed = 100; seed < 150; ++seed)
    kept += keeps_promise(plan, probed_day(truth, seed)) ? 1 : 0;
  return kept;
}

TEST(Promise, IsWhatThePlanPrintsAndWhatDecides) {
  const auto check = [](const ImitatedFault& fault, const std::string& printed,
                        const std::vector<std::string>& measures) {
    const v1::GameDayPlan plan = plan_for(fault);
    EXPECT_THAT(words::plan_briefing(plan, "").DebugString(), testing::HasSubstr(printed));
    for (const ImitatedFault& truth : {fault, ImitatedFault{}, ImitatedFault{.failed = 1}}) {
      std::vector<std::string> deciding;
      for (const Compared& one : compare(plan, probed_day(truth))) {
        if (one.decides) deciding.push_back(one.predicted.measure());
      }
      EXPECT_EQ(deciding, measures) << printed;
    }
  };
  check({.failed = 1}, "down for 20 s", {"outage"});
  check({.failed = 0.6}, "failed requests equal to an outage of",
        {"lost_time", "added_response_p50", "added_response_p95"});
  check({.delay_s = 0.3}, "delayed by 300 ms at p50 and 300 ms at p95",
        {"outage", "added_response_p50", "added_response_p95"});
}

// Runs book a short election as failed requests, and a probe sees an outage.
TEST(Promise, OfFailedRequestsCoversAnOutageOfAsMany) {
  const v1::GameDayPlan plan = plan_for({.failed = 0.5, .until_s = 9});

  EXPECT_TRUE(keeps_promise(plan, probed_day({.failed = 1, .until_s = 7})));
  EXPECT_FALSE(keeps_promise(plan, probed_day({.failed = 1, .until_s = 13})));
}

TEST(Promise, NeedsBothTheShareOfSuccessesAndTheRecovery) {
  const v1::GameDayPlan five_seconds = plan_for({.failed = 1, .until_s = 10});

  EXPECT_TRUE(keeps_promise(five_seconds, probed_day({.failed = 1, .until_s = 12})));
  EXPECT_FALSE(keeps_promise(five_seconds, probed_day({.failed = 1, .until_s = 15})));
  EXPECT_FALSE(keeps_promise(five_seconds, probed_day({})));
  EXPECT_FALSE(keeps_promise(plan_for({.failed = 0.6}), probed_day({.failed = 1})));
  EXPECT_EQ(kept_of_fifty(plan_for({.failed = 1}), {.failed = 0.4}), 0);
}

TEST(Promise, IsBrokenByTwiceOrHalfTheDelay) {
  for (const double delayed : {1.0, 0.5, 0.33}) {
    const v1::GameDayPlan plan = plan_for({.delay_s = 0.4, .delayed = delayed});
    // If a third is slow, 1 % of the days have at most 6 slow tests of 40, which are stragglers.
    EXPECT_LE(kept_of_fifty(plan, {.delay_s = 0.8, .delayed = delayed}), delayed < 0.5 ? 1 : 0);
    EXPECT_EQ(kept_of_fifty(plan, {.delay_s = 0.2, .delayed = delayed}), 0) << delayed;
    EXPECT_GE(kept_of_fifty(plan, {.delay_s = 0.46, .delayed = delayed}), 49) << delayed;
  }
}

TEST(Promise, IsBrokenIfAllAnswersAreSlowInsteadOfAFew) {
  EXPECT_FALSE(
      keeps_promise(plan_for({.delay_s = 0.4, .delayed = 0.2}), probed_day({.delay_s = 0.4})));
  EXPECT_FALSE(
      keeps_promise(plan_for({.delay_s = 0.4}), probed_day({.delay_s = 0.4, .until_s = 8})));
}

TEST(Promise, ToleratesStragglersAndJitter) {
  const ImitatedFault stragglers{.delay_s = 0.9, .until_s = 7};

  EXPECT_TRUE(keeps_promise(plan_for({}), probed_day(stragglers)));
  EXPECT_TRUE(keeps_promise(plan_for(stragglers), probed_day({})));
  EXPECT_TRUE(keeps_promise(plan_for({}), probed_day({.delay_s = 0.04})));
}

TEST(Promise, ToleratesTheNoiseOfTheHealthySystem) {
  const v1::GameDayPlan plan = plan_for({});
  v1::RunRecord day = probed_day({.delay_s = 0.2, .delayed = 0.4});
  EXPECT_FALSE(keeps_promise(plan, day));

  for (const int second : {2, 3})
    day.mutable_samples()->mutable_columns(SampledRecord::kTail)->set_values(second, 0.2);
  EXPECT_TRUE(keeps_promise(plan, day));
}

TEST(Promise, IsNotBrokenByThePredictedSlowStartOfAnAbortedDay) {
  const ImitatedFault slow_start{.delay_s = 0.4, .until_s = 11};
  v1::GameDayPlan plan = plan_for(slow_start);
  v1::PlannedInjection& injection = *plan.add_injections();
  injection.set_at_s(5);
  injection.set_duration_s(20);
  const auto is_worse = [&](const ImitatedFault& truth) {
    v1::RunRecord day = probed_day(truth, 100, 12);
    day.set_outcome(v1::OUTCOME_ABORTED);
    day.mutable_injections(1)->set_at_s(11);
    return std::ranges::any_of(compare(plan, day), &Compared::is_worse);
  };

  EXPECT_FALSE(is_worse(slow_start));
  EXPECT_TRUE(is_worse({.delay_s = 0.9}));
}

TEST(Promise, OfAnOlderPlanComesFromItsOtherBands) {
  v1::GameDayPlan plan = plan_for({.delay_s = 0.4});
  plan.mutable_bands()->DeleteSubrange(plan.bands_size() - 2, 2);
  ASSERT_EQ(prediction_of(plan).band("buy", kAddedTail.measure), nullptr);
  v1::RunRecord run;
  add_measure(run, "buy", "response_p95", 0.405);
  *plan.add_bands() = bands_of({run}).front();
  upgrade::migrate(plan);

  EXPECT_TRUE(keeps_promise(plan, probed_day({.delay_s = 0.4})));
  EXPECT_FALSE(keeps_promise(plan, probed_day({.delay_s = 0.8})));
  EXPECT_FALSE(keeps_promise(plan, probed_day({.delay_s = 0.2})));
}

}  // namespace
}  // namespace chokepoint::controller
