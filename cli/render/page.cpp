#include "cli/render/page.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>

#include "analysis/briefing/review.h"
#include "analysis/briefing/run.h"
#include "analysis/compare/designs.h"
#include "analysis/judge/course.h"
#include "analysis/judge/playback.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/missed_verdicts.h"
#include "base/assert.h"
#include "base/significant.h"
#include "cli/render/json_text.h"
#include "gameday/verdict/words/result_briefing.h"
#include "pages/files.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::cli {
namespace {

// Needs the whole records, so it comes before shorten().
// A list of days gives a design that states no `rto` or `rpo` other limits than a search does.
bool has_other_limits(const v1::Report& report, const v1::SearchReport& search) {
  const auto run = std::ranges::find(report.runs(), search.scenario(), &v1::RunRecord::scenario);
  if (run == report.runs().end()) return false;
  const v1::Scenario& design = run->design();
  const auto lacks_limit = [&](const auto& entry) {
    const v1::Slo slo = objectives_of(design, entry.second);
    return !slo.has_rto() || !slo.has_rpo();
  };
  const auto is_of_list = [&](const v1::DesignTable& table) {
    return !table.has_observed() && std::ranges::any_of(table.days(), [](const v1::TableDay& day) {
      return day.cells(0).reproduce().find(" --against ") != std::string::npos;
    });
  };
  return std::ranges::any_of(design.capabilities(), lacks_limit) &&
         std::ranges::any_of(report.design_tables(), is_of_list);
}

void add_run_findings(v1::Report& report) {
  std::map<std::string, std::vector<sim::AssessedRun>> scenarios;
  for (const v1::RunRecord& run : report.runs()) {
    const v1::RunFindings& found = *report.add_findings() = findings::assess(run);
    *report.add_run_briefings() = briefing::run_briefing(run, found);
    scenarios[run.scenario()].push_back({&run, found});
  }
  // Runs that were just played bring a comparison, which knows their further seeds.
  const auto played = std::exchange(*report.mutable_comparisons(), {});
  for (const auto& [name, runs] : scenarios) {
    const auto known = std::ranges::find(played, name, &v1::DesignComparison::scenario);
    const bool is_whole = known != played.end() && known->ranking_size() == std::ssize(runs);
    *report.add_comparisons() = is_whole ? *known : sim::compare_designs(runs);
  }
  // The page draws these from the outages.
  for (v1::RunFindings& found : *report.mutable_findings()) found.clear_explanations();
}

// A report shows only the text of a condition.
void keep_text(v1::Precondition& condition) {
  v1::Precondition brief;
  brief.set_text(condition.text());
  condition = std::move(brief);
}

// A row shows its first condition, and counts the others.
void drop_unshown(v1::EventVerdict& row) {
  row.clear_doubt();
  row.clear_location();
  for (int index = 0; v1::Precondition & condition : *row.mutable_conditions())
    index++ == 0 ? keep_text(condition) : condition.Clear();
}

// A report shows the answer, its reason and its conditions.
void drop_unshown(v1::Judgement& judgement) {
  judgement.clear_harm();
  judgement.clear_chains();
  judgement.clear_causes();
  judgement.clear_doubt();
  for (v1::Precondition& condition : *judgement.mutable_conditions()) keep_text(condition);
  judgement.clear_ledger();
}

// The page takes the history of a run from its playback, and its expectations from the verdicts.
void drop_unshown(v1::RunRecord& record) {
  if (record.has_design()) record.mutable_design()->clear_expect();
  if (!record.has_design()) record.clear_judgement();  // it lacks the objectives
  if (record.has_judgement()) drop_unshown(*record.mutable_judgement());
  record.clear_injections();
  record.clear_intervals();
  record.clear_samples();
  record.clear_events();
  record.clear_measures();
}

// A report shows no further failures of a finding, and only the changes of a tested fix. Of a
// finding that is neither ranked nor in the table, it shows only the sentences.
void drop_unshown(v1::SearchReport& search) {
  search.clear_stored_runs();
  search.clear_outcomes();
  for (v1::EventVerdict& row : *search.mutable_events()) drop_unshown(row);
  if (search.has_baseline()) {
    for (v1::EventVerdict& row : *search.mutable_baseline()->mutable_events()) {
      row.clear_conditions();  // see EventColumn
      drop_unshown(row);
    }
  }
  for (v1::Precondition& condition : *search.mutable_conditions()) keep_text(condition);
  for (v1::Candidate& candidate : *search.mutable_candidates()) {
    if (candidate.kind() != "place" && candidate.kind() != "fault")
      candidate.Clear();  // only counted
  }
  for (auto* findings : {search.mutable_findings(), search.mutable_unconfirmed()}) {
    for (v1::Finding& finding : *findings) {
      finding.clear_alike();
      finding.clear_doubt();
      finding.clear_loss();
      // The briefing words these.
      finding.clear_causes();
      finding.clear_reasons();
      finding.clear_remedies();
      finding.clear_fix();
      finding.clear_decision();
      finding.clear_variants();
      if (!finding.is_inherent() ||
          std::ranges::count(search.events(), finding.id(), &v1::EventVerdict::finding) > 0)
        continue;
      v1::Finding brief;
      brief.set_id(finding.id());
      brief.set_title(finding.title());
      brief.set_number(finding.number());
      brief.set_is_inherent(true);
      finding = std::move(brief);
    }
  }
}

// Response times are only drawn, below the name of their capability.
void drop_unshown(v1::ComparedCapability& compared) {
  for (auto* levels : {compared.mutable_predicted_service(), compared.mutable_observed_service()}) {
    for (v1::ServiceLevel& level : *levels) {
      level.clear_capability();
      level.set_response_s(with_significant_digits(level.response_s(), 4));
      level.set_failed(with_significant_digits(level.failed(), 4));
    }
  }
}

}  // namespace

