#pragma once
// Books that are filled by hand.

#include <string>

#include "analysis/register/decision.h"
#include "analysis/register/register.h"

namespace chokepoint::sim {

struct Suffered {
  v1::HarmRange::Kind kind = v1::HarmRange::KIND_DOWNTIME;
  double value = 0;
  std::string capability = {};
  bool misses = true;
  std::string target = {};
  std::string flaw = {};
  bool is_open_ended = false;
};

inline Suffered checkout_down(double seconds, bool misses = true) {
  return {v1::HarmRange::KIND_DOWNTIME, seconds, "checkout", misses};
}

// Two designs of a shop. Its checkout is worth 1,000 USD a second, and its report 0.01 USD.
class TwoShops {
 public:
  TwoShops() {
    const Journeys shop = {{"checkout", {.rate = 20, .value = 50, .target = .999}},
                           {"report", {.rate = 1, .value = .01}}};
    books = {.weights = CapabilityWeights({shop, shop}, true),
             .designs = {{.name = "base", .journeys = shop}, {.name = "new", .journeys = shop}},
             .currency = "USD",
             .is_yearly = true,
             .covers_year = true};
  }

  DayBook& add_day(double per_year, const Suffered& first, const Suffered& second) {
    const std::string name = "day-" + std::to_string(books.days.size());
    DayBook& day = books.days.emplace_back(
        DayBook{.name = name, .title = name, .per_year = per_year, .designs = {{}, {}}});
    add(day, 0, first);
    add(day, 1, second);
    return day;
  }

  void add(DayBook& day, std::size_t design, const Suffered& one) const {
    v1::TargetHarm harm;
    harm.set_target(one.target);
    harm.set_flaw(one.flaw);
    harm.set_answer(one.misses ? v1::ANSWER_FAILS : v1::ANSWER_HOLDS);
    v1::HarmRange& range = *harm.add_ranges();
    range.set_kind(one.kind);
    range.set_capability(one.capability);
    range.set_value(one.value);
    range.set_least(one.value);
    range.set_most(one.value);
    range.set_misses_objective(one.misses);
    range.set_is_open_ended(one.is_open_ended);
    if (one.value > 0) books.add_harm(design, harm, day.designs[design]);
  }

  void set_prices(double first, double second) {
    books.designs[0].price = first;
    books.designs[1].price = second;
  }

  Decision second() const { return decide(books, 1, 0); }
  v1::RiskRegister risks() const { return register_of(books, ranked_designs(books)); }

  Books books;
};

}  // namespace chokepoint::sim
