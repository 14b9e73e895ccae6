// The judge's answer for a game day.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "gameday/verdict/comparison.h"
#include "gameday/verdict/verdicts.h"
#include "tests/gameday/verdict/probed_day.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using Verdict = v1::GameDayVerdict;

constexpr ImitatedFault kFifteenSeconds{.failed = 1, .until_s = 20};

v1::Judgement answer_for(const v1::GameDayPlan& plan, const v1::RunRecord& day) {
  return judge_game_day(plan, day).judgement.value_or(v1::Judgement());
}

v1::GameDayPlan plan_with_rto(const ImitatedFault& model, double rto_s) {
  v1::GameDayPlan plan = plan_for(model);
  add_objective(plan, "rto of buy", "longest_outage", rto_s);
  return plan;
}

v1::GameDayPlan plan_with_rpo(bool is_at_risk) {
  v1::GameDayPlan plan = plan_with_rto(kFifteenSeconds, 40);
  v1::PlannedObjective& rpo = add_objective(plan, "rpo of buy", "data_lost", 2);
  rpo.clear_capability();
  rpo.set_of("buy");
  rpo.set_is_at_risk(is_at_risk);
  return plan;
}

v1::RunRecord day_with_writes(std::uint32_t lost, const std::string& failure = "") {
  v1::RunRecord day = probed_day(kFifteenSeconds);
  v1::WriteCheck& check = *day.mutable_game_day()->add_writes();
  check.set_capability("buy");
  check.set_confirmed(100);
  check.set_lost(lost);
  check.set_lost_s(lost * 0.5);
  check.set_failure(failure);
  return day;
}

TEST(JudgedDay, HoldsOrFailsInTheWordsOfASimulatedRun) {
  const v1::RunRecord day = probed_day(kFifteenSeconds);
  EXPECT_EQ(answer_for(plan_with_rto(kFifteenSeconds, 20), day).answer(), v1::ANSWER_HOLDS);

  const v1::Judgement failed = answer_for(plan_with_rto(kFifteenSeconds, 10), day);

  EXPECT_EQ(failed.answer(), v1::ANSWER_FAILS);
  EXPECT_EQ(failed.reason(), "buy down 15 s (limit 10 s).");
  EXPECT_THAT(failed.faults(), ElementsAre("trouble"));
}

TEST(JudgedDay, CountsScatteredErrorsAgainstTheRto) {
  const GameDayVerdicts verdicts =
      judge_game_day(plan_with_rto({.failed = 0.4}, 4), probed_day({.failed = 0.4}));

  EXPECT_EQ(verdicts.objectives.result(), Verdict::RESULT_MISSED);
  EXPECT_THAT(reason_of(verdicts), HasSubstr("failed tests equal to an outage of"));
}

TEST(JudgedDay, AppliesDefaultsWithoutChangingTheOutcome) {
  const GameDayVerdicts verdicts = judge_game_day(plan_for(kFifteenSeconds), day_with_writes(3));

  EXPECT_THAT(verdicts.judgement.value_or(v1::Judgement()).reason(),
              HasSubstr("writes lost (default limit 0 s)"));
  EXPECT_EQ(outcome_of(verdicts), v1::OUTCOME_MET);
}

TEST(JudgedDay, IsUnknownForAnUntestedRpoUnlessTheFaultIsABriefDelay) {
  const v1::RunRecord day = probed_day(kFifteenSeconds);
  const auto delayed_by = [&](const std::string& delay) {
    v1::GameDayPlan plan = plan_with_rpo(false);
    plan.add_injections()->set_fault("duration: 1s\nservice_delay: {service: db, delay: " + delay +
                                     "}");
    return answer_for(plan, day).answer();
  };
  EXPECT_EQ(delayed_by("300ms"), v1::ANSWER_HOLDS);
  EXPECT_EQ(delayed_by("3s"), v1::ANSWER_UNKNOWN);

  const v1::Judgement open = answer_for(plan_with_rpo(false), day);

  EXPECT_EQ(open.answer(), v1::ANSWER_UNKNOWN);
  ASSERT_EQ(open.open_points_size(), 1);
  EXPECT_EQ(open.open_points(0).objective(), "rpo of buy");
  EXPECT_EQ(open.open_points(0).cure(), "give 'buy' a `writes` probe");
  EXPECT_EQ(outcome_of(judge_game_day(plan_with_rpo(true), day)), v1::OUTCOME_INCONCLUSIVE);
}

