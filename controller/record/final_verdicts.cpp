#include "controller/record/final_verdicts.h"

#include "controller/record/make_record.h"

namespace chokepoint::controller {

GameDayVerdicts add_final_verdicts(const std::string& id, const v1::GameDayPlan& plan,
                                   std::vector<StoredNote>& notes) {
  v1::StateNote& result = *notes.back().note.mutable_state();
  result.mutable_objectives();  // the record then has impacts, even without counts
  GameDayVerdicts verdicts = judge_game_day(plan, make_record(id, plan, notes));
  *result.mutable_objectives() = verdicts.objectives;
  *result.mutable_prediction() = verdicts.prediction;
  if (verdicts.judgement) *result.mutable_judgement() = *verdicts.judgement;
  if (verdicts.prediction_as_written)
    *result.mutable_prediction_as_written() = *verdicts.prediction_as_written;
  for (const std::string& warning : verdicts.warnings) result.add_warnings(warning);
  return verdicts;
}

}  // namespace chokepoint::controller
