#include "analysis/migration/judged_step.h"

#include "analysis/judge/judgement.h"
#include "analysis/search/words/overview.h"
#include "analysis/year/verdict.h"

namespace chokepoint::sim {

void complete_stored_result(google::protobuf::Message& result) {
  if (auto* run = dynamic_cast<v1::RunRecord*>(&result);
      run != nullptr && !run->has_game_day() && !run->has_judgement())
    *run->mutable_judgement() = judgement_of(run->design(), *run, {});
  if (auto* review = dynamic_cast<v1::SearchReport*>(&result);
      review != nullptr && !review->has_overview())
    add_overview(*review);
  if (auto* year = dynamic_cast<v1::YearReport*>(&result)) add_year_verdict(*year);
}

}  // namespace chokepoint::sim
