#include "analysis/search/words/overview.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/design/failures/kinds.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/review/listing.h"
#include "analysis/search/words/theft_words.h"

namespace chokepoint::sim {
namespace {

struct PassedWords {
  std::string_view event;
  std::string_view words;
};

// The load has a sentence of its own.
constexpr auto kPassedWords = std::to_array<PassedWords>({
    {events::kMachine, "the crash of one server"},
    {events::kDrain, "draining nodes"},
    {events::kZone, "losing one zone"},
    {events::kRegion, "losing one region"},
    {events::kNetwork, "one place that hangs or is cut off"},
    {events::kGray, "errors or short delays that pass the health checks"},
    {events::kDependency, "one failing dependency"},
    {events::kRelease, "a release"},
    {events::kData, "destroyed data"},
    {events::kExploit, "an exploit"},
    {events::kFault, "the file's other faults"},
});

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
      std::ranges::count(report.candidates(), kinds::kSurge, &v1::Candidate::kind) > 0;
  return fmt::format("Each failure lasts {}{}{}{}{}.", findings::length_of(kFailureLasts),
                     std::ranges::any_of(listed, is_permanent) ? " or until recovery" : "",
                     std::ranges::any_of(listed, is_written) ? ", or as the file says" : "",
                     std::ranges::any_of(listed, has_own_length) ? ", unless stated" : "",
                     has_users ? ", at peak load" : "");
}

void add_passed(const v1::SearchReport& report, v1::Overview& overview) {
  std::vector<std::string> passed;
  for (const v1::EventVerdict& row : report.events()) {
    if (row.answer() != v1::ANSWER_HOLDS || row.is_inherent() ||
        row.game_day().observed() == v1::ANSWER_FAILS)
      continue;
    const auto* words = std::ranges::find(kPassedWords, row.event(), &PassedWords::event);
    if (row.has_theft()) {
      passed.push_back(row.title() + ", which " + row.outcome());
    } else if (words != kPassedWords.end()) {
      passed.push_back(std::string(words->words) +
                       (row.reason().empty() ? "" : ", except those not counted"));
    } else {
      continue;
    }
    if (overview.conditions().empty() && !row.conditions().empty())
      overview.set_conditions(
          fmt::format("That assumes at least that {}.", row.conditions(0).text()));
  }
  if (!passed.empty()) overview.set_passed(fmt::format("{}.", fmt::join(passed, "; ")));
}

void add_questions(const v1::SearchReport& report, bool of_rows, v1::Overview& overview) {
  std::set<std::string> asked;
  const auto add = [&](const std::string& question, const v1::Doubt& doubt,
                       const std::string& stake = "") {
    if (!question.empty() && doubt.unknown() != v1::UNKNOWN_ENDS && asked.insert(question).second)
      overview.add_questions(question + stake);
  };
  for (const v1::Finding* finding : questioned_findings(report)) {
    add(finding->question(), finding->doubt(), " At stake: " + finding->summary());
  }
  for (const v1::Finding* finding : numbered_findings(report)) {
    if (!finding->is_inherent()) add(finding->question(), finding->doubt());
  }
  for (const v1::EventVerdict& row : report.events()) {
    if (of_rows && row.answer() == v1::ANSWER_UNKNOWN && !row.is_inherent())
      add(row.reason(), row.doubt());
  }
}

std::string not_ranked_text(const v1::SearchReport& report) {
  std::vector<std::string> names;
  for (const v1::Finding& finding : report.findings()) {
    if (!finding.is_inherent() || finding.has_theft() || finding.failures().empty()) continue;
    const v1::Candidate& failure = finding.failures(0);
    const auto is_ranked = [&](const v1::Finding& one) {
      return one.kind() == weaknesses::kComponent && one.subject() == failure.name();
    };
    const auto is_its_member = [&](const v1::Finding& one) {
      return !one.is_inherent() && !one.failures().empty() &&
             one.failures(0).kind() == kinds::kMember &&
             one.failures(0).name().starts_with(failure.name() + "/");
    };
    if (std::ranges::any_of(report.findings(), is_its_member)) continue;
    if (failure.kind() == kinds::kComponent || std::ranges::none_of(report.findings(), is_ranked))
      names.push_back(failure.name());
  }
  if (names.empty()) return "";
  return fmt::format("the complete loss of {}, which would hurt any design.", any_of_list(names));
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

int most_questions_shown(const v1::Overview& overview) {
  constexpr int kWithoutFindings = 5;
  constexpr int kWithFindings = 3;  // in all
  return overview.listed().empty() ? kWithoutFindings : kWithFindings - overview.listed_size();
}

bool shows_questions_of_rows(const v1::SearchReport& report) {
  v1::Overview of_findings;
  add_questions(report, false, of_findings);
  return of_findings.questions_size() < most_questions_shown(report.overview());
}

bool is_passed(const v1::EventVerdict& row) {
  return row.answer() == v1::ANSWER_HOLDS && !row.is_inherent() &&
         std::ranges::count(kPassedWords, row.event(), &PassedWords::event) > 0;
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
  if (text.find(clause) != std::string::npos) return;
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
        finding.set_summary(finding.title() + ". " + finding.harm().text());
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
  add_passed(report, overview);
  add_questions(report, true, overview);
  overview.set_not_ranked(not_ranked_text(report));
  *report.mutable_overview() = std::move(overview);
}

void finish_review(v1::SearchReport& report) {
  add_overview(report);
  report.set_headline(report.overview().headline());
  report.set_summary(report.overview().headline());
}

}  // namespace chokepoint::sim