TEST(JudgedDay, JudgesTheRpoByTheLostWrites) {
  const auto outcome = [](const v1::RunRecord& day) {
    return outcome_of(judge_game_day(plan_with_rpo(true), day));
  };
  EXPECT_EQ(outcome(day_with_writes(0)), v1::OUTCOME_MET);
  EXPECT_EQ(outcome(day_with_writes(4)), v1::OUTCOME_MET);
  EXPECT_EQ(outcome(day_with_writes(5)), v1::OUTCOME_MISSED);
  EXPECT_EQ(outcome(day_with_writes(0, "status 500")), v1::OUTCOME_INCONCLUSIVE);
  EXPECT_EQ(answer_for(plan_with_rpo(true), day_with_writes(5)).reason(),
            "2.5 s of writes lost (limit 2 s).");
}

TEST(JudgedDay, IsUnknownWhenAFaultMissedOrTestsStillWait) {
  v1::RunRecord idle = probed_day({});
  idle.mutable_game_day()->mutable_impacts(0)->set_count(0);
  EXPECT_THAT(answer_for(plan_with_rto({}, 20), idle).reason(), HasSubstr("Send requests"));

  v1::RunRecord hanging = probed_day({}, 100, 6);
  hanging.set_horizon_s(35);
  const GameDayVerdicts verdicts = judge_game_day(plan_with_rto({}, 20), hanging);
  EXPECT_EQ(verdicts.objectives.result(), Verdict::RESULT_UNKNOWN);
  EXPECT_EQ(verdicts.prediction.result(), Verdict::RESULT_UNKNOWN);
}

TEST(JudgedDay, IsUnknownWhileSomeTestsStillFail) {
  const v1::GameDayPlan plan = plan_with_rto(kFifteenSeconds, 20);
  v1::RunRecord day = probed_day(kFifteenSeconds);
  day.mutable_game_day()->mutable_recovery()->add_not_back("buy");

  EXPECT_EQ(answer_for(plan, day).answer(), v1::ANSWER_UNKNOWN);
  EXPECT_EQ(judge_game_day(plan, day).prediction.result(), Verdict::RESULT_UNKNOWN);
}

TEST(JudgedDay, MissesThePercentileOfAnAbortedGameDayOnlyIfNothingCouldSaveIt) {
  const auto answer = [](double slow_until_s) {
    v1::GameDayPlan plan = plan_for({});
    add_objective(plan, "p95 of buy", "response_p95", 0.3);
    v1::RunRecord day = probed_day({.delay_s = 0.8, .until_s = slow_until_s}, 100, 18);
    auto& columns = *day.mutable_samples()->mutable_columns();
    *columns[SampledRecord::kTail].mutable_values() = columns[SampledRecord::kMedian].values();
    add_measure(day, "buy", "response_p95", 0.805);
    day.set_outcome(v1::OUTCOME_ABORTED);
    return answer_for(plan, day).answer();
  };
  EXPECT_EQ(answer(18), v1::ANSWER_FAILS);
  EXPECT_EQ(answer(5.5), v1::ANSWER_UNKNOWN);
}

v1::RunRecord with_patient_probe(v1::RunRecord day) {
  (*day.mutable_game_day()->mutable_resolution_s())["buy"] = 10.5;
  return day;
}

TEST(Tolerance, ExcusesNoOutageAndNoErrorsThatNoRunPredicts) {
  const auto result = [](const ImitatedFault& truth) {
    return judge_game_day(plan_for({}), with_patient_probe(probed_day(truth))).prediction.result();
  };
  EXPECT_EQ(result({.failed = 1, .until_s = 6}), Verdict::RESULT_MISSED);
  EXPECT_EQ(result({.failed = 0.3, .times_out = true}), Verdict::RESULT_MISSED);
  EXPECT_EQ(result({}), Verdict::RESULT_MET);
}

