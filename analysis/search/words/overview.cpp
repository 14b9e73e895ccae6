#include "analysis/search/words/overview.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/design/failures/kinds.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/review/listing.h"
#include "analysis/search/words/theft_words.h"

namespace chokepoint::sim {
namespace {

// Later findings may be missing, or may turn out to be real.
bool is_count_open(const v1::SearchReport& report) {
  return report.is_abridged() || report.singles_left_out() > 0 ||
         std::ranges::any_of(report.findings(), [](const v1::Finding& one) {
           return one.doubt().unknown() == v1::UNKNOWN_ENDS;
         });
}

std::string overview_headline(const v1::SearchReport& report, std::uint32_t count) {
  const std::string counted = fmt::format("{} weakness{}", count, count == 1 ? "" : "es");
  if (report.is_unfinished())
    return count > 0 ? counted + " so far; the search is unfinished." : "the search is unfinished.";
  if (count == 0 && report.singles_left_out() > 0)
    return "no verdict, because --max-runs left single failures untried.";
  const auto is_unknown = [](const v1::EventVerdict& row) {
    return row.answer() == v1::ANSWER_UNKNOWN && !row.is_inherent();
  };
  if (count == 0) {
    return std::ranges::any_of(report.events(), is_unknown)
               ? "no confirmed weakness, but some answers are unknown."
               : "no confirmed weakness.";
  }
  return (is_count_open(report) ? "at least " : "") + counted + ".";
}

std::string overview_method(const v1::SearchReport& report, const FindingList& listed) {
  if (report.candidates().empty()) return "";
  const auto is_written = [](const v1::Finding* one) {
    return one->failures().empty() || one->failures(0).kind() == kinds::kFault;
  };
  const auto has_own_length = [](const v1::Finding* one) {
    const auto& harms = one->harm().capabilities();
    return !harms.empty() && harms[0].only_for_good();
  };
  const auto is_permanent = [](const v1::Finding* one) {
    return one->harm().is_failure_permanent();
  };
  const bool has_users =
      std::ranges::contains(report.candidates(), kinds::kSurge, &v1::Candidate::kind);
  return fmt::format("Each failure lasts {}{}{}{}{}", findings::length_of(kFailureLasts),
                     std::ranges::any_of(listed, is_permanent) ? " or until recovery" : "",
                     std::ranges::any_of(listed, is_written) ? ", or as the file says" : "",
                     std::ranges::any_of(listed, has_own_length) ? ", unless stated" : "",
                     has_users ? ", at peak load" : "");
}

void add_question(OpenQuestion one, std::vector<OpenQuestion>& open) {
  if (!one.question.empty() && one.doubt->unknown() != v1::UNKNOWN_ENDS &&
      !std::ranges::contains(open, one.question, &OpenQuestion::question))
    open.push_back(std::move(one));
}

std::vector<OpenQuestion> questions_of_findings(const v1::SearchReport& report) {
  std::vector<OpenQuestion> open;
  FindingList findings = questioned_findings(report);
  std::ranges::copy(numbered_findings(report), std::back_inserter(findings));
  for (const v1::Finding* one : findings) {
    if (!one->is_inherent())
      add_question({one->question(), one->summary(), &one->doubt(), &one->location()}, open);
  }
  return open;
}

void add_unjudged_parts(v1::SearchReport& report) {
  if (!report.unused().empty()) {
    add_not_judged(fmt::format("{}, because no capability needs {}",
                               short_list({report.unused().begin(), report.unused().end()}),
                               report.unused_size() == 1 ? "it" : "them"),
                   report);
  } else if (report.candidates().empty() && !report.vaults().empty()) {
    add_not_judged("outages and flaws in code, because the file has no capabilities", report);
  }
}

}  // namespace

bool has_tested_change(const v1::Finding& finding) {
  return !finding.fix().remedies().empty() ||
         std::ranges::any_of(finding.reasons(), &v1::Reason::has_harm);
}

bool shows_questions_of_rows(const v1::SearchReport& report) {
  constexpr std::ptrdiff_t kWithoutFindings = 5;
  constexpr std::ptrdiff_t kWithFindings = 3;  // in all
  const int listed = report.overview().listed_size();
  return std::ssize(questions_of_findings(report)) <
         (listed == 0 ? kWithoutFindings : kWithFindings - listed);
}

std::vector<OpenQuestion> open_questions(const v1::SearchReport& report) {
  std::vector<OpenQuestion> open = questions_of_findings(report);
  if (!shows_questions_of_rows(report)) return open;
  for (const v1::EventVerdict& row : report.events()) {
    if (row.answer() == v1::ANSWER_UNKNOWN && !row.is_inherent())
      add_question({row.reason(), row.title(), &row.doubt(), &row.location()}, open);
  }
  return open;
}

// The load has a line of its own.
bool is_passed(const v1::EventVerdict& row) {
  return row.answer() == v1::ANSWER_HOLDS && !row.is_inherent() && !row.has_theft() &&
         row.event() != events::kNothing && row.event() != events::kTraffic &&
         row.event() != events::kTheft;
}

void point_rows_to_findings(v1::SearchReport& report) {
  for (v1::EventVerdict& row : *report.mutable_events()) {
    const v1::Finding* finding = finding_with_id(report, row.finding());
    if (row.answer() == v1::ANSWER_FAILS && !row.has_theft() && finding != nullptr)
      row.set_reason(finding->cause());
  }
}

void add_not_judged(const std::string& clause, v1::SearchReport& report) {
  std::string& text = *report.mutable_overview()->mutable_not_judged();
  if (text.contains(clause)) return;
  if (!text.empty()) text.replace(text.size() - 1, 1, "; ");
  text += clause + ".";
}

void add_bounded_step(std::string_view step, v1::SearchReport& report) {
  const std::string clause =
      fmt::format("some {}, because their runs take too long (see search --exhaustive)", step);
  if (report.has_baseline()) report.mutable_baseline()->add_caveats("Not tried: " + clause + ".");
  report.add_caveats("Not tried: " + clause + ".");
  add_not_judged(clause, report);
}

void add_overview(v1::SearchReport& report) {
  number_findings(report);
  for (auto* findings : {report.mutable_findings(), report.mutable_unconfirmed()}) {
    for (v1::Finding& finding : *findings) {
      if (finding.summary().empty())
        finding.set_summary(finding.title() + ": " + finding.harm().text());
    }
  }
  add_unjudged_parts(report);
  v1::Overview overview;
  overview.set_not_judged(report.overview().not_judged());
  overview.set_load(report.overview().load());
  overview.set_weaknesses(
      static_cast<std::uint32_t>(std::ranges::count_if(report.findings(), is_distinct_weakness)));
  overview.set_headline(overview_headline(report, overview.weaknesses()));
  const FindingList listed = first_findings(report);
  for (const v1::Finding* finding : listed) overview.add_listed(finding->id());
  if (!listed.empty()) {
    const auto tested = std::ranges::find_if(listed, [](const v1::Finding* one) {
      return has_tested_change(*one) || one->has_game_day();
    });
    overview.set_explained((tested == listed.end() ? listed.front() : *tested)->id());
  }
  overview.set_method(overview_method(report, listed));
  *report.mutable_overview() = std::move(overview);
}

void finish_review(v1::SearchReport& report) {
  add_overview(report);
  report.set_headline(report.overview().headline());
  report.set_summary(report.overview().headline());
}

}  // namespace chokepoint::sim
