#include "cli/render/register.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <limits>
#include <utility>
#include <vector>

#include "base/escape.h"
#include "cli/render/briefing.h"
#include "cli/render/judgement.h"
#include "cli/render/markdown_text.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

using Row = std::vector<Cell>;
using Figures = google::protobuf::RepeatedPtrField<v1::RegisterFigure>;

constexpr int kMostRisks = 10;
constexpr int kFewestRisks = 3;
constexpr int kMostProposals = 3;

Cell dim(const std::string& text) { return {text, Tone::dim}; }

Tone tone_of_trend(v1::RegisterFigure::Trend trend) {
  return trend == v1::RegisterFigure::TREND_BETTER  ? Tone::good
         : trend == v1::RegisterFigure::TREND_WORSE ? Tone::bad
                                                    : Tone::plain;
}

Cell figure_cell(const v1::RegisterFigure& figure) {
  if (figure.is_open())
    return {(figure.text() == "unknown" ? "" : "?") + figure.text(), Tone::warning};
  return {figure.text(), tone_of_trend(figure.trend())};
}

Cell status_cell(v1::Answer answer) {
  return answer == v1::ANSWER_UNSPECIFIED ? Cell() : judged_cell(answer);
}

std::string label_of(const v1::RiskRow& row) {
  return row.target().empty() ? row.failure() : row.failure() + ": " + row.target();
}

bool differs(const v1::RegisterLine& line) {
  return std::ranges::any_of(line.cells(), [](const v1::RegisterFigure& one) {
    return one.trend() != v1::RegisterFigure::TREND_SAME;
  });
}

// The rows that a screen shows of a section, and the lines that sum up the others.
struct Folded {
  std::vector<const v1::RiskRow*> risks;
  const v1::RiskRow* last = nullptr;
};

// With `is_of_first`, the risks that only proposals have do not count.
Folded folded(const v1::RiskSection& section, int most, bool is_of_first) {
  Folded shown;
  for (const v1::RiskRow& row : section.risks()) {
    if (std::cmp_greater_equal(shown.risks.size(), most)) break;
    shown.last = &row;
    if (row.number() > 0 || !is_of_first) shown.risks.push_back(&row);
  }
  std::ranges::stable_sort(shown.risks, {}, [](const v1::RiskRow* row) {
    return std::pair(row->number() == 0, row->number());
  });
  return shown;
}

// The sections share the rows; a short one leaves its part to the other.
int rows_of(const v1::RiskRegister& risks, const v1::RiskSection& section, int most) {
  if (risks.sections_size() < 2) return most;
  const int other = risks.sections(&section == &risks.sections(0) ? 1 : 0).risks_size();
  return std::max(most - other, (most + (section.is_money() ? 1 : 0)) / 2);
}

// Ten light blocks are the budget.
std::string budget_bar(double used) {
  constexpr long kBudget = 10;
  constexpr long kLongest = 25;
  std::string bar;
  for (long block = 0; block < std::min(kLongest, std::lround(std::min(used, 10.0) * kBudget));
       ++block)
    bar += block < kBudget ? "░" : "█";
  return bar;
}

std::string journeys_of_first(const v1::RiskRegister& risks, Screen screen) {
  Table table({Align::left, Align::right, Align::right, Align::left, Align::right, Align::left});
  const bool has_targets = !risks.designs(0).targets_met().empty();
  table.add({dim("journey"),
             dim("available"),
             dim("target"),
             {},
             dim(has_targets ? "error budget used" : ""),
             {}});
  for (const v1::JourneyRow& row : risks.journeys()) {
    const v1::JourneyRow::Availability& cell = row.cells(0);
    if (cell.text().empty()) continue;
    table.add({{row.name()},
               {cell.text()},
               row.target().empty() ? Cell{"not set", Tone::warning} : Cell{row.target()},
               row.target().empty() ? Cell() : status_cell(cell.answer()),
               {cell.budget_text()},
               {budget_bar(cell.budget_used()), cell.budget_used() > 1 ? Tone::bad : Tone::dim}});
  }
  return table.size() > 1 ? "\n" + table.text(screen) : "";
}

