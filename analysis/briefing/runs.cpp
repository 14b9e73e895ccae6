#include "analysis/briefing/runs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "analysis/briefing/days.h"
#include "analysis/briefing/items.h"
#include "analysis/briefing/run.h"
#include "analysis/compare/designs.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/missed_verdicts.h"
#include "analysis/judge/record/no_fault.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"

namespace chokepoint::briefing {
namespace {

using Runs = std::vector<sim::AssessedRun>;

struct FigureColumn {
  std::string title;
  Items cells;  // one for each design
};

FigureColumn figures_of(const v1::DesignColumn& column) {
  FigureColumn figures{column.title(), {}};
  for (const v1::Statement& cell : column.cells()) {
    figures.cells.push_back(cell.text().empty() ? dim("-")
                            : cell.severity() == v1::SEVERITY_CRITICAL
                                ? toned(cell.text(), v1::Briefing::TONE_BAD)
                                : plain(cell.text()));
  }
  return figures;
}

// The costs, and each kind of value that is no cost.
std::vector<FigureColumn> amounts_of_runs(const Runs& runs) {
  std::map<std::string, std::vector<double>> amounts;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    for (const auto& [label, amount] : findings::amounts_of(*runs[i].record))
      amounts.try_emplace(label, runs.size(), 0.0).first->second[i] = amount;
  }
  std::vector<FigureColumn> columns;
  for (const auto& [label, by_run] : amounts) {
    FigureColumn& column = columns.emplace_back(FigureColumn{label, {}});
    for (std::size_t i = 0; i < runs.size(); ++i)
      column.cells.push_back(
          plain(findings::reading(by_run[i], v1::UNIT_MONEY, runs[i].record->currency())));
  }
  return columns;
}

FigureColumn expectations_of_runs(const Runs& runs) {
  FigureColumn column{"expectations", {}};
  for (const sim::AssessedRun& run : runs) {
    int all = 0;
    int met = 0;
    for (const v1::Verdict& one : run.record->verdicts()) {
      if (!findings::is_expectation(one, *run.record)) continue;
      ++all;
      met += one.met() ? 1 : 0;
    }
    column.cells.push_back(toned(all == 0 ? "" : fmt::format("{} of {} met", met, all),
                                 met == all ? v1::Briefing::TONE_GOOD : v1::Briefing::TONE_BAD));
  }
  return column;
}

// An incident has no verdict unless its design states objectives.
FigureColumn verdicts_of_runs(const Runs& runs, const v1::TableDay& day) {
  FigureColumn column{"result", {}};
  for (int design = 0; const sim::AssessedRun& run : runs) {
    const v1::TableCell& cell = day.cells(design++);
    const bool is_untested =
        run.found.has_no_fault() && cell.status() != v1::TableCell::STATUS_FAILS;
    column.cells.push_back(is_untested                  ? dim("not tested")
                           : run.found.has_no_verdict() ? Item()
                                                        : cell_item(cell));
  }
  return column;
}

FigureColumn prices_of_designs(const v1::DesignTable& table) {
  const bool has_any = std::ranges::any_of(table.designs(), &v1::TableDesign::has_price);
  FigureColumn column{"price a year", {}};
  for (const v1::TableDesign& one : table.designs()) {
    column.cells.push_back(
        plain(one.has_price() ? findings::reading(one.price(), v1::UNIT_MONEY, one.currency())
              : has_any       ? "not set"
                              : ""));
  }
  return column;
}

// Empty columns are left out.
Section rows_of_runs(const Runs& runs, std::vector<FigureColumn> columns) {
  std::erase_if(columns, [](const FigureColumn& column) {
    return std::ranges::all_of(column.cells, [](const Item& cell) { return cell.text().empty(); });
  });
  Section section;
  std::vector<std::string> titles = {"design"};
  for (const FigureColumn& column : columns)
    titles.push_back((column.title == "result" ? "" : ">") + column.title);
  set_columns(section, titles);
  for (std::size_t i = 0; i < runs.size() && !columns.empty(); ++i) {
    Items row = {strong(design_name(runs[i].record->variant()))};
    for (const FigureColumn& column : columns) row.push_back(column.cells[i]);
    add_row(section, row);
  }
  return section;
}

}  // namespace

