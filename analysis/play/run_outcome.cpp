#include "analysis/play/run_outcome.h"

#include <algorithm>
#include <utility>

#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/play/outcomes/observe.h"
#include "analysis/play/words/doubt_words.h"
#include "scenarios/model/any_target.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

bool has_outcome(const v1::Judgement& judgement) {
  return !judgement.faults().empty() && judgement.answer() != v1::ANSWER_UNKNOWN;
}

}  // namespace

// A triggered fault is part of the system, unless nothing else has happened. For `any zone` and
// `any machine`, the record says which one was hit.
Failures played_failures(const v1::Scenario& design, const v1::RunRecord& record,
                         const v1::Judgement& judgement) {
  const auto is_triggered = [&](const std::string& name) {
    return design.faults().at(name).has_when();
  };
  const bool are_all_triggered = std::ranges::all_of(judgement.faults(), is_triggered);
  Failures failures;
  for (const std::string& name : judgement.faults()) {
    if (is_triggered(name) && !are_all_triggered) continue;
    const v1::Fault& fault = design.faults().at(name);
    const auto injection = std::ranges::find(record.injections(), name, &v1::Injection::fault);
    if (std::ranges::none_of(state_of(fault).of->of(), is_any_target) ||
        injection == record.injections().end()) {
      failures.push_back(candidate(kinds::kFault, name));
      continue;
    }
    const v1::ChainLink hit = target_link(design, injection->target());
    failures.push_back(effect_on(
        design, fault, hit.scope() == scopes::kPlace ? hit.subject() : injection->target()));
  }
  return failures;
}

void set_doubt(const v1::Scenario& design, const v1::Doubt& doubt, v1::Judgement& judgement) {
  *judgement.mutable_doubt() = doubt;
  judgement.set_reason(doubted_reason(design, judgement));
  judgement.set_answer(v1::ANSWER_UNKNOWN);
}

v1::SearchRun observed_in(const v1::Scenario& design, const v1::RunRecord& record,
                          const v1::RunFindings& found, const v1::Judgement& judgement) {
  v1::SearchRun observed = observe_run(design, record, found, judgement.harm(), {});
  observed.clear_has_feedback();  // case_judge.h tries the other seeds
  return observed;
}

v1::Judgement outcome_of_run(const v1::Scenario& design, const v1::RunRecord& record,
                             const Usual& usual) {
  v1::Judgement judgement = judgement_of(design, record, usual);
  if (!has_outcome(judgement)) return judgement;
  return outcome_of_run(OutcomeJudge(design), record, std::move(judgement));
}

v1::Judgement outcome_of_run(const OutcomeJudge& judge, const v1::RunRecord& record,
                             v1::Judgement judgement) {
  if (!has_outcome(judgement)) return judgement;
  const v1::Scenario& design = judge.view().design;
  const v1::SearchRun observed = observed_in(design, record, findings::assess(record), judgement);
  const Outcome outcome = judge.outcome_of(played_failures(design, record, judgement), observed);
  judgement.mutable_chains()->Assign(outcome.chains.begin(), outcome.chains.end());
  judgement.mutable_causes()->Assign(outcome.causes.begin(), outcome.causes.end());
  if (outcome.doubt) set_doubt(design, *outcome.doubt, judgement);
  return judgement;
}

}  // namespace chokepoint::sim