std::string risks_of_first(const v1::RiskRegister& risks, int most, Screen screen) {
  Table table({Align::right, Align::left, Align::left, Align::right, Align::right, Align::right,
               Align::left, Align::right},
              Table::Narrowing::widest);
  for (const v1::RiskSection& section : risks.sections()) {
    const Folded shown = folded(section, rows_of(risks, section, most), true);
    if (shown.risks.empty()) continue;
    if (!table.is_empty()) table.add(Row(8));
    table.add({{},
               dim("risk"),
               dim("cause"),
               dim("every"),
               dim("harm"),
               dim("limit"),
               {},
               dim(section.is_money() ? section.unit() + "/year" : "down/year")});
    for (const v1::RiskRow* row : shown.risks) {
      table.add({{std::to_string(row->number())},
                 {label_of(*row)},
                 {row->cause()},
                 {row->every(), row->is_guessed() ? Tone::warning : Tone::plain},
                 row->is_harm_open() ? Cell{"?" + row->harm(), Tone::warning} : Cell{row->harm()},
                 dim(row->limit()),
                 status_cell(row->answer()),
                 figure_cell(row->cells(0))});
    }
    for (const v1::RegisterLine& rest : shown.last->rest()) {
      if (rest.detail().empty()) continue;
      table.add(
          {{}, dim(rest.label()), dim(rest.detail()), {}, {}, {}, {}, figure_cell(rest.cells(0))});
    }
    table.add({{},
               {"total", Tone::strong},
               {},
               {},
               {},
               {},
               {},
               section.total(0).is_open() ? figure_cell(section.total(0))
                                          : Cell{section.total(0).text(), Tone::strong}});
  }
  return table.is_empty() ? "" : "\n" + table.text(screen);
}

// The first design beside some of the others.
class SideBySide {
 public:
  // Keeps a reference to the register. With `has_causes`, there is room for three further columns.
  SideBySide(const v1::RiskRegister& risks, int first, int end, bool has_causes)
      : risks_(risks), has_causes_(has_causes) {
    for (int design = first; design < end; ++design) columns_.push_back(design);
  }

  // With `most` 0, only the totals.
  std::vector<Row> rows(int most) && {
    add({"availability", Tone::strong}, [&](int design) {
      return Cell{risks_.designs(design).name(), Tone::strong};
    });
    for (const v1::JourneyRow& row : risks_.journeys()) {
      add({fmt::format("  {}{}", row.name(),
                       row.target().empty() ? "" : ", target " + row.target())},
          [&](int design) {
            const v1::JourneyRow::Availability& cell = row.cells(design);
            const Cell status = cell.has_budget_used() ? status_cell(cell.answer()) : Cell();
            return Cell{status.text.empty() ? cell.text() : status.text + " " + cell.text(),
                        status.tone};
          });
    }
    for (const v1::RiskSection& section : risks_.sections()) add_section(section, most);
    if (risks_.sections().empty() || !risks_.sections(0).is_money()) add_balance();
    add_unpriced();
    return std::move(rows_);
  }

 private:
  template <class CellAt>
  void add(Cell label, const CellAt& cell_at, Row tail = {}) {
    Row& row = rows_.emplace_back(Row{std::move(label)});
    for (const int design : columns_) row.push_back(cell_at(design));
    tail.resize(has_causes_ ? 3 : 0);
    row.insert(row.end(), tail.begin(), tail.end());
  }

  void add_figures(const Cell& label, const Figures& cells, Row tail = {}) {
    add(
        {"  " + label.text, label.tone}, [&](int design) { return figure_cell(cells[design]); },
        std::move(tail));
  }

  void add_heading(const std::string& title, const std::string& first, const std::string& others,
                   Row tail = {}) {
    add({}, [](int /*design*/) { return Cell(); });
    add(
        {title, Tone::strong}, [&](int design) { return dim(design == 0 ? first : others); },
        std::move(tail));
  }