std::string no_fault_notice(const std::vector<v1::RunRecord>& records) {
  std::vector<std::string> names;
  for (const v1::RunRecord& record : records) {
    if (findings::has_no_fault(record)) names.push_back(design_name(record.variant()));
  }
  if (names.empty()) return "";
  const v1::RunRecord& first = *std::ranges::find_if(records, findings::has_no_fault);
  return findings::no_fault_text(first,
                                 names.size() == records.size() ? "" : findings::listed(names));
}

v1::Briefing runs_briefing(const std::vector<v1::RunRecord>& records,
                           const v1::DesignTable& table) {
  constexpr std::size_t kMostCapabilities = 4;
  Runs runs;
  for (const v1::RunRecord& record : records) runs.push_back({&record, findings::assess(record)});
  const v1::DesignComparison compared = sim::compare_designs(runs);
  const v1::RunRecord& first = records.front();
  const bool is_calm = std::ranges::all_of(records, findings::has_no_fault);
  v1::Briefing briefing;
  const std::string event = fmt::format("{}, {}", first.scenario(), event_title(first));
  briefing.set_title(is_calm || records.size() < 2 ? event : table.headline());
  if (briefing.title() != event) briefing.set_subject(event);

  FigureColumn verdicts = verdicts_of_runs(runs, table.days(0));
  const bool are_judged =
      std::ranges::none_of(records, findings::has_no_fault) &&
      std::ranges::none_of(verdicts.cells, [](const Item& one) { return one.text().empty(); });
  std::vector<FigureColumn> totals = amounts_of_runs(runs);
  totals.insert(totals.begin(), std::move(verdicts));
  totals.push_back(prices_of_designs(table));
  totals.push_back(expectations_of_runs(runs));

  // The result of a design with one journey has the only outage.
  std::vector<FigureColumn> outages;
  std::vector<FigureColumn> damages;
  std::vector<std::string> same;
  for (const auto* columns : {&compared.capabilities(), &compared.damages()}) {
    const bool are_outages = columns == &compared.capabilities();
    if (are_outages && are_judged && columns->size() == 1) continue;
    for (const v1::DesignColumn& column : *columns) {
      if (!column.common().empty()) {
        same.push_back(column.common());
      } else if (!are_outages || outages.size() < kMostCapabilities) {
        (are_outages ? outages : damages).push_back(figures_of(column));
      }
    }
  }
  add_section(rows_of_runs(runs, totals), briefing);
  Section longest = rows_of_runs(runs, outages);
  longest.mutable_columns(0)->set_title("longest outage");
  add_section(longest, briefing);
  add_section(rows_of_runs(runs, damages), briefing);

  Section notes = is_calm || runs.front().found.has_no_verdict() ? Section() : notes_section(table);
  for (const v1::RunRecord& record : records) {
    const std::string title = stories::design_title(record);
    if (!record.variant().empty() && title != record.variant())
      add_part(notes, record.variant(), {plain(title)});
  }
  add_part(notes, "in all designs", {plain(fmt::format("{}", fmt::join(same, ", ")))});
  add_part(notes, "faults", {doubtful(no_fault_notice(records))});
  add_part(notes, "assumed", each(compared.assumptions(), v1::Briefing::TONE_DOUBTFUL));
  for (const v1::RunRecord& record : records) {
    Items conditions;
    for (const v1::Precondition& one : record.judgement().conditions())
      conditions.push_back(detail(plain(one.text())));
    const bool holds = record.judgement().answer() == v1::ANSWER_HOLDS;
    add_part(notes, design_name(record.variant()) + (holds ? " assumes" : " holds with all of"),
             conditions);
  }
  add_section(notes, briefing);
  briefing.add_footer(fmt::format("Figures of seed {}", first.seed()));
  return briefing;
}

}  // namespace chokepoint::briefing
