#include "cli/render/event_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "analysis/design/failures/events.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/search/review/listing.h"
#include "cli/render/finding_text.h"
#include "cli/render/judgement.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

// "see finding 2", of the one that is shown for it; empty if the row has none.
std::string finding_pointer(const v1::SearchReport* report, const v1::EventVerdict& row) {
  const v1::Finding* finding =
      report == nullptr ? nullptr : sim::finding_with_id(*report, row.finding());
  if (finding != nullptr && !finding->same_cause_as().empty())
    finding = sim::finding_with_id(*report, finding->same_cause_as());
  return finding == nullptr || finding->number() == 0 || finding->is_inherent()
             ? ""
             : fmt::format("see finding {}", finding->number());
}

// A failing row points to its finding, and gives no cause of its own.
std::string row_details(const v1::SearchReport* report, const v1::EventVerdict& row) {
  std::vector<std::string> parts;
  const std::string pointer = finding_pointer(report, row);
  parts.push_back(row.outcome());
  if (row.answer() == v1::ANSWER_HOLDS) {
    parts.push_back(row.reason());
  } else {
    parts.push_back(row.answer() == v1::ANSWER_FAILS && !pointer.empty() ? pointer
                                                                         : located_reason(row));
  }
  // The checklist has the conditions of an unknown row, after which its question would be lost.
  if (row.answer() == v1::ANSWER_HOLDS)
    parts.push_back(sim::conditions_clause(row.answer(), row.conditions()));
  std::erase(parts, "");
  return fmt::format("{}", fmt::join(parts, "; "));
}

std::string one_design_table(const EventColumn& column, const std::vector<EventRow>& rows,
                             Colour colour) {
  constexpr std::size_t kAnswerWidth = 8;
  std::size_t title_width = 0;
  for (const EventRow& row : rows) title_width = std::max(title_width, width_of(row.title));
  const std::size_t indent = 2 + title_width + 2 + kAnswerWidth + 1;
  std::string text;
  for (const EventRow& row : rows) {
    const v1::EventVerdict& cell = *row.cells.front();
    const Cell answer = judged_cell(cell.answer());
    text += fmt::format("  {:<{}}  {}", row.title, title_width,
                        paint(answer.text, answer.tone, colour));
    std::size_t gap = kAnswerWidth + 1 - answer.text.size();
    for (const std::string& line : wrap(row_details(column.report, cell), kLineWidth - indent)) {
      text += (line.empty() ? "" : std::string(gap, ' ') + line) + "\n";
      gap = indent;
    }
  }
  return text;
}

std::string conditions_below(const EventColumn& column, Colour colour) {
  if (column.report == nullptr || column.report->condition_lines().empty()) return "";
  std::string text = "\n  Assumptions to check:\n";
  for (const std::string& line : column.report->condition_lines())
    text += hanging_lines("  [ ] ", line, colour);
  return text;
}

std::string side_by_side_table(const std::vector<EventColumn>& columns,
                               const std::vector<EventRow>& rows, Colour colour) {
  constexpr std::size_t kDesignsPerTable = 4;
  std::string text;
  for (std::size_t from = 0; from < columns.size(); from += kDesignsPerTable) {
    const std::size_t to = std::min(columns.size(), from + kDesignsPerTable);
    Table table(std::vector<Align>(to - from + 1, Align::left), Table::Narrowing::evenly);
    std::vector<Cell> header = {{""}};
    for (std::size_t index = from; index < to; ++index)
      header.push_back({columns[index].design, Tone::strong});
    table.add(std::move(header));
    for (const EventRow& row : rows) {
      std::vector<Cell> cells = {{row.title}};
      for (std::size_t index = from; index < to; ++index) {
        const v1::EventVerdict* cell = row.cells[index];
        if (cell == nullptr) {
          cells.push_back({"does not apply", Tone::dim});
          continue;
        }
        const bool is_plain =
            cell->outcome().empty() || cell->answer() == v1::ANSWER_UNKNOWN ||
            (cell->answer() == v1::ANSWER_HOLDS && cell->has_recovery_s() &&
             cell->recovery_s() <= 0 && cell->lost_writes_s() <= 0 && !cell->has_load_factor());
        Cell& shown = cells.emplace_back(judged_cell(cell->answer()));
        if (!is_plain) shown.text += ": " + cell->outcome();
        const std::string clause = sim::conditions_clause(cell->answer(), cell->conditions());
        if (!clause.empty() && columns[index].shows_conditions()) shown.text += "; " + clause;
      }
      table.add(std::move(cells));
    }
    text += (from > 0 ? "\n" : "") + table.text(colour);
  }
  return text;
}