  void add_section(const v1::RiskSection& section, int most) {
    add_heading(section.unit() + " a year", "loss", "change",
                {dim(""), dim("every"), dim("cause")});
    if (most > 0) {
      const Folded shown = folded(section, rows_of(risks_, section, most), false);
      for (const v1::RiskRow* row : shown.risks) {
        add_figures({label_of(*row)}, row->cells(),
                    {status_cell(row->answer()),
                     {row->every(), row->is_guessed() ? Tone::warning : Tone::plain},
                     {row->cause()}});
      }
      for (const v1::RegisterLine& rest : shown.last->rest())
        add_figures(dim(rest.label()), rest.cells());
    }
    add_figures({"total", Tone::strong}, section.total());
    if (section.is_money()) add_balance();
  }

  void add_balance() {
    for (const v1::RegisterLine& line : risks_.balance()) {
      // With money, the first line repeats the section's total.
      if (&line == &risks_.balance(0) && risks_.balance_size() > 1) continue;
      add_figures({line.label(), &line == &*risks_.balance().rbegin() ? Tone::strong : Tone::plain},
                  line.cells());
    }
  }

  void add_unpriced() {
    bool has_heading = false;
    for (const v1::RegisterLine& line : risks_.unpriced()) {
      if (!differs(line)) continue;
      if (!std::exchange(has_heading, true)) add_heading("harm without a price", "", "");
      add({"  " + line.label()}, [&](int design) {
        Cell cell = figure_cell(line.cells(design));
        cell.text = (cell.tone == Tone::good  ? "▾ "
                     : cell.tone == Tone::bad ? "▴ "
                                              : "") +
                    cell.text;
        return cell;
      });
    }
  }

  const v1::RiskRegister& risks_;
  bool has_causes_;
  std::vector<int> columns_ = {0};
  std::vector<Row> rows_;
};

std::string side_by_side(const v1::RiskRegister& risks, int first, int most, Screen screen) {
  const int end = std::min(risks.designs_size(), first + kMostProposals);
  const bool has_causes = risks.designs_size() == 2 && most > 0;
  std::vector<Align> columns(static_cast<std::size_t>(end - first) + 2, Align::right);
  columns.front() = Align::left;
  if (has_causes) columns.insert(columns.end(), {Align::left, Align::right, Align::left});
  std::vector<Row> rows = SideBySide(risks, first, end, has_causes).rows(most);
  constexpr std::size_t kLongLabel = 36;
  const bool wraps_causes = has_causes && std::ranges::all_of(rows, [](const Row& row) {
                              return row.front().text.size() <= kLongLabel;
                            });
  Table table(std::move(columns),
              wraps_causes ? Table::Narrowing::last_first : Table::Narrowing::widest);
  for (Row& row : rows) table.add(std::move(row));
  return "\n" + table.text(screen);
}

std::string tipping_points(const v1::RiskRegister& risks, Screen screen) {
  Table table({Align::left, Align::left, Align::left, Align::left}, Table::Narrowing::widest);
  table.add(
      {{"find out, in this order", Tone::strong}, dim("assumed"), dim("if instead"), dim("then")});
  for (const v1::TippingPoint& point : risks.tipping_points()) {
    table.add({{(point.is_missing() ? "? " : "~ ") + point.title()},
               {point.assumed(), Tone::warning},
               {point.instead()},
               {point.then(), tone_of_trend(point.trend())}});
  }
  return table.size() > 1 ? "\n" + table.text(screen) : "";
}

// The proposals that have no column, each with its last figure of money or downtime.
std::string further_proposals(const v1::RiskRegister& risks) {
  std::vector<std::string> all;
  for (int design = kMostProposals + 1; design < risks.designs_size(); ++design) {
    std::vector<std::string> figures;
    if (!risks.balance().empty()) {
      const v1::RegisterLine& last = *risks.balance().rbegin();
      figures.push_back(last.label() + " " + figure_cell(last.cells(design)).text);
    }
    if (!risks.sections().empty() && !risks.sections().rbegin()->is_money())
      figures.push_back("downtime " + risks.sections().rbegin()->total(design).text());
    all.push_back(fmt::format("{} ({})", risks.designs(design).name(), fmt::join(figures, ", ")));
  }
  return fmt::format("{}", fmt::join(all, "; "));
}

