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

std::string_view open_end_of(const Failures& failures, const v1::Harm& harm) {
  if (std::ranges::count(failures, kinds::kSurge, &v1::Candidate::kind) > 0)
    return "as long as it lasts";
  if (!destroys_data(failures)) return "until it is repaired";
  return harm.loses_all_data() ? "for good" : "until somebody restores the data";
}

std::string calm_title(const v1::Scenario& design, const v1::Harm& harm) {
  std::vector<std::string> missed;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    const std::string& name = one.capability();
    const v1::Capability& spec = design.capabilities().at(name);
    if (one.lost_s() > 0) {
      missed.push_back(spec.has_slo()
                           ? fmt::format("{} misses its target of {}", name,
                                         findings::reading(spec.slo().target(), v1::UNIT_RATIO))
                           : name + " loses requests");
    }
    if (one.is_too_slow()) {
      missed.push_back(fmt::format("{} misses its p95 of {}", name,
                                   findings::reading(spec.slo().p95(), v1::UNIT_DURATION)));
    }
  }
  return short_list(missed) + " even when nothing fails";
}

std::string calm_harm_text(const v1::Harm& harm) {
  std::vector<std::string> observed;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (one.lost_s() > 0) {
      observed.push_back(fmt::format(
          "{} of the requests of {} fail",
          findings::reading(one.lost_s() / kFailureLasts, v1::UNIT_RATIO), one.capability()));
    }
    if (one.is_too_slow()) {
      observed.push_back(fmt::format("the p95 of {} is {}", one.capability(),
                                     findings::reading(one.p95_s(), v1::UNIT_DURATION)));
    }
  }
  return fmt::format("At the peak, {}.", short_list(observed));
}

// Whether only a remark of the import links the store to its callers.
bool has_presumed_callers(const DesignView& view, const std::string& store) {
  return std::ranges::any_of(view.design.assumptions(), [&](const auto& entry) {
    if (!presumes_callers(entry.second, store)) return false;
    const std::vector<std::string> callers = view.direct_callers(store);
    return !callers.empty() && std::ranges::all_of(callers, [&](const std::string& caller) {
      return std::ranges::count(entry.second.about(), fmt::format("{}/{}", caller, store)) > 0;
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
  return fmt::format(" This assumes a call to {} that no file shows.", finding.causes(0).subject());
}

void describe_failure_harm(const v1::Scenario& design, const Failures& failures, v1::Harm& harm) {
  if (!failures.empty() && failures.front().kind() == kinds::kNothing && is_harmful(harm))
    return harm.set_text(calm_harm_text(harm));
  describe_harm(harm, design.currency(), open_end_of(failures, harm));
  if (destroys_data(failures) && !is_harmful(harm))
    harm.set_text("Loses the writes since the last backup of " + failures.front().name() + ".");
}

v1::Finding worded_finding(const DesignView& view, const RankedFinding& ranked) {
  const v1::Scenario& design = view.design;
  v1::Finding finding = ranked.finding;
  const Failures failures(finding.failures().begin(), finding.failures().end());
  const bool is_calm = finding.kind() == weaknesses::kNothing;
  finding.set_title(is_calm
                        ? calm_title(design, finding.harm())
                        : title_of(design, ranked.as_bad.empty() ? std::vector<Failures>{failures}
                                                                 : ranked.as_bad));
  set_summary(summary_of(design, finding) + presumed_call_note(view, finding), finding);
  for (v1::FailureSet& alike : *finding.mutable_alike())
    alike.mutable_harm()->set_text(summary_of(design, failures_in(alike), alike.harm()));
  finding.set_chain_text(finding.chains().empty() ? "" : chain_sentence(design, finding.chains(0)));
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
