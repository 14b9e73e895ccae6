#include "analysis/search/words/finding_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "analysis/design/failures/failure_sets.h"
#include "analysis/design/stated_copies.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/stored_words.h"
#include "analysis/play/words/doubt_words.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/words/cause_words.h"
#include "analysis/search/words/outcome_words.h"

namespace chokepoint::sim {
namespace {

// Whether only a remark of the import links the store to its callers.
bool has_presumed_callers(const DesignView& view, const std::string& store) {
  return std::ranges::any_of(view.design.assumptions(), [&](const auto& entry) {
    if (!presumes_callers(entry.second, store)) return false;
    const std::vector<std::string> callers = view.direct_callers(store);
    return !callers.empty() && std::ranges::all_of(callers, [&](const std::string& caller) {
      return std::ranges::contains(entry.second.about(), fmt::format("{}/{}", caller, store));
    });
  });
}

}  // namespace

std::string presumed_call_note(const DesignView& view, const v1::Finding& finding) {
  if (finding.causes().empty() || finding.harm().capabilities().empty()) return "";
  const auto rests_on_assumed_call = [&](const v1::Cause& cause) {
    const std::string& name = cause.subject();
    if (has_presumed_callers(view, name)) return true;
    return !finding.has_doubt() && is_stated_single_store(view.design, name) &&
           (may_be_better(view.design, name, v1::TOPIC_CALLS) ||
            (view.relations.has_assumed_calls() &&
             !view.relations.is_surely_needed(name, finding.harm().capabilities(0).capability())));
  };
  if (!std::ranges::all_of(finding.causes(), rests_on_assumed_call)) return "";
  return fmt::format("; assumes a call to {} that no file shows", finding.causes(0).subject());
}

v1::Finding worded_finding(const DesignView& view, const RankedFinding& ranked) {
  const v1::Scenario& design = view.design;
  v1::Finding finding = ranked.finding;
  const Failures failures(finding.failures().begin(), finding.failures().end());
  const bool is_calm = finding.kind() == weaknesses::kNothing;
  finding.set_title(is_calm
                        ? "a limit is missed without any fault"
                        : title_of(design, ranked.as_bad.empty() ? std::vector<Failures>{failures}
                                                                 : ranked.as_bad));
  set_summary(
      summary_of(design, finding, view.options.default_rto) + presumed_call_note(view, finding),
      finding);
  for (v1::FailureSet& alike : *finding.mutable_alike())
    alike.mutable_harm()->set_text(
        summary_of(design, failures_in(alike), alike.harm(), view.options.default_rto));
  finding.set_chain_text(finding.chains().empty() ? "" : chain_text(finding.chains(0)));
  finding.clear_reasons();
  for (const CauseClause& clause :
       cause_clauses(design, {finding.causes().begin(), finding.causes().end()}))
    finding.add_reasons()->set_text(clause.text);
  word_reasons(finding);
  if (finding.has_doubt())
    finding.set_question(question_of(design, finding.doubt(), failures, finding.harm()));
  return finding;
}

}  // namespace chokepoint::sim
