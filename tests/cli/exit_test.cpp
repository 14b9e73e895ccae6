#include "cli/terminal/exit.h"

#include <gtest/gtest.h>

#include <vector>

#include "cli/gameday/commands/gameday_run.h"

namespace chokepoint::cli {
namespace {

TEST(Exit, NumbersAreTheOnesInTheManual) {
  EXPECT_EQ(static_cast<int>(Exit::met), 0);
  EXPECT_EQ(static_cast<int>(Exit::missed), 1);
  EXPECT_EQ(static_cast<int>(Exit::invalid), 2);
  EXPECT_EQ(static_cast<int>(Exit::aborted), 3);
  EXPECT_EQ(static_cast<int>(Exit::not_reverted), 4);
  EXPECT_EQ(static_cast<int>(Exit::interrupted), 130);
}

TEST(Exit, InvalidInputIsInvalid) { EXPECT_EQ(exit_of(Code::invalid_input), Exit::invalid); }
TEST(Exit, AMissingThingIsInvalid) { EXPECT_EQ(exit_of(Code::not_found), Exit::invalid); }
TEST(Exit, AConflictIsInvalid) { EXPECT_EQ(exit_of(Code::conflict), Exit::invalid); }
TEST(Exit, AMissingPermissionIsInvalid) { EXPECT_EQ(exit_of(Code::denied), Exit::invalid); }
TEST(Exit, WhatCannotBeReachedAborts) { EXPECT_EQ(exit_of(Code::unavailable), Exit::aborted); }
TEST(Exit, NoAnswerInTimeAborts) { EXPECT_EQ(exit_of(Code::timed_out), Exit::aborted); }
TEST(Exit, AFaultLeftBehindIsNotReverted) {
  EXPECT_EQ(exit_of(Code::not_reverted), Exit::not_reverted);
}

TEST(Exit, EveryOutcomeHasItsNumber) {
  EXPECT_EQ(exit_of(v1::OUTCOME_MET), Exit::met);
  EXPECT_EQ(exit_of(v1::OUTCOME_INCONCLUSIVE), Exit::met) << "as in version 0.2";
  EXPECT_EQ(exit_of(v1::OUTCOME_MISSED), Exit::missed);
  EXPECT_EQ(exit_of(v1::OUTCOME_INVALID), Exit::invalid);
  EXPECT_EQ(exit_of(v1::OUTCOME_ABORTED), Exit::aborted);
  EXPECT_EQ(exit_of(v1::OUTCOME_NOT_REVERTED), Exit::not_reverted);
  EXPECT_EQ(exit_of(v1::OUTCOME_UNSPECIFIED), Exit::aborted) << "no verdict is not a good verdict";
}

int code_of_run(v1::GameDayState state, bool was_interrupted = false) {
  v1::ShowReply ended;
  ended.mutable_status()->set_state(state);
  v1::GameDayOrigin& day = *ended.mutable_record()->mutable_game_day();
  day.mutable_objectives()->set_result(v1::GameDayVerdict::RESULT_MET);
  day.mutable_prediction()->set_result(state == v1::GAME_DAY_STATE_MISSED
                                           ? v1::GameDayVerdict::RESULT_MISSED
                                           : v1::GameDayVerdict::RESULT_MET);
  return static_cast<int>(exit_of_game_day(ended, FailOn::both, was_interrupted));
}

TEST(Exit, EachEndOfGameDayRunHasTheNumberOfTheManual) {
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_MET), 0);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_MISSED), 1);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_REFUSED), 2);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_ABORTED), 3);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_NOT_EXERCISED), 3);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_NOT_REVERTED), 4);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_ABORTED, true), 130);
  EXPECT_EQ(code_of_run(v1::GAME_DAY_STATE_NOT_REVERTED, true), 4);
}

TEST(Exit, FailOnChoosesTheVerdictThatCounts) {
  using Verdict = v1::GameDayVerdict;
  const auto codes = [](v1::GameDayState state, Verdict::Result objectives,
                        Verdict::Result prediction) {
    v1::ShowReply ended;
    ended.mutable_status()->set_state(state);
    ended.mutable_record()->mutable_game_day()->mutable_objectives()->set_result(objectives);
    ended.mutable_record()->mutable_game_day()->mutable_prediction()->set_result(prediction);
    std::string digits;
    for (const FailOn choice : {FailOn::objectives, FailOn::prediction, FailOn::both})
      digits += std::to_string(static_cast<int>(exit_of_game_day(ended, choice, false)));
    return digits;
  };
  EXPECT_EQ(codes(v1::GAME_DAY_STATE_MISSED, Verdict::RESULT_MISSED, Verdict::RESULT_MET), "101");
  EXPECT_EQ(codes(v1::GAME_DAY_STATE_MISSED, Verdict::RESULT_MET, Verdict::RESULT_MISSED), "011");
  EXPECT_EQ(codes(v1::GAME_DAY_STATE_INCONCLUSIVE, Verdict::RESULT_UNKNOWN, Verdict::RESULT_MET),
            "303");
}

TEST(Exit, FailOnSystemFollowsOnlyTheVerdictOnTheSystem) {
  const auto codes = [](v1::GameDayState state, bool was_interrupted = false) {
    std::vector<int> all;
    for (const v1::Answer answer : {v1::ANSWER_HOLDS, v1::ANSWER_FAILS, v1::ANSWER_UNKNOWN}) {
      v1::ShowReply ended;
      ended.mutable_status()->set_state(state);
      ended.mutable_record()->mutable_judgement()->set_answer(answer);
      all.push_back(static_cast<int>(exit_of_game_day(ended, FailOn::system, was_interrupted)));
    }
    return all;
  };
  for (const auto state : {v1::GAME_DAY_STATE_MET, v1::GAME_DAY_STATE_MISSED,
                           v1::GAME_DAY_STATE_INCONCLUSIVE, v1::GAME_DAY_STATE_ABORTED}) {
    EXPECT_EQ(codes(state), std::vector({0, 1, 3})) << state;
  }
  EXPECT_EQ(codes(v1::GAME_DAY_STATE_REFUSED), std::vector({2, 2, 2}));
  EXPECT_EQ(codes(v1::GAME_DAY_STATE_NOT_REVERTED), std::vector({4, 4, 4}));
  EXPECT_EQ(codes(v1::GAME_DAY_STATE_ABORTED, true), std::vector({130, 130, 130}));
}

}  // namespace
}  // namespace chokepoint::cli
