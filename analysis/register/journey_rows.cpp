#include "analysis/register/journey_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>

#include "analysis/register/risks.h"
#include "scenarios/model/readable.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

// Enough to show the first digit of this unavailability.
int decimals_for(double lost_share) {
  constexpr int kMostDecimals = 5;
  if (lost_share <= 0) return 2;
  return std::clamp(static_cast<int>(std::ceil(-std::log10(100 * lost_share) - 1e-9)), 2,
                    kMostDecimals);
}

// It is rounded towards its side of the target.
std::string availability_text(const v1::JourneyRow::Availability& cell, const Journey& journey) {
  const int decimals =
      std::max(decimals_for(1 - cell.share()), decimals_for((1 - journey.target.value_or(0)) / 10));
  const double scale = std::pow(10.0, decimals + 2);
  double steps = std::round(cell.share() * scale);
  if (cell.share() < journey.target.value_or(1) &&
      steps >= std::round(journey.target.value_or(1) * scale))
    --steps;
  return fmt::format("{:.{}f} %", 100 * steps / scale, decimals);
}

v1::JourneyRow::Availability availability_of(const std::vector<YearlyRisk>& risks,
                                             const std::string& name, const Journey& journey) {
  const double lost = lost_time_of(risks, name);
  v1::JourneyRow::Availability cell;
  cell.set_share(1 - (lost / kYear));
  cell.set_text(availability_text(cell, journey));
  cell.set_answer(v1::ANSWER_UNKNOWN);
  if (const std::optional<double> budget = error_budget(journey)) {
    cell.set_answer(answer_for_target(risks, name, *budget));
    cell.set_budget_used(lost / std::max(1.0, *budget));
    cell.set_budget_text(grouped_digits(100 * cell.budget_used()) + " %");
  }
  return cell;
}

}  // namespace

v1::Answer answer_for_target(std::vector<YearlyRisk> risks, const std::string& name,
                             double budget) {
  if (lost_time_of(risks, name) <= budget) return v1::ANSWER_HOLDS;
  std::erase_if(risks, [](const YearlyRisk& risk) {
    return risk.is_open() && risk.harm->answer() == v1::ANSWER_UNKNOWN;
  });
  return lost_time_of(risks, name) <= budget ? v1::ANSWER_UNKNOWN : v1::ANSWER_FAILS;
}

std::vector<v1::JourneyRow> journey_rows(const Books& books,
                                         const std::vector<std::size_t>& columns) {
  Journeys all;
  for (const std::size_t design : columns)
    all.insert(books.designs[design].journeys.begin(), books.designs[design].journeys.end());
  std::vector<v1::JourneyRow> rows;
  for (const auto& [name, journey] : all) {
    rows.emplace_back().set_name(name);
    if (journey.target) rows.back().set_target(fmt::format("{:.10g} %", 100 * *journey.target));
  }
  std::ranges::stable_sort(rows, std::greater<>(), [&](const v1::JourneyRow& row) {
    return std::pair(books.designs.front().journeys.contains(row.name()), all.at(row.name()).rate);
  });
  for (const std::size_t design : columns) {
    const Journeys& own = books.designs[design].journeys;
    const std::vector<YearlyRisk> risks = risks_of(books, design);
    for (v1::JourneyRow& row : rows) {
      v1::JourneyRow::Availability& cell = *row.add_cells();
      // All designs are held to the row's target, so that asking for less gains nothing.
      if (own.contains(row.name())) cell = availability_of(risks, row.name(), all.at(row.name()));
    }
  }
  return rows;
}

TargetCount targets_of(const Books& books, std::size_t design) {
  TargetCount count;
  for (const v1::JourneyRow& row : journey_rows(books, {0, design})) {
    count.all += row.cells(1).has_budget_used() ? 1 : 0;
    count.met += row.cells(1).answer() == v1::ANSWER_HOLDS ? 1 : 0;
  }
  return count;
}

std::string TargetCount::text() const { return all == 0 ? "" : fmt::format("{} of {}", met, all); }

std::string TargetCount::clause() const {
  if (all == 1) return met == 1 ? "meets its target" : "does not meet its target";
  return met == 0 ? "meets no target" : "meets " + text() + " targets";
}

}  // namespace chokepoint::sim