std::string notes(const v1::RiskRegister& risks, const RegisterView& view, Screen screen) {
  std::vector<std::pair<std::string, std::string>> all;
  if (!view.shows_all) all.emplace_back("Rank lower", further_proposals(risks));
  std::vector<std::string> same;
  for (const v1::RegisterLine& line : risks.unpriced()) {
    if (!differs(line)) same.push_back(line.label() + " " + line.cells(0).text());
  }
  all.emplace_back(risks.designs_size() > 1 ? "About equal" : "No price",
                   fmt::format("{}", fmt::join(same, ", ")));
  for (const v1::RegisterNote& note : risks.notes()) {
    if (view.shows_all || !note.is_detail()) all.emplace_back(note.label(), note.text());
  }
  std::string text = "\n";
  for (const auto& [label, words] : all) {
    if (!words.empty())
      text += hanging_lines(fmt::format("{:<12} ", label), escape_line(words), screen);
  }
  std::vector<std::string> keys;
  if (!risks.guessed_share().empty())
    keys.push_back(fmt::format("~ guessed ({} of the loss)", risks.guessed_share()));
  keys.insert(keys.end(), {"? not set", "Means, rounded"});
  if (!view.shows_all) keys.emplace_back("Every risk: --all");
  if (!view.more.empty()) keys.push_back(view.more);
  return text + footer_lines(keys, screen);
}

std::string screen_with(const v1::RiskRegister& risks, const RegisterView& view, int most,
                        Screen screen) {
  const bool is_single = risks.designs_size() == 1;
  std::string text;
  if (is_single || view.leads_with_first) {
    text = hanging_lines("", escape_line(risks.headline()), screen, Tone::strong) +
           journeys_of_first(risks, screen) + risks_of_first(risks, most, screen) +
           (is_single ? "" : "\n");
    most = 0;
  }
  if (!is_single)
    text += hanging_lines("", escape_line(risks.recommendation()), screen, Tone::strong);
  for (int first = 1; first < risks.designs_size() && (first == 1 || view.shows_all);
       first += kMostProposals)
    text += side_by_side(risks, first, most, screen);
  return text + tipping_points(risks, screen) + notes(risks, view, screen);
}

}  // namespace

std::string register_text(const v1::RiskRegister& risks, const RegisterView& view, Screen screen) {
  if (view.shows_all) return screen_with(risks, view, std::numeric_limits<int>::max() / 2, screen);
  for (int most = kMostRisks;; --most) {
    std::string text = screen_with(risks, view, most, screen);
    if (most <= kFewestRisks * risks.sections_size() || most <= kFewestRisks ||
        std::cmp_less(std::ranges::count(text, '\n'), kFirstScreenLines))
      return text;
  }
}

std::string register_markdown(const v1::RiskRegister& risks) {
  std::string text = markdown_literal(risks.headline()) + "\n\n";
  bool is_header = true;
  for (const Row& row : SideBySide(risks, 1, risks.designs_size(), true).rows(kMostRisks)) {
    if (row.front().text.empty()) continue;
    for (const Cell& cell : row) {
      const std::string words = markdown_cell(
          cell.text.substr(std::min(cell.text.size(), cell.text.find_first_not_of(' '))));
      text += cell.tone == Tone::strong && !is_header ? fmt::format("| **{}** ", words)
                                                      : fmt::format("| {} ", words);
    }
    text += "|\n";
    if (std::exchange(is_header, false))
      text += fmt::format("|{}|\n", fmt::join(std::vector<std::string>(row.size(), "---"), "|"));
  }
  text += "\n";
  for (const v1::TippingPoint& point : risks.tipping_points()) {
    text += "- " +
            markdown_literal(fmt::format("{}: assumed {}; if {}, {}", point.title(),
                                         point.assumed(), point.instead(), point.then())) +
            "\n";
  }
  for (const v1::RegisterNote& note : risks.notes()) {
    if (!note.is_detail())
      text += "- " + markdown_literal(note.label() + ": " + note.text()) + "\n";
  }
  return text + "\n";
}

}  // namespace chokepoint::cli
