#include "analysis/migration/judged_step.h"

#include <map>
#include <string>

#include "analysis/judge/judgement.h"
#include "analysis/search/words/overview.h"
#include "analysis/year/verdict.h"
#include "analysis/year/year_risks.h"

namespace chokepoint::sim {
namespace {

// A year without a register has no rates and values, but its failed requests imply them.
void add_register(v1::YearReport& report) {
  std::map<std::string, double> rates;
  for (v1::YearOfDesign& design : *report.mutable_designs()) {
    for (v1::YearOfCapability& year : *design.mutable_capabilities()) {
      double failed = 0;
      for (v1::YearOfFault& row : *year.mutable_faults()) {
        if (row.failed() <= 0) row.set_failed(row.lost_s());
        failed += row.failed();
      }
      year.set_rate(rates
                        .try_emplace(year.capability(),
                                     year.lost_s() > 0 && failed > 0 ? failed / year.lost_s() : 1)
                        .first->second);
      if (failed > 0) year.set_value(year.value_lost() / failed);
    }
    if (design.price() <= 0) design.set_price_doubt("it has no 'price'");
    add_risks_of_rows(design);
  }
  add_year_verdict(report);
}

}  // namespace

void complete_stored_result(google::protobuf::Message& result) {
  if (auto* run = dynamic_cast<v1::RunRecord*>(&result);
      run != nullptr && !run->has_game_day() && !run->has_judgement())
    *run->mutable_judgement() = judgement_of(run->design(), *run, {});
  if (auto* review = dynamic_cast<v1::SearchReport*>(&result);
      review != nullptr && !review->has_overview())
    add_overview(*review);
  if (auto* year = dynamic_cast<v1::YearReport*>(&result);
      year != nullptr && !year->has_risk_register())
    add_register(*year);
}

}  // namespace chokepoint::sim
