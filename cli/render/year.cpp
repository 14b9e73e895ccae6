#include "cli/render/year.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/compare/account/account_words.h"
#include "analysis/judge/harm.h"
#include "analysis/year/net_gain.h"
#include "analysis/year/slo_text.h"
#include "analysis/year/verdict.h"
#include "cli/render/bands.h"
#include "cli/render/judgement.h"
#include "cli/render/reading.h"
#include "cli/render/table.h"
#include "sim/users/demand.h"

namespace chokepoint::cli {
namespace {

constexpr double kShownFrom = 1;  // seconds a year

std::string name_of(const v1::YearOfDesign& design) {
  return design.variant().empty() ? "base" : design.variant();
}

std::string year_lines(const std::string& text, Tone tone, Colour colour) {
  std::string lines;
  if (text.empty()) return lines;
  for (const std::string& line : wrap(text, kLineWidth)) lines += paint(line, tone, colour) + "\n";
  return lines;
}

std::string how_often(double times) {
  if (times >= 10) return fmt::format("{:.0f} a year", times);
  return times >= .01
             ? fmt::format("{:.2g} a year", times)
             : fmt::format("once in {} years", reading(std::round(1 / times), v1::UNIT_NONE));
}

std::string spent(const v1::YearOfCapability& capability, Colour colour) {
  Table table({Align::right, Align::right, Align::left, Align::left});
  for (const v1::YearOfFault& fault : capability.faults()) {
    if (fault.lost_s() < kShownFrom) continue;
    const double share = fault.lost_s() / capability.lost_s();
    if (fault.faults().empty()) {
      table.add({{findings::length_of(fault.lost_s())},
                 {fmt::format("{:.0f}%", 100 * share), Tone::dim},
                 {"without any fault"},
                 {""}});
      continue;
    }
    const std::string together = fault.faults_size() > 1 ? ", at the same time" : "";
    table.add({{findings::length_of(fault.lost_s())},
               {fmt::format("{:.0f}%", 100 * share), Tone::dim},
               {fmt::format("{}{}", fmt::join(fault.faults(), " and "), together)},
               {fmt::format("{}, {} each", how_often(fault.times()),
                            findings::length_of(fault.lost_each_s())),
                Tone::dim}});
  }
  return table.is_empty() ? "" : table.text(colour);
}

bool is_shown_without_fault(const v1::YearOfFault& cause) {
  return cause.faults().empty() && cause.lost_s() >= kShownFrom;
}

// " (2 h to 5 h)" over the scenario's ranges; empty without any.
std::string lost_time_band(const v1::YearOfDesign& design, const v1::YearOfCapability& year) {
  for (const v1::ResultBand& band : design.range_bands().bands()) {
    if (band.capability() != year.capability() || band.measure() != "availability") continue;
    const std::string least = findings::length_of((1 - band.most()) * sim::kYear);
    const std::string most = findings::length_of((1 - band.least()) * sim::kYear);
    if (least != most) return fmt::format(" ({} to {})", least, most);
  }
  return "";
}

Cell net_cell(const v1::YearReport& report, const v1::YearOfDesign& design) {
  if (!design.has_net_gain()) return {&design == &report.designs(0) ? "-" : "unknown", Tone::dim};
  const double net = std::round(design.net_gain());
  const bool is_bound = sim::are_net_gains_lower_bounds(report);
  const char* const sign = net > 0 ? "+" : net < 0 ? "-" : "";
  return {fmt::format("{}{}{}", is_bound ? "at least " : "", sign,
                      reading(std::abs(net), v1::UNIT_MONEY, report.currency())),
          net > 0 ? Tone::good : Tone::plain};
}

// Each design next to the first: what it gains, and for how much.
std::string designs(const v1::YearReport& report, Colour colour) {
  const bool has_value = std::ranges::any_of(
      report.designs(), [](const auto& design) { return sim::value_lost(design) > 0; });
  const bool has_price =
      std::ranges::any_of(report.designs(), [](const auto& design) { return design.price() > 0; });
  const bool has_net = sim::has_net_gains(report);
  const int amounts = (has_value ? 1 : 0) + (has_price ? 1 : 0) + (has_net ? 1 : 0);
  std::vector<Align> columns(
      static_cast<std::size_t>(report.designs(0).capabilities_size() + amounts + 1), Align::right);
  columns[0] = Align::left;
  Table table(columns);
  std::vector<Cell> header = {{"downtime a year", Tone::dim}};
  for (const auto& one : report.designs(0).capabilities()) {
    header.push_back({one.capability(), Tone::strong});
  }
  const std::string& label = report.value_label();
  if (has_value) header.push_back({label.empty() ? "value lost" : label, Tone::dim});
  if (has_price) header.push_back({"price", Tone::dim});
  if (has_net) header.push_back({"net", Tone::dim});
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
        row.push_back({(found->is_lower_bound() ? "at least " : "") +
                           findings::length_of(found->lost_s()) + lost_time_band(design, *found),
                       found->is_over_budget() ? Tone::bad : Tone::plain});
      }
    }
    const auto money = [&](double amount) {
      return Cell{reading(amount, v1::UNIT_MONEY, report.currency())};
    };
    if (has_value) row.push_back(money(sim::value_lost(design)));
    if (has_price) row.push_back(design.price() > 0 ? money(design.price()) : Cell{"not stated"});
    if (has_net) row.push_back(net_cell(report, design));
    table.add(std::move(row));
  }
  return "\n" + table.text(colour);
}

