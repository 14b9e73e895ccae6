#include "analysis/search/search_report.h"

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/design/remedies/remedies.h"
#include "analysis/design/stated_copies.h"
#include "analysis/judge/harm.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/ranges/conditions.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/review/row_conditions.h"
#include "analysis/search/words/finding_words.h"
#include "analysis/search/words/outcome_words.h"
#include "analysis/search/words/overview.h"
#include "analysis/search/words/part_words.h"
#include "analysis/search/words/row_words.h"
#include "sim/users/price.h"

namespace chokepoint::sim {
namespace {

// Moves for what is too busy, and a question in any case.
void add_calm_remedies(const v1::Scenario& design, v1::Finding& finding) {
  for (const v1::Remedy& remedy : propose_remedies(design, finding)) {
    if (!remedy.changes().empty()) *finding.add_remedies() = remedy;
  }
  v1::Remedy& question = *finding.add_remedies();
  question.set_move("question");
  question.set_text(
      "Are these response times and capacities measured? If so, the design or the objective must "
      "change.");
}

v1::FailureOutcome stored_outcome(const FailureSpace& space, const Evidence& evidence) {
  const v1::Scenario& design = space.scenario;
  const Outcome& outcome = evidence.outcome;
  v1::FailureOutcome stored;
  stored.mutable_failures()->Assign(outcome.failures.begin(), outcome.failures.end());
  stored.set_event(std::string(event_of(design, outcome.failures)));
  stored.set_answer(outcome.answer);
  if (is_harmful(outcome.harm))
    describe_failure_harm(design, outcome.failures, space.options.min_outage,
                          *stored.mutable_harm() = outcome.harm);
  if (!outcome.chains.empty()) *stored.mutable_chain() = outcome.chains.front();
  for (const v1::Cause& cause : outcome.causes) {
    if (cause.capability() == outcome.capability) *stored.add_causes() = cause;
  }
  if (outcome.doubt) *stored.mutable_doubt() = *outcome.doubt;
  stored.set_finding(evidence.finding);
  stored.set_is_simulated(!outcome.harm.is_estimate());
  return stored;
}

void add_remedies(const v1::Scenario& design, v1::Finding& finding) {
  if (finding.kind() == weaknesses::kNothing) return add_calm_remedies(design, finding);
  const std::vector<v1::Remedy> remedies = propose_remedies(design, finding);
  finding.mutable_remedies()->Assign(remedies.begin(), remedies.end());
}

}  // namespace

void describe_search(const v1::Scenario& scenario, const SearchOptions& options,
                     v1::SearchReport& report) {
  report.set_scenario(scenario.scenario());
  report.set_min_outage_s(options.min_outage);
  report.set_judges_objectives(true);
  report.set_judges_waiting(true);
  report.set_at_s(kWarmUp);
  report.set_seed(options.seed);
  report.set_seeds(options.seeds);
  report.set_max_failures(options.max_failures);
  report.set_currency(scenario.currency());
  if (const std::optional<double> price = price_of(scenario)) report.set_price(*price);
  if (!options.without.empty())
    add_not_judged("failures of " + short_list(options.without) + " (--without)", report);
  if (!options.capabilities.empty())
    add_not_judged("all but " + short_list(options.capabilities) + " (--capability)", report);
}

void add_review(const SearchEvidence& found, const std::vector<EventRow>& rows,
                std::size_t most_findings, v1::SearchReport& report) {
  const v1::Scenario& design = found.space.scenario;
  for (std::size_t index = 0; index < found.findings.size() && index < most_findings; ++index) {
    const RankedFinding& ranked = found.findings[index];
    v1::Finding& finding =
        *(ranked.is_unconfirmed ? report.add_unconfirmed() : report.add_findings()) =
            worded_finding(found.judge.view(), ranked);
    if (!ranked.is_unconfirmed) add_remedies(design, finding);
  }
  for (const EventRow& row : rows) *report.add_events() = worded_row(found, row);
  point_rows_to_findings(report);
  add_worded(design, conditions_of_review(rows), *report.mutable_conditions());
  for (std::string& line : condition_lines(design, report))
    report.add_condition_lines(std::move(line));
  report.mutable_overview()->set_load(load_sentences(found));
}

void add_source_review(const SearchEvidence& found, v1::SearchReport& report) {
  const v1::Scenario& design = found.space.scenario;
  if (!is_judged_by_files(design)) return;
  std::map<std::string, std::map<int, std::string>> findings;  // by weak point and rank
  for (const Evidence& one : found.all) {
    const v1::Candidate& failure = one.outcome.failures.front();
    const std::string_view event = event_of(design, one.outcome.failures);
    const bool loses_copies = event == events::kMachine || event == events::kZone ||
                              event == events::kDrain || failure.kind() == kinds::kRelease;
    if (one.finding.empty() || one.exposure.likelihood == Likelihood::inherent ||
        (!loses_copies && !is_crash(failure)))
      continue;
    for (const std::string& name : one.outcome.weak_points)
      findings[name].try_emplace(one.rank, one.finding);
  }
  *report.mutable_source_review() = source_review_of(design);
  for (v1::WeakPart& part : *report.mutable_source_review()->mutable_parts()) {
    for (const auto& [rank, id] : findings[part.component()]) part.add_findings(id);
  }
}

void add_outcomes(const SearchEvidence& found, const RangeJudge* ranges, v1::SearchReport& report) {
  const v1::Scenario& design = found.space.scenario;
  for (const Evidence& one : found.all) {
    v1::FailureOutcome& stored = *report.add_outcomes() = stored_outcome(found.space, one);
    if (ranges == nullptr) continue;
    add_worded(design, shortened_conditions(ranges->conditions_of(one.outcome)),
               *stored.mutable_conditions());
  }
}

}  // namespace chokepoint::sim