// Designs share a row where their thefts have the same title.
void add_theft_rows(const std::vector<EventColumn>& columns, std::vector<EventRow>& rows) {
  for (std::size_t index = columns.size(); index-- > 0;) {
    for (const v1::EventVerdict& cell : *columns[index].events) {
      if (!cell.has_theft()) continue;
      auto row = std::ranges::find_if(rows, [&](const EventRow& one) {
        return one.title == cell.title() && one.cells[index] == nullptr;
      });
      if (row == rows.end())
        row =
            rows.insert(row, {cell.title(), std::vector<const v1::EventVerdict*>(columns.size())});
      row->cells[index] = &cell;
    }
  }
}

// Returns a line about those that it leaves out.
std::string keep_first_thefts(std::size_t most, std::vector<EventRow>& rows) {
  std::size_t count = 0;
  std::size_t unknown = 0;
  const std::size_t hidden = std::erase_if(rows, [&](const EventRow& row) {
    const v1::EventVerdict* cell = row.cells.back();
    if (cell == nullptr || !cell->has_theft() || ++count <= most) return false;
    unknown += cell->answer() == v1::ANSWER_UNKNOWN ? 1 : 0;
    return true;
  });
  if (hidden == 0) return "";
  return fmt::format("  --all shows {} more theft{}{}.\n", hidden, hidden == 1 ? "" : "s",
                     unknown > 0 ? fmt::format(", {} of them unknown", unknown) : "");
}

}  // namespace

std::vector<EventColumn> event_columns(const v1::SearchReport& report) {
  if (report.baseline().events().empty()) return {{"", &report.events(), &report}};
  return {{"baseline", &report.baseline().events()}, {"now", &report.events(), &report}};
}

std::vector<EventColumn> event_columns(const std::vector<v1::SearchReport>& reports) {
  std::vector<EventColumn> columns;
  columns.reserve(reports.size());
  for (const v1::SearchReport& report : reports)
    columns.push_back(
        {report.variant().empty() ? "base" : report.variant(), &report.events(), &report});
  return columns;
}

std::vector<EventRow> event_rows(const std::vector<EventColumn>& columns) {
  std::vector<EventRow> rows;
  for (const sim::EventKind& kind : sim::kEventKinds) {
    if (kind.id == sim::events::kTheft) add_theft_rows(columns, rows);
    EventRow row{std::string(kind.title), {}};
    bool is_shown = false;
    for (const EventColumn& column : columns) {
      const auto cell = std::ranges::find_if(*column.events, [&](const v1::EventVerdict& one) {
        return one.event() == kind.id && !one.has_theft();
      });
      row.cells.push_back(cell == column.events->end() ? nullptr : &*cell);
      if (cell == column.events->end()) continue;
      is_shown |= column.report == nullptr ? !cell->is_inherent()
                                           : sim::is_shown_row(*column.report, *cell);
    }
    if (is_shown) rows.push_back(std::move(row));
  }
  return rows;
}

std::string located_reason(const v1::EventVerdict& row) {
  const v1::Origin& origin = row.location();
  if (row.reason().empty() || origin.file().empty() || origin.line() == 0) return row.reason();
  return fmt::format("{} ({}:{})", row.reason(), origin.file(), origin.line());
}

std::string event_table_text(const std::vector<EventColumn>& columns, bool shows_all,
                             Colour colour) {
  constexpr std::size_t kTheftsOnFirstScreen = 8;
  std::vector<EventRow> rows = event_rows(columns);
  const std::string more = shows_all ? "" : keep_first_thefts(kTheftsOnFirstScreen, rows);
  if (columns.size() > 1) return side_by_side_table(columns, rows, colour) + more;
  return one_design_table(columns.front(), rows, colour) + more +
         (shows_all ? conditions_below(columns.front(), colour) : "");
}

}  // namespace chokepoint::cli