Tone slo_tone(const v1::YearOfCapability& capability) {
  if (sim::misses_slo(capability)) return Tone::bad;
  return capability.missed_objectives().empty() ? Tone::good : Tone::warning;
}

// For each design, what its lost time does not show. Empty if that is nothing.
std::string recovery_of_designs(const v1::YearReport& report, Colour colour) {
  Table table({Align::left, Align::right, Align::left});
  table.add({{""}, {"lost writes a year", Tone::dim}, {"missed objectives", Tone::dim}});
  bool has_any = false;
  for (const v1::YearOfDesign& design : report.designs()) {
    std::vector<std::string> missed;
    for (const v1::YearOfCapability& capability : design.capabilities()) {
      for (const v1::MissedObjective& one : capability.missed_objectives()) {
        missed.push_back(
            fmt::format("{} of {} {}", one.objective(), capability.capability(),
                        one.times() > 0 ? sim::frequency_text(one.times()) : "always"));
      }
    }
    const bool loses_writes = design.lost_writes_s() > 0;
    has_any |= loses_writes || !missed.empty();
    // A reading has no step below a millisecond.
    const double lost = std::max(design.lost_writes_s(), 0.001);
    table.add({{name_of(design)},
               loses_writes ? Cell{reading(lost, v1::UNIT_DURATION)} : Cell{"-", Tone::dim},
               missed.empty() ? Cell{"-", Tone::dim}
                              : Cell{fmt::format("{}", fmt::join(missed, ", ")), Tone::bad}});
  }
  return has_any ? "\n" + table.text(colour) : "";
}

// The faults in which the design does not hold; of many, the first.
std::string fault_verdicts(const v1::YearOfDesign& design, Colour colour) {
  constexpr int kMostRows = 8;
  if (design.judgements().empty()) return "";
  Table table({Align::left, Align::left, Align::left});
  int open = 0;
  for (const v1::Answer answer : {v1::ANSWER_FAILS, v1::ANSWER_UNKNOWN}) {
    for (const v1::Judgement& one : design.judgements()) {
      if (one.answer() != answer || ++open > kMostRows) continue;
      table.add({{fmt::format("{}", fmt::join(one.faults(), " with "))},
                 judged_cell(answer),
                 {one.reason()}});
    }
  }
  return (open > 0 ? "\n" + table.text(colour) : "") +
         (open > kMostRows ? fmt::format("  and {} more; see --json\n", open - kMostRows) : "");
}

// Each design's verdict, and the caveats that the first design does not have.
std::string verdicts_of_designs(const v1::YearReport& report, Colour colour) {
  Table table({Align::left, Align::left});
  for (const v1::YearOfDesign& design : report.designs()) {
    std::string name = name_of(design);
    for (const v1::Answer answer : {v1::ANSWER_FAILS, v1::ANSWER_UNKNOWN, v1::ANSWER_HOLDS}) {
      std::vector<std::string> faults;
      for (const v1::Judgement& one : design.judgements()) {
        if (one.answer() == answer)
          faults.push_back(fmt::format("{}", fmt::join(one.faults(), " with ")));
      }
      if (faults.empty() || (answer == v1::ANSWER_HOLDS && name.empty())) continue;
      Cell verdict = judged_cell(answer);
      verdict.text += " in " + sim::short_list(faults);
      table.add({{std::exchange(name, "")}, verdict});
    }
    for (const std::string& caveat : design.caveats()) {
      if (std::ranges::count(report.designs(0).caveats(), caveat) == 0)
        table.add({{std::exchange(name, "")}, {caveat, Tone::warning}});
    }
  }
  return table.is_empty() ? "" : "\n" + table.text(colour);
}

}  // namespace

std::string year_text(const v1::YearReport& report, Colour colour) {
  std::string text = paint(report.scenario(), Tone::strong, colour) + "\n\n";
  std::vector<std::string> summary(report.summary().begin(), report.summary().end());
  if (sim::has_net_gains(report) && !summary.empty()) {
    text += year_lines(summary.back(), Tone::strong, colour) + "\n";
    summary.pop_back();
  }
  text += year_lines(report.headline(), Tone::strong, colour);
  text += year_lines(fmt::format("{}", fmt::join(summary, " ")), Tone::plain, colour);
  for (const v1::YearOfCapability& capability : report.designs(0).capabilities()) {
    // The summary already names the only fault of a design.
    const bool has_one_cause = report.designs(0).judgements_size() == 1 &&
                               std::ranges::none_of(capability.faults(), is_shown_without_fault);
    text += "\n" + year_lines(capability.text(), Tone::strong, colour) +
            year_lines(capability.slo_text(), slo_tone(capability), colour) +
            (has_one_cause ? "" : spent(capability, colour));
  }
  text += range_bands(report.designs(0).range_bands(), colour);
  text += fault_verdicts(report.designs(0), colour);
  if (!report.designs(0).caveats().empty()) text += "\n";
  for (const std::string& caveat : report.designs(0).caveats())
    text += year_lines(caveat, Tone::plain, colour);
  if (report.designs_size() > 1)
    text += designs(report, colour) + recovery_of_designs(report, colour) +
            verdicts_of_designs(report, colour);
  return text;
}

}  // namespace chokepoint::cli
