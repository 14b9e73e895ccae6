#include "cli/render/design_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "analysis/compare/days/design_table.h"
#include "analysis/judge/record/reading.h"
#include "base/escape.h"
#include "cli/render/design_ranking.h"
#include "cli/render/finding_text.h"
#include "cli/render/markdown_text.h"
#include "cli/render/register.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

using v1::TableCell;

bool has_failed(const TableCell& cell) { return cell.status() == TableCell::STATUS_FAILS; }

// Where no choice does harm, none is the worst.
std::string worst_choice(const TableCell& cell) {
  const bool is_unharmed = cell.status() == TableCell::STATUS_HOLDS && cell.harm_text().empty();
  return cell.target().empty() || is_unharmed ? "" : "worst case: " + cell.target();
}

std::string note_of(const v1::DesignTable& table, const TableCell& cell) {
  return cell.note() > 0 ? table.notes(static_cast<int>(cell.note()) - 1) : "";
}

std::string stated_price(const v1::TableDesign& design) {
  return design.has_price() ? findings::reading(design.price(), v1::UNIT_MONEY, design.currency())
                            : "not stated";
}

bool has_prices(const v1::DesignTable& table) {
  return std::ranges::any_of(table.designs(), &v1::TableDesign::has_price);
}

std::string difference_text(const v1::TableDesign& design, const char* word,
                            const v1::DayDifference& one) {
  return fmt::format("{} is {}{}{}: {} instead of {}{}", design.name(),
                     one.basis() == v1::DayDifference::BASIS_ASSUMED ? "perhaps " : "", word,
                     one.has_largest_at() ? " at " + one.largest_at() : "", one.harm_text(),
                     one.first_harm_text(), one.has_cause() ? " (" + one.cause() + ")" : "");
}

// How these designs differ from the first one on that day.
std::vector<std::string> differences_on(const v1::DesignTable& table, int day, int first, int end) {
  std::vector<std::string> texts;
  for (int position = first; position < end; ++position) {
    const v1::TableDesign& design = table.designs(position);
    for (const auto& [word, all] :
         {std::pair("better", &design.gains()), std::pair("worse", &design.losses())}) {
      for (const v1::DayDifference& one : *all) {
        if (std::cmp_equal(one.day(), day)) texts.push_back(difference_text(design, word, one));
      }
    }
  }
  return texts;
}

// The days on which these designs differ come first, each with the reasons below it.
std::string columns_text(const v1::DesignTable& table, int first, int end, Colour colour) {
  constexpr std::size_t kTitleWidth = 34;
  Table grid(std::vector(static_cast<std::size_t>(end - first) + 1, Align::left),
             Table::Narrowing::evenly);
  const auto add_row = [&](Cell title, const auto& cell_at) {
    std::vector<Cell> row = {std::move(title)};
    for (int design = first; design < end; ++design) row.push_back(cell_at(design));
    if (std::ranges::any_of(row, [](const Cell& one) { return !one.text.empty(); }))
      grid.add(std::move(row));
  };
  add_row({""}, [&](int design) {
    return Cell{escape_line(table.designs(design).name()), Tone::strong};
  });
  Table equal({Align::left, Align::left});
  const bool is_choice = table.designs_size() > 1 && !table.has_observed();
  for (const std::uint32_t ordered : table.day_order()) {
    const auto position = static_cast<int>(ordered);
    const v1::TableDay& day = table.days(position);
    if (!sim::is_played(day)) continue;
    const std::vector<std::string> reasons = differences_on(table, position, first, end);
    const TableCell& cell = day.cells(first);
    const auto is_like_first = [&](const TableCell& one) {
      return status_and_harm(one) == status_and_harm(cell);
    };
    if (is_choice && end - first > 1 && reasons.empty() &&
        std::all_of(day.cells().begin() + first, day.cells().begin() + end, is_like_first)) {
      equal.add({{escape_line(day.title())}, {status_and_harm(cell), status_tone(cell)}});
      continue;
    }
    const std::vector<std::string> title = wrap(escape_line(day.title()), kTitleWidth, 2);
    add_row({title.front()}, [&](int design) {
      return Cell{status_and_harm(day.cells(design)), status_tone(day.cells(design))};
    });
    add_row({title.size() > 1 ? title.back() : ""}, [&](int design) {
      return Cell{is_choice ? "" : worst_choice(day.cells(design)), Tone::dim};
    });
    for (const std::string& why : reasons) grid.add_remark({escape_line(why), Tone::dim});
  }
  if (has_prices(table))
    add_row({"price a year", Tone::dim},
            [&](int design) { return Cell{stated_price(table.designs(design))}; });
  std::string text = grid.size() > 1 ? "\n" + grid.text(colour) : "";
  if (equal.is_empty()) return text;
  const char* const heading = end - first == 2 ? "The same in both" : "The same in all three";
  return fmt::format("{}\n  {}\n{}", text, paint(heading, Tone::strong, colour),
                     equal.text(colour));
}

