#include "analysis/compare/account/books.h"

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/play/harm_ranges.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::sim {
namespace {

using v1::AccountLine;
using v1::HarmRange;

HarmRange scaled_range(HarmRange range, double factor) {
  range.set_value(range.value() * factor);
  range.set_least(range.least() * factor);
  range.set_most(range.most() * factor);
  range.set_error(range.error() * factor);
  return range;
}

HarmRange point_like(HarmRange range, double value) {
  range.set_value(value);
  range.set_least(value);
  range.set_most(value);
  range.clear_error();
  return range;
}

// Several ranges of one target can belong to one entry, as do the members of a pool.
void add_hit(const v1::TargetHarm& harm, const HarmRange& range, BookEntry& entry) {
  if (entry.empty() || entry.back().target != harm.target()) {
    entry.push_back({harm.target(), harm.has_weight() ? harm.weight() : 1, range});
    return;
  }
  HarmRange& sum = entry.back().range;
  sum.set_value(sum.value() + range.value());
  sum.set_least(sum.least() + range.least());
  sum.set_most(sum.most() + range.most());
  sum.set_error(sum.error() + range.error());
  if (range.misses_objective()) sum.set_misses_objective(true);
  if (range.is_open_ended()) sum.set_is_open_ended(true);
}

// What the day weighs in the mean share of users: its downtime, if all designs have an outage.
double downtime_in_all(const Books& books, const DayBook& day) {
  double sum = 0;
  for (const DayHarm& harm : day.designs) {
    if (!harm.entries.contains({AccountLine::KIND_USER_SHARE})) return 0;
    for (const auto& [key, entry] : harm.entries) {
      if (counts_downtime(key.line))
        sum += day.per_year * books.weights.groups().at(key.capability).traffic * total_of(entry);
    }
  }
  return sum;
}

}  // namespace

double total_of(const BookEntry& entry) {
  double sum = 0;
  for (const TargetHit& hit : entry) sum += hit.weight * hit.value();
  return sum;
}

void Books::add_harm(std::size_t design, const v1::TargetHarm& harm, DayHarm& day) const {
  const auto add = [&](LineKind line, const HarmRange& range) {
    add_hit(harm, range, day.entries[{line}]);
  };
  const auto add_requests = [&](LineKind line, const HarmRange& range) {
    const auto member = weights.member(design, range.capability());
    if (!member) return;
    if (line == AccountLine::KIND_DOWNTIME && weights.groups().at(member->group).worth > 0)
      line = AccountLine::KIND_DOWNTIME_COST;
    add_hit(harm, scaled_range(range, member->share), day.entries[{line, member->group}]);
  };
  const auto note_outage = [&](const HarmRange& range) {
    BookEntry& worst = day.entries[{AccountLine::KIND_USER_SHARE}];
    if (worst.empty() || worst.front().value() < users_hit(range))
      worst = {{harm.target(), 1, point_like(range, users_hit(range))}};
  };
  // The store of one shard holds only the writes of its users.
  double users = 0;
  for (const HarmRange& range : harm.ranges())
    users = range.kind() == HarmRange::KIND_DOWNTIME ? std::max(users, users_hit(range)) : users;
  for (const HarmRange& range : harm.ranges()) {
    switch (range.kind()) {
      case HarmRange::KIND_FUNDS:
      case HarmRange::KIND_FROZEN_FUNDS:
        add(AccountLine::KIND_FUNDS, range);
        break;
      case HarmRange::KIND_WRITES:
        if (range.value() >= kBoundlessHarm / 100) {  // in some seeds at least
          add(AccountLine::KIND_ALL_DATA, scaled_range(range, 1 / kBoundlessHarm));
        } else {
          add(AccountLine::KIND_LOST_WRITES, scaled_range(range, users > 0 ? users : 1));
        }
        break;
      case HarmRange::KIND_SPLIT_BRAIN:  // its length is only the rest of the run
        if (range.value() > 0) add(AccountLine::KIND_SPLIT_BRAIN, point_like(range, 1));
        break;
      case HarmRange::KIND_WAITING:
        add(AccountLine::KIND_LATE_WORK, range);
        break;
      case HarmRange::KIND_DOWNTIME:
        add_requests(AccountLine::KIND_DOWNTIME, range);
        if (range.misses_objective()) note_outage(range);
        break;
      case HarmRange::KIND_FALSE_ANSWERS:
        add_requests(AccountLine::KIND_FALSE_ANSWERS, range);
        break;
      case HarmRange::KIND_SLOW_ANSWERS:
        add_requests(AccountLine::KIND_SLOW_ANSWERS, range);
        break;
      default:
        break;
    }
  }
}

double Books::factor(const DayBook& day, const EntryKey& key) const {
  switch (key.line) {
    case AccountLine::KIND_DOWNTIME_COST:
      return day.per_year * weights.groups().at(key.capability).worth;
    case AccountLine::KIND_DOWNTIME:
      return day.per_year * weights.groups().at(key.capability).unpriced_share;
    case AccountLine::KIND_FALSE_ANSWERS:
    case AccountLine::KIND_SLOW_ANSWERS:
      return day.per_year * weights.groups().at(key.capability).traffic;
    case AccountLine::KIND_USER_SHARE: {
      double all = 0;
      for (const DayBook& one : days) all += downtime_in_all(*this, one);
      return all > 0 ? downtime_in_all(*this, day) / all : 0;
    }
    default:
      return day.per_year;
  }
}

std::vector<LineKind> Books::lines() const {
  std::set<LineKind> found;
  for (const DayBook& day : days) {
    for (const DayHarm& harm : day.designs) {
      for (const auto& [key, entry] : harm.entries) {
        const double total = total_of(entry);
        if (total > 0 &&
            (key.line != AccountLine::KIND_USER_SHARE || (total < 1 && factor(day, key) > 0)))
          found.insert(key.line);
      }
    }
  }
  for (const DesignBook& design : designs) {
    if (design.usual_p95 > 0) found.insert(AccountLine::KIND_USUAL_P95);
    if (design.price) found.insert(AccountLine::KIND_PRICE);
  }
  return {found.begin(), found.end()};
}

double Books::amount(std::size_t design, LineKind line) const {
  if (line == AccountLine::KIND_PRICE) return designs[design].price.value_or(0);
  if (line == AccountLine::KIND_USUAL_P95) return designs[design].usual_p95;
  double sum = 0;
  for (const DayBook& day : days) {
    for (const auto& [key, entry] : day.designs[design].entries)
      sum += key.line == line ? factor(day, key) * total_of(entry) : 0;
  }
  return sum;
}

}  // namespace chokepoint::sim