void shorten(v1::RunRecord& record) {
  record.clear_findings();  // the page has them once, beside the record
  sim::trim_for_map(record);
  const auto is_unseen = [](const v1::Measure& one) {
    const bool is_money = one.name() == "funds_lost" || one.name() == "bad_debt";
    return one.scope() != "capability" && one.scope() != "users" && !is_money;
  };
  auto* measures = record.mutable_measures();
  measures->erase(std::remove_if(measures->begin(), measures->end(), is_unseen), measures->end());
}

std::string in_html(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    switch (c) {
      case '&':
        escaped += "&amp;";
        break;
      case '<':
        escaped += "&lt;";
        break;
      case '"':
        escaped += "&quot;";
        break;
      default:
        escaped += c;
    }
  }
  return escaped;
}

std::string filled(std::string_view frame,
                   const std::vector<std::pair<std::string_view, std::string>>& contents) {
  std::map<std::size_t, const std::pair<std::string_view, std::string>*> places;
  for (const auto& content : contents) {
    const std::size_t at = frame.find(content.first);
    CHOKEPOINT_ASSERT(at != std::string_view::npos, "a page has all its placeholders");
    places[at] = &content;
  }
  std::string page;
  std::size_t done = 0;
  for (const auto& [at, content] : places) {
    page.append(frame, done, at - done).append(content->second);
    done = at + content->first.size();
  }
  return page.append(frame, done);
}

Result<std::string> report_page(v1::Report report) {
  const Result<std::string_view> frame = page_file("report.html");
  if (!frame) return frame.error();
  add_run_findings(report);
  for (v1::YearReport& year : *report.mutable_years()) {
    for (v1::YearOfDesign& design : *year.mutable_designs()) {
      design.clear_judgements();
      design.clear_risks();
    }
  }
  for (int position = 0; position < report.runs_size(); ++position) {
    v1::RunRecord& run = *report.mutable_runs(position);
    (*report.mutable_playbacks())["run " + std::to_string(position)] = sim::playback_of(run);
    for (v1::Verdict& verdict : *run.mutable_verdicts()) {
      if (findings::is_missed_within_limit(verdict, run)) verdict.clear_value();
    }
    shorten(run);
    drop_unshown(run);
    if (!run.has_design()) continue;
    run.mutable_design()->clear_defaults_used();
    run.mutable_design()->clear_switches();
  }
  for (v1::DesignTable& table : *report.mutable_design_tables()) {
    for (v1::TableDay& day : *table.mutable_days()) {
      for (v1::TableCell& cell : *day.mutable_cells()) {
        drop_unshown(*cell.mutable_judgement());
        cell.clear_harms();
      }
    }
  }
  for (v1::SearchReport& search : *report.mutable_searches()) {
    *report.add_reviews() = briefing::review_for_page(search, has_other_limits(report, search));
    drop_unshown(search);
  }
  for (v1::Story& story : *report.mutable_stories()) {
    for (v1::StoryDesign& design : *story.mutable_combinations()) design.clear_lanes();
  }
  for (v1::ObservedGameDay& game_day : *report.mutable_game_days()) {
    if (game_day.has_record()) {
      v1::RunRecord& observed = *game_day.mutable_record();
      if (!game_day.has_briefing())
        *game_day.mutable_briefing() = controller::words::result_briefing(observed);
      v1::Course course = findings::course_of(observed, findings::assess(observed));
      shorten(observed);
      *observed.mutable_findings()->mutable_course() = std::move(course);
    }
    if (!game_day.has_comparison()) continue;
    for (v1::ComparedCapability& compared : *game_day.mutable_comparison()->mutable_capabilities())
      drop_unshown(compared);
  }
  std::string data;
  for (const char c : json_text(report) + "\n") {
    if (c == '<') {
      data += "\\u003c";  // else a name could end the script
    } else {
      data += c;
    }
  }
  const std::string first_line = report.title().substr(0, report.title().find('\n'));
  return filled(*frame, {{"{{TITLE}}", in_html(first_line)}, {"{{REPORT}}", std::move(data)}});
}

}  // namespace chokepoint::cli
