#include "cli/render/provisional_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "analysis/briefing/days.h"
#include "analysis/compare/days/design_table.h"
#include "base/escape.h"
#include "cli/render/briefing.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

using Rows = std::vector<std::vector<Cell>>;

const char* mark_of(bool is_provisional) { return is_provisional ? "~ " : "  "; }

std::string stage_of(const v1::DesignTable& table) {
  if (table.has_days_left()) {
    return fmt::format("Provisional: ~ marks first runs. {} more {} no row yet.", table.days_left(),
                       table.days_left() == 1 ? "day has" : "days have");
  }
  return fmt::format("Provisional: ~ marks first runs. Further runs may change {} cell{}.",
                     table.provisional_cells(), table.provisional_cells() == 1 ? "" : "s");
}

// Narrow terminals get the names of the days, because the figures in the cells need the room.
Rows rows_of_days(const v1::DesignTable& table, std::size_t columns) {
  constexpr std::size_t kTitleWidth = 34;
  constexpr std::size_t kCellWidth = 32;
  const bool has_titles =
      columns >= kTitleWidth + (kCellWidth * static_cast<std::size_t>(table.designs_size()));
  Rows rows = {{{""}}};
  for (const v1::TableDesign& design : table.designs())
    rows.front().push_back({mark_of(false) + design.name(), Tone::strong});
  for (const v1::TableDay& day : table.days()) {
    if (!sim::is_played(day)) continue;
    rows.push_back({{has_titles || day.name().empty() ? day.title() : day.name()}});
    for (const v1::TableCell& cell : day.cells()) {
      const auto [text, tone] = cell_of_item(briefing::cell_item(cell));
      rows.back().push_back({mark_of(cell.is_provisional()) + text,
                             cell.is_provisional() && tone == Tone::good ? Tone::plain : tone});
    }
  }
  return rows;
}

Rows rows_of_designs(const v1::DesignTable& table) {
  Rows rows = {{{""},
                {"  FAILS", Tone::strong},
                {fmt::format("better than {} on", table.designs(0).name()), Tone::strong}}};
  for (const std::uint32_t position : table.ranking()) {
    const auto at = static_cast<int>(position);
    const v1::TableDesign& design = table.designs(at);
    const bool is_provisional = std::ranges::any_of(
        table.days(), [at](const v1::TableDay& day) { return day.cells(at).is_provisional(); });
    const std::vector<std::string> days = briefing::days_gained(table, design);
    const std::string gains = days.empty() ? "no day" : fmt::format("{}", fmt::join(days, ", "));
    rows.push_back({{design.name()},
                    {fmt::format("{}{:>5}", mark_of(is_provisional), design.fails())},
                    {at == 0 ? "-" : gains}});
  }
  return rows;
}

// They do not depend on the cells, so that no column moves when one is confirmed.
std::vector<std::size_t> widths_of(const Rows& rows, bool is_ranking, std::size_t room) {
  constexpr std::size_t kCountWidth = 7;
  constexpr std::size_t kWidestCell = 44;
  const std::size_t others = rows.front().size() - 1;
  const std::size_t free = room - (2 * (others + 1));
  std::size_t first = 0;
  for (const std::vector<Cell>& row : rows) first = std::max(first, width_of(row.front().text));
  first = std::min(first, free * 3 / (3 + (2 * others)));
  if (is_ranking) return {first, kCountWidth, free - first - kCountWidth};
  std::vector<std::size_t> widths(others + 1, std::min(kWidestCell, (free - first) / others));
  widths.front() = first;
  return widths;
}

std::string line_of(const std::vector<Cell>& row, const std::vector<std::size_t>& widths,
                    Colour colour) {
  std::string line;
  for (std::size_t column = 0; column < row.size(); ++column) {
    const std::string whole = escape_line(row[column].text);
    const std::size_t indent = std::min(whole.size(), whole.find_first_not_of(' '));
    const std::string text =
        whole.substr(0, indent) + wrap(whole.substr(indent), widths[column] - indent, 1).front();
    line += "  " + paint(text, row[column].tone, colour);
    if (column + 1 < row.size()) line.append(widths[column] - width_of(text), ' ');
  }
  return line + "\n";
}

}  // namespace

std::string provisional_table_text(const v1::DesignTable& table, TextArea area, Colour colour) {
  constexpr std::size_t kNarrowest = 40;
  constexpr std::size_t kShortestHeadline = 2;
  constexpr std::size_t kLongestHeadline = 4;
  constexpr std::size_t kFewestLines = kShortestHeadline + 4;
  area = {std::max(area.columns, kNarrowest), std::max(area.lines, kFewestLines)};
  const bool is_ranking = table.designs_size() > briefing::kDesignsSideBySide;
  const Rows rows = is_ranking ? rows_of_designs(table) : rows_of_days(table, area.columns);
  const std::size_t spare = area.lines - std::min(area.lines, 2 + rows.size());
  const std::size_t headline_lines = std::clamp(spare, kShortestHeadline, kLongestHeadline);

  std::string text = paint(stage_of(table), Tone::warning, colour) + "\n";
  std::vector<std::string> headline =
      wrap(escape_line(table.headline()), std::min(area.columns, kLineWidth), headline_lines);
  headline.resize(headline_lines);  // the rows stay where they are when it changes
  for (const std::string& line : headline) text += paint(line, Tone::strong, colour) + "\n";
  const std::size_t room = area.lines - 1 - headline_lines;
  const std::size_t shown = rows.size() <= room ? rows.size() : room - 1;
  const std::vector<std::size_t> widths = widths_of(rows, is_ranking, area.columns);
  for (std::size_t row = 0; row < shown; ++row) text += line_of(rows[row], widths, colour);
  if (shown < rows.size()) text += fmt::format("  and {} more\n", rows.size() - shown);
  // A table that is redrawn has only the marks.
  if (area.lines == TextArea().lines && !is_ranking)
    text += section_text(briefing::notes_section(table), false, colour);
  return text;
}

std::string verdict_line(const std::string& fault, const v1::RunRecord& record, Colour colour) {
  v1::TableCell cell = sim::cell_of_run(record);
  sim::set_status_of_verdict(cell);
  const auto [text, tone] = cell_of_item(briefing::cell_item(cell));
  return fmt::format("  {}, {}: {}\n", fault, record.variant().empty() ? "base" : record.variant(),
                     paint(text, tone, colour));
}

}  // namespace chokepoint::cli
