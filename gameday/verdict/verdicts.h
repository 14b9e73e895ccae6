#pragma once
// The verdicts on a game day: did the objectives hold, and was the prediction right?

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/judge.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "gameday/verdict/prediction.h"

namespace chokepoint::controller {

struct GameDayVerdicts {
  v1::GameDayVerdict objectives;
  v1::GameDayVerdict prediction;
  // Limits of this result, one sentence each. They include those that the record has.
  std::vector<std::string> warnings;
  // False if the prediction lists none. The outcome then depends only on the prediction.
  bool lists_objectives = true;
  // The judge's answer, as for a simulated run: unlike `objectives`, it counts default objectives
  // and no expectations. Absent if the objectives are not known.
  std::optional<v1::Judgement> judgement = {};
  // Absent when the plan corrected nothing.
  std::optional<v1::GameDayVerdict> prediction_as_written = {};
  // The corrected prediction was right, but `prediction` is not met because copies were misplaced.
  bool is_misplaced = false;
};

// Reads `impacts`, `guard` and `writes` of the record's origin. A record with the outcome ABORTED,
// INVALID or NOT_REVERTED ended early: its verdicts are MISSED or UNKNOWN.
GameDayVerdicts judge_game_day(const v1::GameDayPlan& plan, const v1::RunRecord& record);
GameDayVerdicts judge_game_day(const Prediction& prediction, const v1::RunRecord& record,
                               bool is_whole);

// Of a game day that ran to its end: the first of MISSED, NOT_EXERCISED and INCONCLUSIVE that one
// verdict justifies; else MET.
v1::Outcome outcome_of(const GameDayVerdicts& verdicts);
// The first reason for that outcome; empty for MET.
std::string reason_of(const GameDayVerdicts& verdicts);

// "met", "missed", "not exercised", "none" or "unknown".
std::string_view text_of(v1::GameDayVerdict::Result result);
// "holds", "fails" or "unknown".
std::string_view text_of(v1::Answer answer);

// The faults ended early because the system had failed, and had missed its prediction. Such a game
// day has the exit code of one that was played to its end and missed.
bool was_decided_early(const v1::RunRecord& record);

}  // namespace chokepoint::controller
