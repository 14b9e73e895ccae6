#include "analysis/judge/record/no_verdict.h"

#include <algorithm>

#include "analysis/judge/record/missed_verdicts.h"
#include "scenarios/model/incident.h"

namespace chokepoint::findings {
namespace {

bool states_objective(const v1::RunRecord& record) {
  return std::ranges::any_of(record.verdicts(),
                             [&](const v1::Verdict& one) { return is_objective(one, record); });
}

bool misses_stated_objective(const v1::RunRecord& record) {
  const auto is_missed = [&](const v1::Verdict& one) {
    return !one.met() && is_objective(one, record);
  };
  return std::ranges::any_of(record.verdicts(), is_missed);
}

}  // namespace

bool has_no_verdict(const v1::RunRecord& record) {
  if (!is_incident(record.design()) || misses_stated_objective(record)) return false;
  return !states_objective(record) || record.judgement().answer() == v1::ANSWER_FAILS;
}

}  // namespace chokepoint::findings