std::string lines_below(const v1::DesignTable& table, bool has_details, Colour colour) {
  std::vector<std::string> unplayed;
  std::string text;
  for (const v1::TableDay& day : table.days()) {
    if (sim::is_played(day)) continue;
    unplayed.push_back(day.name());
    text += hanging_lines(
        "Not applicable: ", escape_line(day.title() + ". " + note_of(table, day.cells(0))), colour);
  }
  if (!has_details && unplayed.size() > 1)
    text = hanging_lines("Not applicable: ", findings::listed(unplayed) + ".", colour);
  for (const std::string& remark : table.remarks())
    text += hanging_lines("", escape_line(remark), colour);
  return text;
}

std::string reasons_and_commands(const v1::DesignTable& table, Colour colour) {
  std::string text;
  for (const v1::TableDay& day : table.days()) {
    for (int design = 0; design < table.designs_size(); ++design) {
      const TableCell& cell = day.cells(design);
      if (!cell.has_judgement()) continue;
      const std::string title =
          fmt::format("{}, {}: {}.", table.designs(design).name(), day.title(), cell.status_text());
      text += "\n" + hanging_lines("", escape_line(title), colour, status_tone(cell));
      if (has_failed(cell) && cell.judgement().harm().text() != cell.judgement().reason())
        text += hanging_lines("  ", cell.judgement().harm().text(), colour);
      if (!cell.judgement().reason().empty())
        text += hanging_lines("  ", cell.judgement().reason(), colour);
      for (const v1::Precondition& one : cell.judgement().conditions())
        text += hanging_lines("  [ ] ", one.text(), colour);
      if (!cell.reproduce().empty()) text += "  " + escape_line(cell.reproduce()) + "\n";
    }
  }
  return text;
}

// The command of the first cell that fails, or else of the first that has one.
std::string example_command(const v1::DesignTable& table) {
  std::string command;
  for (const v1::TableDay& day : table.days()) {
    for (const TableCell& cell : day.cells()) {
      if (has_failed(cell) && !cell.reproduce().empty()) return cell.reproduce();
      if (command.empty()) command = cell.reproduce();
    }
  }
  return command;
}

}  // namespace

Tone status_tone(const TableCell& cell) {
  if (cell.status() == TableCell::STATUS_HOLDS) return Tone::good;
  if (cell.status() == TableCell::STATUS_NO_TARGET) return Tone::dim;
  return has_failed(cell) ? Tone::bad : Tone::warning;
}

std::string status_and_harm(const TableCell& cell) {
  const char* link = cell.status() == TableCell::STATUS_HOLDS ? ", but " : ": ";
  return cell.status_text() + (cell.note() > 0 ? fmt::format(" [{}]", cell.note()) : "") +
         (cell.harm_text().empty() ? "" : link + cell.harm_text());
}

std::string notes_of_rows(const v1::DesignTable& table, Colour colour) {
  std::uint32_t notes = 0;
  for (const v1::TableDay& day : table.days()) {
    if (sim::is_played(day))
      notes = std::max(notes, std::ranges::max(day.cells(), {}, &TableCell::note).note());
  }
  std::string text;
  for (int note = 0; std::cmp_less(note, notes); ++note)
    text += hanging_lines(fmt::format("[{}] ", note + 1), table.notes(note), colour);
  return text;
}

std::string design_table_text(const v1::DesignTable& table, bool has_details, Colour colour) {
  std::string text = hanging_lines("", escape_line(table.headline()), colour, Tone::strong);
  const int designs = std::ranges::any_of(table.days(), sim::is_played) ? table.designs_size() : 0;
  if (designs > kDesignsSideBySide) text += design_ranking_text(table, has_details, colour);
  if (designs > kDesignsSideBySide && !has_details) {
    return text + "\n" + lines_below(table, false, colour) +
           "More: add --details for each day of each design, or compare up to three of them.\n";
  }
  const int columns = designs == kDesignsSideBySide + 1 ? 2 : kDesignsSideBySide;
  for (int first = 0; first < designs; first += columns)
    text += columns_text(table, first, std::min(designs, first + columns), colour);
  const std::string below = notes_of_rows(table, colour) + lines_below(table, has_details, colour);
  if (has_details)
    return text + (below.empty() ? "" : "\n") + below + reasons_and_commands(table, colour);
  const std::string command = example_command(table);
  text += "\n" + below;
  if (command.empty()) return text;
  return text + (table.has_observed() ? "See a day: " : "Reproduce a cell: ") +
         escape_line(command) +
         "\nMore: add --details for the reason and the command of each cell.\n";
}

