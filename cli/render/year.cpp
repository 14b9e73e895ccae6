#include "cli/render/year.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/render/reading.h"
#include "cli/render/table.h"
#include "scenarios/model/quantity.h"
#include "sim/users/demand.h"

namespace chokepoint::cli {
namespace {

constexpr double kShownFrom = 1;  // seconds a year
constexpr double kMinute = 60;

std::string minutes(double seconds) {
  const double number = seconds / kMinute;
  if (number >= 9.95) return fmt::format("{:.0f} min", number);
  return number >= .095 ? fmt::format("{:.1f} min", number) : fmt::format("{:.0f} s", seconds);
}

std::string name_of(const v1::YearOfDesign& design) {
  return design.variant().empty() ? "base" : design.variant();
}

bool is_over_budget(const v1::YearOfCapability& capability) {
  return capability.has_budget_s() && capability.lost_s() > capability.budget_s();
}

// A year can be within its budget though many of its months are not.
std::string missed(const v1::YearOfCapability& capability) {
  return fmt::format("; the SLO is missed in {:.1f} of {:.1f} windows of {}",
                     capability.windows_missed(), sim::kYear / capability.window_s(),
                     format_quantity(capability.window_s(), v1::UNIT_DURATION));
}

std::string headline(const v1::YearOfCapability& capability, std::string_view currency,
                     Colour colour) {
  std::string text =
      fmt::format("\n{} is available {} of the year: {} lost",
                  paint(capability.capability(), Tone::strong, colour),
                  reading(capability.availability(), v1::UNIT_RATIO), minutes(capability.lost_s()));
  if (capability.has_budget_s()) {
    const std::string budget = fmt::format(", {} allowed", minutes(capability.budget_s()));
    text += paint(budget, is_over_budget(capability) ? Tone::bad : Tone::good, colour);
    text += missed(capability);
  }
  if (capability.value_lost() > 0) {
    text += fmt::format(", {}", reading(capability.value_lost(), v1::UNIT_MONEY, currency));
  }
  return text + "\n";
}

std::string spent(const v1::YearOfCapability& capability, Colour colour) {
  Table table({Align::right, Align::right, Align::left, Align::left});
  for (const v1::YearOfFault& fault : capability.faults()) {
    if (fault.lost_s() < kShownFrom) continue;
    const double share = fault.lost_s() / capability.lost_s();
    if (fault.faults().empty()) {
      table.add({{minutes(fault.lost_s())},
                 {fmt::format("{:.0f}%", 100 * share), Tone::dim},
                 {"without any fault"},
                 {""}});
      continue;
    }
    const std::string together = fault.faults_size() > 1 ? ", at the same time" : "";
    table.add({{minutes(fault.lost_s())},
               {fmt::format("{:.0f}%", 100 * share), Tone::dim},
               {fmt::format("{}{}", fmt::join(fault.faults(), " and "), together)},
               {fmt::format("{:.2g} a year, {} each", fault.times(), minutes(fault.lost_each_s())),
                Tone::dim}});
  }
  return table.is_empty() ? "" : table.text(colour);
}

double value_lost(const v1::YearOfDesign& design) {
  double sum = 0;
  for (const v1::YearOfCapability& one : design.capabilities()) sum += one.value_lost();
  return sum;
}

// Each design next to the first: what it gains, and for how much.
std::string designs(const v1::YearReport& report, Colour colour) {
  const bool has_value = std::ranges::any_of(
      report.designs(), [](const auto& design) { return value_lost(design) > 0; });
  const bool has_price =
      std::ranges::any_of(report.designs(), [](const auto& design) { return design.price() > 0; });
  const int amounts = (has_value ? 1 : 0) + (has_price ? 1 : 0);
  std::vector<Align> columns(
      static_cast<std::size_t>(report.designs(0).capabilities_size() + amounts + 1), Align::right);
  columns[0] = Align::left;
  Table table(columns);
  std::vector<Cell> header = {{"lost in a year", Tone::dim}};
  for (const auto& one : report.designs(0).capabilities()) {
    header.push_back({one.capability(), Tone::strong});
  }
  if (has_value) header.push_back({"value lost", Tone::dim});
  if (has_price) header.push_back({"price", Tone::dim});
  table.add(std::move(header));
  for (const v1::YearOfDesign& design : report.designs()) {
    std::vector<Cell> row = {{name_of(design)}};
    for (const auto& wanted : report.designs(0).capabilities()) {
      const auto found =
          std::find_if(design.capabilities().begin(), design.capabilities().end(),
                       [&](const auto& one) { return one.capability() == wanted.capability(); });
      if (found == design.capabilities().end()) {
        row.push_back({""});
      } else {
        row.push_back({minutes(found->lost_s()), is_over_budget(*found) ? Tone::bad : Tone::plain});
      }
    }
    const auto money = [&](double amount) {
      return Cell{reading(amount, v1::UNIT_MONEY, report.currency())};
    };
    if (has_value) row.push_back(money(value_lost(design)));
    if (has_price) row.push_back(money(design.price()));
    table.add(std::move(row));
  }
  return "\n" + table.text(colour);
}

}  // namespace

std::string year_text(const v1::YearReport& report, Colour colour) {
  std::string text = paint(report.scenario(), Tone::strong, colour) + "\n";
  for (const v1::YearOfCapability& capability : report.designs(0).capabilities()) {
    text += headline(capability, report.currency(), colour) + spent(capability, colour);
  }
  const auto& missing = report.designs(0).not_counted();
  if (!missing.empty()) {
    const std::string hint =
        fmt::format("Not counted: failures of {}. Write faults with 'every' for them.",
                    fmt::join(missing, ", "));
    for (const std::string& line : wrap(hint, kLineWidth)) text += "\n" + line;
    text += "\n";
  }
  if (report.designs_size() > 1) text += designs(report, colour);
  return text;
}

}  // namespace chokepoint::cli
