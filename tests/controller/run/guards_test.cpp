#include "controller/run/guards.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/controller/run/two_faults.h"

namespace chokepoint::controller {
namespace {

using ::testing::HasSubstr;

TEST(Guards, LetAGameDayGoOnWhileAllIsAsPredicted) {
  const Sighting seen{.at_s = 4.9, .down_since_s = {{"trade", 1.0}}, .silent_s = {{"a1", 1}}};

  EXPECT_FALSE(tripped(two_faults(), seen));
}

TEST(Guards, CountOnlyTheTimeThatNoRunExplains) {
  const v1::GameDayPlan plan = two_faults();  // down from 1 s to 5 s; 2 s more are allowed

  EXPECT_FALSE(tripped(plan, {.at_s = 7.0, .down_since_s = {{"trade", 1.0}}}));
  EXPECT_THAT(tripped(plan, {.at_s = 7.1, .down_since_s = {{"trade", 1.0}}}).value_or(""),
              HasSubstr("unpredicted outage of 'trade' for 2.1 s"));
  EXPECT_TRUE(tripped(plan, {.at_s = 4.0, .down_since_s = {{"trade", -1.5}}}))
      << "two and a half seconds before the window";
}

TEST(Guards, SpeakOfTheGameDaysSecondsWhateverThePace) {
  const v1::GameDayPlan plan = two_faults(60);

  EXPECT_FALSE(tripped(plan, {.at_s = 7.0, .down_since_s = {{"trade", 1.0}}}));
  EXPECT_TRUE(tripped(plan, {.at_s = 7.1, .down_since_s = {{"trade", 1.0}}}));
  EXPECT_EQ(predicted_down(plan, "trade", 4.9), 1);
  EXPECT_EQ(predicted_down(plan, "trade", 5.1), 0);
}

void add_limit(v1::GameDayPlan& plan, const std::string& measure, double at_most) {
  v1::PlannedObjective& objective = *plan.add_objectives();
  objective.set_capability("trade");
  objective.set_measure(measure);
  objective.set_at_most(at_most);
}

TEST(Guards, ThatAreDerivedNeedHarmBeyondBothThePredictionAndTheObjectives) {
  const auto trips = [](double rto_s, double at_s, bool is_derived = true) {
    v1::GameDayPlan plan = two_faults();
    plan.mutable_deployment()->mutable_guards()->set_tolerate_within_objectives(is_derived);
    if (rto_s > 0) add_limit(plan, "longest_outage", rto_s);
    return capability_guard(plan, {.at_s = at_s, .down_since_s = {{"trade", 1.0}}}).has_value();
  };
  EXPECT_FALSE(trips(20, 21));
  EXPECT_TRUE(trips(20, 21.1));
  EXPECT_FALSE(trips(1, 7)) << "beyond the objective, but as predicted";
  EXPECT_TRUE(trips(0, 7.1)) << "without objectives";
  EXPECT_TRUE(trips(20, 7.1, false)) << "written by a user";
}

TEST(Guards, TripAtOnceForWhatMustNeverBeDown) {
  v1::GameDayPlan plan = two_faults();
  plan.mutable_deployment()->mutable_guards()->add_never_down("trade");

  EXPECT_THAT(tripped(plan, {.at_s = 3, .down_since_s = {{"trade", 3.0}}}).value_or(""),
              HasSubstr("never may be"));
}

TEST(Guards, TripForAnAgentThatNobodyHearsOf) {
  EXPECT_FALSE(tripped(two_faults(), {.at_s = 3, .silent_s = {{"a1", 4.9}}}));
  EXPECT_THAT(tripped(two_faults(), {.at_s = 3, .silent_s = {{"a1", 5.1}}}).value_or(""),
              HasSubstr("agent a1"));
}

TEST(Guards, TripForServiceThatIsWorseThanPredictedForTooLong) {
  const Poor slow{.since_s = 1, .text = "answers in 2 s (at most 8 ms predicted)"};

  EXPECT_FALSE(tripped(two_faults(), {.at_s = 3, .poor = {{"trade", slow}}}));
  EXPECT_EQ(tripped(two_faults(), {.at_s = 3.1, .poor = {{"trade", slow}}}).value_or(""),
            "'trade' answers in 2 s (at most 8 ms predicted), for 2.1 s (limit 2 s)");
}

class WorseThanPredicted : public testing::Test {
 protected:
  // Answers take 10 ms, and 2 s from 4 s to 8 s, when a fifth of them fail.
  WorseThanPredicted() {
    for (const int i : {0, 1, 2}) {
      v1::ServiceLevel& level = *plan_.add_levels();
      level.set_capability("trade");
      level.set_from_s(4 * i);
      level.set_to_s(4 * i + 4);
      level.set_response_s(i == 1 ? 2 : 0.01);
      level.set_failed(i == 1 ? 0.2 : 0);
    }
  }
  std::string at(double at_s, double response_s, int failures = 0) const {
    v1::SampleNote note;
    note.set_asked(10);
    note.set_succeeded(static_cast<std::uint32_t>(10 - failures));
    for (int i = 0; i < 5; ++i) note.add_response_s(static_cast<float>(response_s));
    LatestService service;
    if (usual_response_s_ > 0) {
      v1::SampleNote before;
      before.set_asked(1);
      before.set_succeeded(1);
      before.add_response_s(static_cast<float>(usual_response_s_));
      service.add(before, true);
    }
    service.add(note);
    return worse_than_predicted(plan_, "trade", service, at_s);
  }
  v1::GameDayPlan plan_ = two_faults();
  double usual_response_s_ = 0;
};

TEST_F(WorseThanPredicted, IsWhoAnswersClearlyMoreSlowlyThanEveryRun) {
  EXPECT_EQ(at(1, 0.1), "") << "a scenario knows response times only roughly";
  EXPECT_EQ(at(1, 0.5), "answers in 500 ms (0 s before the faults, at most 10 ms predicted)");
  EXPECT_EQ(at(5, 2.5), "");
  EXPECT_NE(at(100, 2.5), "") << "after the scenario, all is as at its end";
}

TEST_F(WorseThanPredicted, IsNobodyWithinTheObjectivesForDerivedGuards) {
  plan_.mutable_deployment()->mutable_guards()->set_tolerate_within_objectives(true);
  add_limit(plan_, "longest_outage", 3);
  EXPECT_EQ(at(1, 5), "") << "no objective limits response times";
  EXPECT_EQ(at(1, 0.01, 6), "") << "six tests stand for 3 s";
  EXPECT_NE(at(1, 0.01, 7), "");

  add_limit(plan_, "response_p95", 2);
  EXPECT_EQ(at(1, 1.2), "");
  EXPECT_NE(at(1, 2.1), "");
}

TEST_F(WorseThanPredicted, IsNobodyWhoWasAsSlowBeforeTheFaults) {
  usual_response_s_ = 0.3;

  EXPECT_EQ(at(1, 0.5), "");
  EXPECT_EQ(at(1, 0.8), "answers in 800 ms (300 ms before the faults, at most 10 ms predicted)");
}

TEST_F(WorseThanPredicted, IsWhoFailsClearlyMoreOftenThanInEveryRun) {
  EXPECT_EQ(at(1, 0.01, 2), "") << "ten tests say little";
  EXPECT_EQ(at(1, 0.01, 4), "fails 40% of the tests (at most 0% predicted)");
  EXPECT_EQ(at(5, 0.01, 4), "");
}

TEST(SizeSearchGuard, TripsWhenNoAgentCountsAReadAfterTheFirstStage) {
  v1::GameDayPlan plan = two_faults();
  plan.set_is_size_search(true);
  plan.mutable_injections(0)->set_fault(
      "duration: 99s\nconfig_bloat: {file: 'f', entries: 512, stages: 3, over: 20s}\n");
  v1::GameDayStatus status;
  *status.add_injections()->mutable_touched() = packets(0);
  status.set_at_s(12);
  EXPECT_FALSE(is_file_unread(plan, status));
  status.set_at_s(18);
  EXPECT_TRUE(is_file_unread(plan, status));

  v1::InjectionStatus& other = *status.add_injections();
  EXPECT_FALSE(is_file_unread(plan, status)) << "this agent cannot count";
  *other.mutable_touched() = packets(1);
  EXPECT_FALSE(is_file_unread(plan, status));
}

}  // namespace
}  // namespace chokepoint::controller
