#include "cli/render/page.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <map>
#include <set>
#include <string_view>

#include "analysis/compare/designs.h"
#include "analysis/record/findings.h"
#include "analysis/record/missed_verdicts.h"
#include "analysis/year/verdict.h"
#include "base/assert.h"
#include "cli/render/json_text.h"
#include "gameday/words/result_briefing.h"
#include "pages/files.h"

namespace chokepoint::cli {
namespace {

// Pictures need no more digits.
double rounded(double value) {
  if (value == 0 || !std::isfinite(value)) return value;
  const double unit = std::pow(10, std::floor(std::log10(std::fabs(value))) - 3);
  // Dividing by a whole number avoids results such as 0.30000000000000004.
  return unit < 1 ? std::round(value / unit) / std::round(1 / unit)
                  : std::round(value / unit) * unit;
}

// Needs the whole records, so it comes before shorten().
void add_run_findings(v1::Report& report) {
  std::map<std::string, std::vector<sim::AssessedRun>> scenarios;
  for (const v1::RunRecord& run : report.runs()) {
    const v1::RunFindings& found = *report.add_findings() = findings::assess(run);
    scenarios[run.scenario()].push_back({&run, found});
  }
  for (const auto& [name, runs] : scenarios) *report.add_comparisons() = sim::compare_designs(runs);
  // The page draws these from the outages.
  for (v1::RunFindings& found : *report.mutable_findings()) found.clear_explanations();
}

// A report shows only the text of a condition.
void keep_text(v1::Precondition& condition) {
  v1::Precondition brief;
  brief.set_text(condition.text());
  condition = std::move(brief);
}

// A row only counts its conditions.
void drop_unshown(v1::EventVerdict& row) {
  row.clear_doubt();
  row.clear_location();
  for (v1::Precondition& condition : *row.mutable_conditions()) condition.Clear();
}

// A report shows the answer, its reason and its conditions.
void drop_unshown(v1::Judgement& judgement) {
  judgement.clear_harm();
  judgement.clear_chains();
  judgement.clear_causes();
  judgement.clear_doubt();
  for (v1::Precondition& condition : *judgement.mutable_conditions()) keep_text(condition);
}

// A report holds many runs, so they keep only what it shows. It takes causes from the outages and
// expectations from the verdicts. Of events other than those of teams, it needs only the times, and
// of measures only the names of the capabilities.
void drop_unshown(v1::RunRecord& record) {
  if (record.has_design()) record.mutable_design()->clear_expect();
  if (record.has_judgement()) drop_unshown(*record.mutable_judgement());
  for (v1::Interval& interval : *record.mutable_intervals()) interval.clear_cause();
  google::protobuf::RepeatedPtrField<v1::Event> events;
  for (v1::Event& event : *record.mutable_events()) {
    if (event.kind() == v1::EVENT_KIND_TEAM) {
      *events.Add() = std::move(event);
    } else if (events.empty() || events.rbegin()->at_s() != event.at_s()) {
      v1::Event& time = *events.Add();
      time.set_at_s(event.at_s());
      time.set_kind(event.kind());
    }
  }
  record.mutable_events()->Swap(&events);
  std::set<std::string> named;
  const auto says_no_name = [&](const v1::Measure& one) {
    return one.scope() != "capability" || !named.insert(one.subject()).second;
  };
  auto* measures = record.mutable_measures();
  measures->erase(std::remove_if(measures->begin(), measures->end(), says_no_name),
                  measures->end());
}

// Designs of one scenario often have equal samples. A column that equals the one at its
// position in the first run loses its values, and the page restores them.
void drop_repeated_samples(v1::Report& report) {
  for (int run = 1; run < report.runs_size(); ++run) {
    const auto& first = report.runs(0).samples().columns();
    auto& columns = *report.mutable_runs(run)->mutable_samples()->mutable_columns();
    const auto is_empty = [](const v1::Column& column) { return column.values().empty(); };
    columns.erase(std::remove_if(columns.begin(), columns.end(), is_empty), columns.end());
    for (int index = 0; index < std::min(first.size(), columns.size()); ++index) {
      if (std::ranges::equal(first.Get(index).values(), columns.Get(index).values()))
        columns.Mutable(index)->clear_values();
    }
  }
}

// Columns often end with one value for a long time. All but the first of a run keep it only once,
// and the page fills them up to the length of the first.
void drop_constant_ends(v1::Samples& samples) {
  for (int index = 1; index < samples.columns_size(); ++index) {
    auto& values = *samples.mutable_columns(index)->mutable_values();
    while (values.size() > 1 && values.Get(values.size() - 1) == values.Get(values.size() - 2))
      values.RemoveLast();
  }
}

// A report shows no further failures of a finding, and only the changes of a tested fix. Of a
// finding that is neither ranked nor in the table, it shows only the sentences.
void drop_unshown(v1::SearchReport& search) {
  search.clear_stored_runs();
  search.clear_outcomes();
  for (v1::EventVerdict& row : *search.mutable_events()) drop_unshown(row);
  if (search.has_baseline()) {
    for (v1::EventVerdict& row : *search.mutable_baseline()->mutable_events()) drop_unshown(row);
  }
  for (v1::Precondition& condition : *search.mutable_conditions()) keep_text(condition);
  search.clear_suspects();  // a stored search repeats its failures under their name of version 0.1
  for (auto* cuts : {search.mutable_capabilities(), search.mutable_impairments()}) {
    for (v1::CapabilityCuts& capability : *cuts) {
      for (v1::CutSet& set : *capability.mutable_sets()) set.clear_suspects();
    }
  }
  for (v1::Candidate& candidate : *search.mutable_candidates()) {
    if (candidate.kind() != "place" && candidate.kind() != "fault")
      candidate.Clear();  // only counted
  }
  for (auto* findings : {search.mutable_findings(), search.mutable_unconfirmed()}) {
    for (v1::Finding& finding : *findings) {
      finding.clear_alike();
      finding.clear_doubt();
      finding.clear_loss();
      finding.clear_causes();  // `reasons` word them
      for (v1::Remedy& remedy : *finding.mutable_remedies()) remedy.clear_changes();
      if (finding.has_fix()) finding.mutable_fix()->clear_outcomes();
      for (v1::Reason& reason : *finding.mutable_reasons()) reason.clear_harm();
      for (v1::VariantOutcome& variant : *finding.mutable_variants()) variant.clear_harm();
      if (!finding.is_inherent() ||
          std::ranges::count(search.events(), finding.id(), &v1::EventVerdict::finding) > 0)
        continue;
      v1::Finding brief;
      brief.set_id(finding.id());
      brief.set_title(finding.title());
      brief.set_number(finding.number());
      brief.set_summary(finding.summary());
      brief.set_chain_text(finding.chain_text());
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
      level.set_response_s(rounded(level.response_s()));
      level.set_failed(rounded(level.failed()));
    }
  }
}

// Fields that most components, intervals, events, links of outages, cut sets and conditions leave
// empty. The page restores those that it reads.
constexpr std::array<std::string_view, 10> kMostlyEmptyFields = {
    R"(,"cause":"","rack":"")",
    R"(,"subject":"","text":"","cause":"")",
    R"(,"obstacles":[])",
    R"(,"suspects":[])",
    R"("stale_while_revalidate":0,)",
    R"(,"cancel_on_abort":false)",
    R"(,"errors_drop_stale":false)",
    R"(,"is_fixed_group":false)",
    R"(,"removes_only_replica":false)",
    R"("path":"","subject":"","unit":"UNIT_NONE","of_peak":false,"is_usual":false,)"
    R"("is_stated":false,"is_simulated":false,"assumption":"",)"};

std::string replaced(std::string_view json, std::string_view fields, std::string_view by) {
  std::string shorter;
  for (std::size_t at = json.find(fields); at != std::string_view::npos; at = json.find(fields)) {
    shorter.append(json.substr(0, at)).append(by);
    json.remove_prefix(at + fields.size());
  }
  return shorter.append(json);
}

}  // namespace

void shorten(v1::RunRecord& record) {
  static const std::set<std::string_view> kColumns = {"requested", "failed", "temperature_degC"};
  record.clear_findings();  // the page has them once, beside the record
  v1::Samples samples;
  samples.set_step_s(record.samples().step_s());
  for (v1::Column& column : *record.mutable_samples()->mutable_columns()) {
    if (!kColumns.contains(column.metric())) continue;
    for (double& value : *column.mutable_values()) value = rounded(value);
    *samples.add_columns() = std::move(column);
  }
  *record.mutable_samples() = std::move(samples);

  // Of each fault how it begins: what follows from that are consequences.
  std::map<std::string, v1::Injection> first;
  const auto is_consequence = [&](const v1::Injection& one) {
    const v1::Injection& begin = first.try_emplace(one.fault(), one).first->second;
    if (record.has_game_day()) return false;  // its charts shade each fault
    return one.is_reverted() || one.at_s() != begin.at_s() || one.state() != begin.state();
  };
  auto* injections = record.mutable_injections();
  injections->erase(std::remove_if(injections->begin(), injections->end(), is_consequence),
                    injections->end());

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
    sim::add_year_verdict(year);
    for (v1::YearOfDesign& design : *year.mutable_designs()) {
      for (v1::Judgement& judgement : *design.mutable_judgements()) drop_unshown(judgement);
    }
  }
  for (v1::RunRecord& run : *report.mutable_runs()) {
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
  drop_repeated_samples(report);
  for (v1::RunRecord& run : *report.mutable_runs()) drop_constant_ends(*run.mutable_samples());
  for (v1::SearchReport& search : *report.mutable_searches()) drop_unshown(search);
  for (v1::ObservedGameDay& game_day : *report.mutable_game_days()) {
    if (game_day.has_record() && !game_day.has_briefing())
      *game_day.mutable_briefing() = controller::words::result_briefing(game_day.record());
    shorten(*game_day.mutable_record());
    if (!game_day.has_comparison()) continue;
    for (v1::ComparedCapability& compared : *game_day.mutable_comparison()->mutable_capabilities())
      drop_unshown(compared);
  }
  std::string json = json_text(report);
  for (const std::string_view fields : kMostlyEmptyFields) json = replaced(json, fields, "");
  json = replaced(json, R"(,"cause":"","rack":)", R"(,"rack":)");
  std::string data;
  for (const char c : json + "\n") {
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
