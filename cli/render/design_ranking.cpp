#include "cli/render/design_ranking.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "analysis/compare/days/table_books.h"
#include "analysis/judge/harm.h"
#include "base/escape.h"
#include "cli/render/finding_text.h"
#include "cli/render/markdown_text.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

std::string day_of_difference(const v1::DesignTable& table, const v1::DayDifference& one) {
  const bool is_open = one.basis() == v1::DayDifference::BASIS_ASSUMED;
  return (is_open ? "perhaps " : "") + table.days(static_cast<int>(one.day())).name();
}

std::string costs_of_design(const v1::DesignTable& table, int position, bool has_details) {
  const v1::TableDesign& design = table.designs(position);
  std::vector<std::string> days;
  for (const v1::DayDifference& one : design.losses()) {
    // A further weak component is among the drawbacks.
    if (one.basis() != v1::DayDifference::BASIS_FEWER_TARGETS)
      days.push_back(day_of_difference(table, one));
  }
  std::vector<std::string> costs;
  if (sim::fails_at_rest(table, position)) costs.emplace_back("fails even without a fault");
  if (!days.empty()) costs.push_back("worse on " + sim::short_list(days));
  if (!design.price_text().empty()) costs.push_back(design.price_text());
  costs.insert(costs.end(), design.drawbacks().begin(), design.drawbacks().end());
  constexpr std::size_t kOneLine = kLineWidth - 6;
  for (std::size_t left_out = 0;; ++left_out, costs.pop_back()) {
    std::string text = fmt::format("{}", fmt::join(costs, "; "));
    if (left_out > 0) text += fmt::format("; and {} more", left_out);
    if (has_details || costs.size() < 2 || text.size() <= kOneLine) return text;
  }
}

// The name that commands take, and its title if that says more.
std::string ranked_label(const v1::TableDesign& design) {
  return design.title().empty() || design.title() == design.name()
             ? design.name()
             : fmt::format("{} ({})", design.name(), design.title());
}

}  // namespace

std::vector<std::string> days_gained(const v1::DesignTable& table, const v1::TableDesign& design) {
  std::vector<std::string> names;
  for (const v1::DayDifference& one : design.gains())
    names.push_back(day_of_difference(table, one));
  return names;
}

std::string design_ranking_text(const v1::DesignTable& table, bool has_details, Colour colour) {
  constexpr std::size_t kWidestLabel = 56;
  constexpr std::size_t kOtherColumns = 16;
  std::size_t width = 0;
  for (const v1::TableDesign& design : table.designs())
    width = std::min(kWidestLabel, std::max(width, escape_line(ranked_label(design)).size()));
  const std::size_t room = kLineWidth - kOtherColumns - width;
  const auto line = [&](const std::string& label, const auto& holds, const auto& fails,
                        const std::string& gains) {
    return fmt::format("  {:<{}} {:>5} {:>5}  {}\n", wrap(escape_line(label), width, 1).front(),
                       width, holds, fails, wrap(escape_line(gains), room, 1).front());
  };
  std::string text =
      "\n" + line("", "holds", "FAILS", fmt::format("better than {} on", table.designs(0).name()));
  for (const std::uint32_t position : table.ranking()) {
    const v1::TableDesign& design = table.designs(static_cast<int>(position));
    const std::vector<std::string> days = days_gained(table, design);
    std::string gains = days.empty() ? "no day" : sim::fitting_list(days, room);
    if (gains.empty()) gains = sim::short_list(days, 1);
    text += line(ranked_label(design), design.holds(), design.fails(), position == 0 ? "-" : gains);
    if (const std::string costs = costs_of_design(table, static_cast<int>(position), has_details);
        !costs.empty())
      text += hanging_lines("      ", escape_line(costs), colour, Tone::dim);
  }
  return text;
}

std::string design_ranking_markdown(const v1::DesignTable& table) {
  std::string text =
      fmt::format("| design | holds | FAILS | better than {} on | costs |\n|---|---|---|---|---|\n",
                  markdown_cell(table.designs(0).name()));
  for (const std::uint32_t position : table.ranking()) {
    const v1::TableDesign& design = table.designs(static_cast<int>(position));
    text +=
        fmt::format("| {} | {} | {} | {} | {} |\n", markdown_cell(ranked_label(design)),
                    design.holds(), design.fails(),
                    markdown_cell(fmt::format("{}", fmt::join(days_gained(table, design), ", "))),
                    markdown_cell(costs_of_design(table, static_cast<int>(position), true)));
  }
  return text + "\n";
}

}  // namespace chokepoint::cli
