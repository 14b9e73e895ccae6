#include "analysis/compare/days/design_choice.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>
#include <optional>
#include <tuple>
#include <utility>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/register/account_words.h"

namespace chokepoint::sim {
namespace {

using v1::DayDifference;

std::size_t as_index(int position) { return static_cast<std::size_t>(position); }

std::string price_difference(const Books& books, const Decision& decision) {
  const auto price =
      std::ranges::find(decision.lines, v1::AccountLine::KIND_PRICE, &LineChange::line);
  if (price == decision.lines.end()) return "";
  return fmt::format("{} {} a year",
                     findings::reading(std::abs(price->saved), v1::UNIT_MONEY, books.currency),
                     price->saved < 0 ? "more" : "less");
}

void add_day_order(const Comparison& comparison, v1::DesignTable& table) {
  std::vector<std::uint32_t> order;
  const auto add = [&](std::size_t day) {
    if (!std::ranges::contains(order, day)) order.push_back(static_cast<std::uint32_t>(day));
  };
  if (!table.days().empty() && table.days(0).name().empty()) add(0);
  for (const std::uint32_t design : table.ranking()) {
    for (const HarmChange& change : comparison.decision(static_cast<int>(design), 0).changes)
      add(change.day);
  }
  for (std::size_t day = 0; day < as_index(table.days_size()); ++day) add(day);
  table.mutable_day_order()->Assign(order.begin(), order.end());
}

}  // namespace

const v1::Scenario& Comparison::design(int position) const {
  return context.designs[as_index(position)];
}

Decision Comparison::decision(int design, int reference) const {
  return decide(books, as_index(design), as_index(reference));
}

std::string Comparison::latency_drawback(int design, int reference) const {
  const auto& times = context.response_times;
  if (!times.contains(design)) return "";
  return added_latency(this->design(design), this->design(reference), times.at(design),
                       times.at(reference));
}

DayDifference Comparison::difference_of(const HarmChange& change, int design, int reference) const {
  const int worse = change.saved > 0 ? reference : design;
  const v1::Scenario& loser = this->design(worse);
  const v1::Scenario& winner = this->design(change.saved > 0 ? design : reference);
  const std::string& target = change.worse().target;
  DayDifference difference;
  difference.set_day(static_cast<std::uint32_t>(change.day));
  const bool is_extra = change.better().value() <= 0 && does_without(winner, loser, target);
  difference.set_basis(!change.is_certain                    ? DayDifference::BASIS_ASSUMED
                       : is_extra && change.is_at_one_target ? DayDifference::BASIS_FEWER_TARGETS
                                                             : DayDifference::BASIS_CERTAIN);
  if (change.is_at_one_target) difference.set_target(target);
  auto [own, first] = harm_texts(change, books.currency);
  if (!change.key.capability.empty() && books.weights.groups().size() > 1)
    own += " for " + stories::title_in(loser.capabilities(), change.key.capability);
  difference.set_harm_text(own);
  difference.set_first_harm_text(first);
  if (!target.empty()) difference.set_largest_at(target);
  const v1::Harm& harm = table.days(static_cast<int>(change.day)).cells(worse).judgement().harm();
  if (change.key.line == v1::AccountLine::KIND_MISSED_OBJECTIVES && harm.has_risk()) {
    difference.set_cause(
        fmt::format("it fails in {} of {} runs", harm.risk().bad_runs(), harm.risk().runs()));
  } else if (!change.worse().range.cause().empty() && !change.key.capability.empty()) {
    difference.set_cause(change.worse().range.cause());
  }
  return difference;
}

v1::TableDesign Comparison::entry_beside(int design, int reference) const {
  v1::TableDesign entry = table.designs(design);
  entry.clear_gains();
  entry.clear_losses();
  entry.clear_drawbacks();
  const Decision whole = decision(design, reference);
  entry.set_price_text(price_difference(books, whole));
  if (design != reference) entry.set_standing(whole.standing);
  std::set<std::size_t> days;
  std::set<std::string> added;
  for (const HarmChange& change : whole.changes) {
    if (!days.insert(change.day).second) continue;
    const Decision day = decide_day(books, change.day, as_index(design), as_index(reference));
    // A day that is a trade-off is both a gain and a loss.
    for (const bool is_gain : {true, false}) {
      const HarmChange* const largest = day.largest(is_gain);
      if (largest == nullptr || day.standing == v1::STANDING_SAME ||
          (day.standing != v1::STANDING_TRADE_OFF && day.leads != is_gain))
        continue;
      const DayDifference& one = *(is_gain ? entry.add_gains() : entry.add_losses()) =
          difference_of(*largest, design, reference);
      if (!is_gain && one.basis() == DayDifference::BASIS_FEWER_TARGETS) added.insert(one.target());
    }
  }
  const v1::Scenario& own = this->design(design);
  const v1::Scenario& other = this->design(reference);
  if (const std::string slower = latency_drawback(design, reference); !slower.empty())
    entry.add_drawbacks(slower);
  for (const std::string& text : added_friction(own, other)) entry.add_drawbacks(text);
  // A price tells it better.
  if (const std::string more = added_replicas(own, other);
      !more.empty() && entry.price_text().empty())
    entry.add_drawbacks(more);
  if (!added.empty())
    entry.add_drawbacks("users also depend on " + short_list({added.begin(), added.end()}));
  return entry;
}

void add_choice(Comparison& comparison) {
  v1::DesignTable& table = comparison.table;
  comparison.books = books_of(table, comparison.context);
  if (comparison.books.is_yearly) table.set_is_yearly(true);
  const std::vector<LineKind> lines = table.designs_size() > 1 || comparison.books.covers_year
                                          ? comparison.books.lines()
                                          : std::vector<LineKind>();
  comparison.ranking = ranked_designs(comparison.books);
  for (const std::size_t position : comparison.ranking) {
    const auto design = static_cast<int>(position);
    table.add_ranking(static_cast<std::uint32_t>(design));
    v1::TableDesign& entry = *table.mutable_designs(design) = comparison.entry_beside(design, 0);
    for (const LineKind line : lines)
      *entry.add_account() = account_line(comparison.books, position, line);
    if (const std::optional<double> gain = comparison.books.net_gain(position))
      entry.set_net_gain(*gain);
  }
  add_day_order(comparison, table);
}

}  // namespace chokepoint::sim