std::string days_fix_text(const v1::DaysFix& report, Colour colour) {
  const v1::Fix& fix = report.fix();
  std::string text = hanging_lines("", escape_line(report.headline()), colour, Tone::strong);
  if (report.days().empty()) return text;
  text += "\n";
  for (int index = 0; index < fix.remedies_size(); ++index)
    text += hanging_lines(fmt::format("  {}. ", index + 1), fix.remedies(index).text(), colour);
  if (!fix.cost_text().empty()) text += hanging_lines("  ", fix.cost_text(), colour);
  if (!fix.remedies().empty()) text += "\n";
  Table grid(std::vector(4, Align::left), Table::Narrowing::evenly);
  grid.add({{""}, {"before", Tone::strong}, {"after", Tone::strong}, {"changes", Tone::strong}});
  std::string below;
  for (const v1::FixedDay& day : report.days()) {
    std::string numbers;
    for (const std::uint32_t index : day.remedies())
      numbers += fmt::format("{}{}", numbers.empty() ? "" : ", ", index + 1);
    grid.add({{day.name()},
              {status_and_harm(day.before()), status_tone(day.before())},
              {status_and_harm(day.after()), status_tone(day.after())},
              {numbers}});
    if (!day.next_step().empty())
      below += hanging_lines(day.name() + ": ", day.next_step(), colour);
  }
  for (const auto& [lead, names] :
       {std::pair("The variant misses these expectations: ", &fix.missed_expectations()),
        std::pair("It drops these observations of the old design: ",
                  &fix.removed_expectations())}) {
    if (!names->empty())
      below +=
          hanging_lines("", lead + findings::listed({names->begin(), names->end()}) + ".", colour);
  }
  return text + grid.text(colour) + (below.empty() ? "" : "\n") + below;
}

std::string design_table_markdown(const v1::DesignTable& table) {
  std::string header = "| |";
  std::string rule = "|---|";
  std::string prices = "| price a year |";
  for (const v1::TableDesign& design : table.designs()) {
    header += fmt::format(" {} |", markdown_cell(design.name()));
    rule += "---|";
    prices += fmt::format(" {} |", markdown_cell(stated_price(design)));
  }
  std::string text =
      fmt::format("**{}:** {}\n\n{}{}\n{}\n", table.has_observed() ? "Game days" : "Designs",
                  markdown_literal(table.headline()),
                  table.has_risk_register() ? register_markdown(table.risk_register())
                  : table.designs_size() > kDesignsSideBySide ? design_ranking_markdown(table)
                                                              : "",
                  header, rule);
  for (const v1::TableDay& day : table.days()) {
    text += fmt::format("| {} |", markdown_cell(day.title()));
    for (const TableCell& cell : day.cells()) {
      const std::string choice = worst_choice(cell);
      text += fmt::format(
          " {} |", markdown_cell(status_and_harm(cell) + (choice.empty() ? "" : ", " + choice)));
    }
    text += "\n";
  }
  if (has_prices(table)) text += prices + "\n";
  for (int note = 0; note < table.notes_size(); ++note)
    text += fmt::format("\n\\[{}\\] {}\n", note + 1, markdown_literal(table.notes(note)));
  for (const std::string& remark : table.remarks()) text += "\n" + markdown_literal(remark) + "\n";
  return text;
}

JunitCase junit_case_of(const v1::DesignTable& table, const v1::TableDay& day, int design) {
  const TableCell& cell = day.cells(design);
  JunitCase one{.group = "", .name = day.title(), .command = cell.reproduce()};
  const std::string note = note_of(table, cell);
  if (has_failed(cell)) {
    one.result = JunitCase::Result::failure;
    const v1::Judgement& judgement = cell.judgement();
    one.message = judgement.harm().text();
    if (one.message != judgement.reason()) one.message += " " + judgement.reason();
  } else if (cell.outcome() == v1::OUTCOME_MISSED) {
    one.result = JunitCase::Result::failure;
    one.message = note;
  } else if (cell.status() != TableCell::STATUS_HOLDS) {
    one.result = JunitCase::Result::skipped;
    one.message = fmt::format("{}: {}", cell.status_text(), note);
  }
  return one;
}

std::string design_table_junit(const v1::DesignTable& table) {
  std::vector<JunitSuite> suites;
  for (int design = 0; design < table.designs_size(); ++design) {
    JunitSuite& suite = suites.emplace_back(JunitSuite{.name = table.designs(design).name()});
    for (const v1::TableDay& day : table.days())
      suite.cases.push_back(junit_case_of(table, day, design));
    if (table.has_days_left())
      suite.cases.push_back({"", "ran to its end", JunitCase::Result::failure, table.headline()});
  }
  return junit_xml("chokepoint compare", suites);
}

}  // namespace chokepoint::cli
