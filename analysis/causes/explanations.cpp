#include "analysis/causes/explanations.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/causes/line_trials.h"
#include "analysis/causes/reasons.h"
#include "analysis/causes/suspects.h"
#include "analysis/fix/finding_fixes.h"
#include "analysis/judge/harm.h"
#include "analysis/outcomes/design_view.h"
#include "analysis/review/identity.h"
#include "analysis/review/listing.h"
#include "analysis/search/unfinished.h"
#include "analysis/words/finding_words.h"
#include "analysis/words/outcome_words.h"
#include "analysis/words/overview.h"

namespace chokepoint::sim {
namespace {

constexpr std::size_t kFindingsWithCauses = 10;
// Of the work for causes, because that screen lists only three findings.
constexpr double kShareOfFirstScreen = 1. / 3;

// A search has simulated its failures, or could have.
bool can_be_played(const v1::Finding& finding) {
  return finding.number() > 0 && !finding.is_inherent() && !finding.has_theft();
}

class Explainer {
 public:
  Explainer(const WrittenDesign& written, SearchOptions options, Explained extent,
            v1::SearchReport& report)
      : written_(written), options_(std::move(options)), extent_(extent), report_(report) {}

  Status explain() {
    const FindingList first = first_findings(report_);
    for (const FindingList& shown : {first, questioned_findings(report_)}) {
      for (const v1::Finding* finding : shown) {
        if (Status done = play(own(finding)); !done) return done;
      }
    }
    for (const v1::Finding* finding : first) {
      if (Status done = add_causes(own(finding)); !done) return done;
      if (extent_ != Explained::causes && !is_service_outage(*finding)) {
        if (Status done = fix(own(finding)); !done) return done;
      }
      if (extent_ == Explained::first_screen && has_tested_change(*finding)) return Ok{};
    }
    if (extent_ == Explained::first_screen || report_.has_baseline()) return Ok{};
    for (const v1::Finding* finding : numbered_findings(report_)) {
      if (finding->number() > kFindingsWithCauses || std::ranges::count(first, finding) > 0)
        continue;
      const auto play_later = [this](v1::Finding& one) { return play(one); };
      if (Status done = within(cause_budget_, own(finding), play_later); !done) return done;
      if (Status done = add_causes(own(finding)); !done) return done;
    }
    return Ok{};
  }

  void tell_bounded_steps() {
    if (cause_budget_.refusals() > 0) add_bounded_step("causes", report_);
    if (fix_budget_.refusals() > 0) add_bounded_step("fixes", report_);
  }

 private:
  v1::Finding& own(const v1::Finding* finding) {
    const auto is_it = [&](const v1::Finding& one) { return &one == finding; };
    const auto ranked = std::ranges::find_if(*report_.mutable_findings(), is_it);
    return ranked != report_.mutable_findings()->end()
               ? *ranked
               : *std::ranges::find_if(*report_.mutable_unconfirmed(), is_it);
  }

  // The summary gets the figures of a whole run, where the search has only calculated them.
  Status play(v1::Finding& finding) {
    const bool is_played = !finding.harm().is_estimate() && !finding.harm().is_extrapolated();
    if (is_played || !can_be_played(finding) || !is_harmful(finding.harm())) return Ok{};
    const Result<v1::Harm> harm = played_harm(trials_, finding);
    if (!harm) return harm.error();
    finding.set_summary(summary_of_run(written_.design, finding, *harm) +
                        presumed_call_note(view_, finding));
    return Ok{};
  }

  Status confirm_causes(v1::Finding& finding) {
    if (!can_be_played(finding) || !is_harmful(finding.harm()) ||
        (!finding.harm().outlasts_cause() && is_proved_by_structure(view_, finding)))
      return Ok{};
    const Result<bool> is_waiting_harmless = are_waits_refuted(trials_, finding);
    if (!is_waiting_harmless) return is_waiting_harmless.error();
    if (*is_waiting_harmless) drop_facts(written_.design, v1::FLAW_OPTIONAL_WAIT, finding);
    const std::vector<SuspectLine> suspects =
        suspect_lines(written_.design, written_.stated, finding);
    if (suspects.empty()) return Ok{};
    const Result<v1::Harm> before = played_harm(trials_, finding);
    if (!before) return before.error();
    const Result<std::vector<TriedLine>> tried = try_lines(trials_, finding, suspects);
    if (!tried) return tried.error();
    add_tried_lines(written_.design, *before, *tried, finding);
    return Ok{};
  }

  // The finding stays as it is, unless the step has made all its runs.
  Status within(WorkBudget& budget, v1::Finding& finding,
                const std::function<Status(v1::Finding&)>& step) {
    const std::uint64_t refusals = budget.refusals();
    v1::Finding changed = finding;
    options_.budget = &budget;
    Status done = step(changed);
    options_.budget = nullptr;
    // A run that was not made looks like a design that is not viable.
    if (options_.is_cancelled && options_.is_cancelled())
      return Error{.code = Code::timed_out, .message = "the runs were cancelled"};
    if (budget.refusals() > refusals) return Ok{};
    if (done) finding = std::move(changed);
    return done;
  }

  Status add_causes(v1::Finding& finding) {
    return within(cause_budget_, finding, [this](v1::Finding& one) { return confirm_causes(one); });
  }

  Status fix(v1::Finding& finding) {
    return within(fix_budget_, finding, [this](v1::Finding& one) {
      return add_finding_fix(written_.design, written_.load, options_, trials_, report_, one);
    });
  }

  const WrittenDesign& written_;
  SearchOptions options_;
  const Explained extent_;
  v1::SearchReport& report_;
  WorkBudget cause_budget_{options_.work_of_step *
                           (extent_ == Explained::first_screen ? kShareOfFirstScreen : 1)};
  WorkBudget fix_budget_{options_.work_of_step};
  const DesignView view_{written_.design, options_.judge_options()};
  MoveTrials trials_{written_.design, written_.load, options_};
};

}  // namespace

Status explain_findings(const WrittenDesign& written, const SearchOptions& options,
                        Explained extent, v1::SearchReport& report) {
  number_findings(report);
  Explainer explainer(written, options, extent, report);
  Status done = explainer.explain();
  explainer.tell_bounded_steps();
  if (options.is_cancelled && options.is_cancelled()) {
    report.add_caveats("The search was stopped before it had simulated all causes and remedies.");
    add_not_judged("some causes and fixes, because the search was stopped", report);
  } else if (!done) {
    return done;
  }
  for (auto* findings : {report.mutable_findings(), report.mutable_unconfirmed()}) {
    for (v1::Finding& finding : *findings) quote_lines(written.design, written.stated, finding);
  }
  point_rows_to_findings(report);
  add_overview(report);
  return Ok{};
}

}  // namespace chokepoint::sim