TEST(Tolerance, CoversTheTotalOutageWheneverItComes) {
  SampledRecord run(50);
  run.add_outage(5, 10);
  run.add_outage(30, 35);
  SampledRecord day(50);
  day.add_outage(5, 10);
  day.add_outage(18, 23);
  (*day.record.mutable_game_day()->mutable_resolution_s())["buy"] = 1.5;

  const v1::Comparison comparison =
      compare_with_game_day(prediction_of({run.finish()}), day.finish());

  EXPECT_TRUE(comparison.is_inside());
  const auto& measures = comparison.capabilities(0).measures();
  EXPECT_EQ(std::ranges::find(measures, "outage", &v1::ComparedMeasure::measure)->unpredicted_s(),
            5);
}

TEST(CorrectedPrediction, DecidesAndTheWrittenOneIsJudgedToo) {
  const auto plan_with_delay = [](double delay_s) {
    v1::GameDayPlan plan = plan_for({.delay_s = delay_s});
    v1::RunRecord run;
    add_measure(run, "buy", "response_p95", delay_s);
    for (const v1::Band& band : bands_of({run})) *plan.add_bands() = band;
    return plan;
  };
  const v1::GameDayPlan written = plan_with_delay(0.15);
  v1::GameDayPlan plan = plan_with_delay(0.8);
  add_objective(plan, "p95 of buy", "response_p95", 0.5).set_predicted_met(0);
  *plan.mutable_as_written()->mutable_bands() = written.bands();
  *plan.mutable_as_written()->mutable_levels() = written.levels();
  v1::RunRecord day = probed_day({.delay_s = 0.8});
  add_measure(day, "buy", "response_p95", 0.8);

  const v1::Comparison comparison = compare_with_game_day(prediction_of(plan), day);

  EXPECT_EQ(comparison.prediction().result(), Verdict::RESULT_MET);
  EXPECT_EQ(comparison.prediction_as_written().result(), Verdict::RESULT_MISSED);
  for (const v1::ComparedMeasure& one : comparison.capabilities(0).measures()) {
    EXPECT_EQ(one.has_as_written(), one.measure().find("response") != std::string::npos)
        << one.measure();
  }
}

TEST(CorrectedPrediction, IsNotMetIfItNeededCopiesInOtherPlaces) {
  constexpr const char* kMove = "components.db.standby.in=[zone-a]";
  constexpr const char* kTime = "components.web.takes=70ms";
  const auto compared = [](const ImitatedFault& model, const std::vector<std::string>& changes) {
    const v1::GameDayPlan written = plan_for(model);
    v1::GameDayPlan plan = plan_with_rto(kFifteenSeconds, 40);
    *plan.mutable_as_written()->mutable_bands() = written.bands();
    *plan.mutable_as_written()->mutable_windows() = written.windows();
    *plan.mutable_as_written()->mutable_levels() = written.levels();
    for (const std::string& change : changes) plan.add_corrections()->add_overrides(change);
    return compare_with_game_day(prediction_of(plan), probed_day(kFifteenSeconds));
  };
  EXPECT_EQ(compared({}, {kMove}).outcome(), v1::OUTCOME_MISSED);
  EXPECT_FALSE(compared({}, {kMove}).is_inside());
  EXPECT_EQ(compared({}, {kTime, kMove}).outcome(), v1::OUTCOME_INCONCLUSIVE);
  EXPECT_EQ(compared({}, {kTime}).outcome(), v1::OUTCOME_MET);
  EXPECT_EQ(compared(kFifteenSeconds, {kMove}).outcome(), v1::OUTCOME_MET) << "it decides nothing";
}

TEST(StoredResult, StaysAlthoughThisVersionWouldJudgeOtherwise) {
  v1::RunRecord day = probed_day(kFifteenSeconds);
  day.mutable_game_day()->mutable_objectives()->set_result(Verdict::RESULT_MET);
  day.mutable_game_day()->mutable_prediction()->set_result(Verdict::RESULT_MET);
  v1::Comparison comparison = compare_with_game_day(prediction_of(plan_for({})), day);
  ASSERT_EQ(comparison.outcome(), v1::OUTCOME_MISSED);

  keep_stored_result(day, comparison);

  EXPECT_EQ(comparison.outcome(), v1::OUTCOME_MET);
  EXPECT_TRUE(comparison.is_inside());
  EXPECT_FALSE(comparison.has_judgement());
}

}  // namespace
}  // namespace chokepoint::controller
