#include "controller/run/recovery_watch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "controller/probes/turns.h"
#include "gameday/plan/watch.h"
#include "tests/controller/run/two_faults.h"

namespace chokepoint::controller {
namespace {

// Its last fault is reverted at 5 s, and its probe tests twice a second.
v1::GameDayPlan watched_plan() {
  v1::GameDayPlan plan = two_faults();
  plan.set_horizon_s(600);
  v1::Guards& guards = *plan.mutable_deployment()->mutable_guards();
  guards.set_steady_before(3);
  guards.set_watch_after(10);
  guards.set_recover_within(120);
  return plan;
}

v1::Recovery watch_until_over(const v1::GameDayPlan& plan, bool is_aborted,
                              const std::function<bool(double)>& fails_at) {
  RecoveryWatch watch(plan);
  Turns turns(2);
  for (int test = 0;; ++test) {
    const double at_s = test * 0.5;
    Asked asked;
    asked.answer.is_good = !fails_at(at_s);
    watch.tested("trade", at_s, asked.answer.is_good);
    if (const auto turn = turns.take(asked)) watch.turned("trade", at_s, turn->is_up);
    if (at_s < 5) continue;
    watch.begin(at_s);
    if (watch.is_over(at_s, is_aborted)) return watch.result(at_s).value_or(v1::Recovery());
  }
}

std::function<bool(double)> down_between(double from_s, double to_s) {
  return [=](double at_s) { return at_s >= from_s && at_s < to_s; };
}

TEST(RecoveryWatch, EndsWhenUsersHaveBeenBackForTheSteadyTime) {
  const v1::Recovery recovery = watch_until_over(watched_plan(), true, down_between(1, 55));

  EXPECT_TRUE(recovery.users_are_back());
  EXPECT_EQ(recovery.back_after_s(), 50);
  EXPECT_EQ(recovery.watched_s(), 52.5);
  EXPECT_EQ(text_of(recovery), "users were back 50 s after the last revert");
}

TEST(RecoveryWatch, LooksForLateHarmOnlyWithoutAnAbort) {
  EXPECT_EQ(watch_until_over(watched_plan(), true, down_between(12, 30)).watched_s(), 0);
  EXPECT_EQ(watch_until_over(watched_plan(), false, down_between(12, 30)).back_after_s(), 25);
  EXPECT_EQ(watch_until_over(watched_plan(), false, down_between(1, 2)).watched_s(), 10);
}

TEST(RecoveryWatch, WaitsForTheStartOfAPredictedOutageButNotForItsEnd) {
  v1::GameDayPlan plan = watched_plan();
  v1::DownWindow& late = *plan.add_windows() = plan.windows(0);
  late.set_from_s(60);
  late.set_to_s(500);

  EXPECT_EQ(watch_until_over(plan, false, down_between(1, 2)).watched_s(), 65);
}

TEST(RecoveryWatch, GivesUpAtItsLimit) {
  const v1::Recovery recovery = watch_until_over(watched_plan(), true, down_between(1, 1e9));

  EXPECT_FALSE(recovery.users_are_back());
  EXPECT_EQ(text_of(recovery),
            "users are NOT back: trade still failed 2 min after the last revert");
}

TEST(RecoveryWatch, DoesNotCountScatteredFailuresAsBack) {
  const auto every_third = [](double at_s) { return static_cast<int>(at_s * 2) % 3 == 0; };

  EXPECT_THAT(watch_until_over(watched_plan(), true, every_third).not_back(),
              ::testing::ElementsAre("trade"));
}

TEST(RecoveryWatch, ConfirmsARecoveryJustBeforeItsLimit) {
  EXPECT_TRUE(watch_until_over(watched_plan(), true, down_between(1, 124.5)).users_are_back());
}

TEST(RecoveryWatch, WaitsForThePredictedRecoveryWithoutAStatedLimit) {
  v1::GameDayPlan plan = watched_plan();
  plan.mutable_deployment()->mutable_guards()->clear_recover_within();
  EXPECT_EQ(recovery_limit_s(plan), 10);
  plan.mutable_windows(0)->set_to_s(65);
  EXPECT_EQ(recovery_limit_s(plan), 70);
}

TEST(RecoveryWatch, WaitsForATestThatStillHangsWhileOthersSucceed) {
  RecoveryWatch watch(watched_plan());
  watch.turned("trade", -3, true);
  watch.begin(5);
  watch.tested("trade", 5.5, true, true);
  EXPECT_FALSE(watch.is_over(5.6, true));

  watch.tested("trade", 4.5, true);
  watch.tested("trade", 6, true);
  EXPECT_TRUE(watch.is_over(6.1, true));
}

TEST(RecoveryWatch, ClaimsNothingWhenItIsCutShortBeforeATest) {
  RecoveryWatch watch(watched_plan());
  watch.tested("trade", 4, true);
  watch.turned("trade", -3, true);
  watch.begin(5);

  EXPECT_FALSE(watch.is_over(5, true));
  EXPECT_FALSE(watch.result(5));
}

TEST(RecoveryWatch, SaysThatACapabilityFailedBeforeTheFirstFault) {
  for (const bool was_good : {false, true}) {
    RecoveryWatch watch(watched_plan());
    watch.tested("trade", -2, was_good);
    watch.arm();
    watch.begin(5);
    watch.tested("trade", 200, false);

    const std::string text = text_of(watch.result(200).value_or(v1::Recovery()));
    EXPECT_TRUE(text.starts_with("users are NOT back"));
    EXPECT_EQ(text.find("also failed before the first fault") == std::string::npos, was_good);
  }
}

}  // namespace
}  // namespace chokepoint::controller
