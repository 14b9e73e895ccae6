// The account against sums that can be done by hand. No run is made.
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "analysis/play/harm_ranges.h"
#include "analysis/register/decision.h"
#include "scenarios/loader/load.h"

namespace chokepoint::sim {
namespace {

using v1::AccountLine;
using v1::HarmRange;

struct Suffered {
  HarmRange::Kind kind = HarmRange::KIND_DOWNTIME;
  double value = 0;
  std::string capability = {};
  bool misses = true;
};

// Two designs of a shop. Its checkout is worth 1,000 USD a second, and its report 0.01 USD.
class TwoShops {
 public:
  TwoShops() {
    const v1::Scenario shop = load_scenario_text(R"(
scenario: shop
components: {db: {}}
capabilities: {checkout: {needs: db, value: 50USD}, report: {needs: db, value: 0.01USD}}
users: {shoppers: {rate: 20/s, uses: checkout}, staff: {rate: 1/s, uses: report}}
)",
                                                 "shop.yaml")
                                  .scenario;
    books = {.weights = CapabilityWeights({shop, shop}, true),
             .designs = {{}, {}},
             .is_yearly = true,
             .covers_year = true};
  }

  DayBook& add_day(double per_year, const Suffered& first, const Suffered& second) {
    DayBook& day = books.days.emplace_back(DayBook{.per_year = per_year, .designs = {{}, {}}});
    for (const std::size_t design : {0U, 1U}) {
      const Suffered& one = design == 0 ? first : second;
      v1::TargetHarm harm;
      HarmRange& range = *harm.add_ranges();
      range.set_kind(one.kind);
      range.set_capability(one.capability);
      range.set_value(one.value);
      range.set_least(one.value);
      range.set_most(one.value);
      range.set_misses_objective(one.misses);
      if (one.value > 0) books.add_harm(design, harm, day.designs[design]);
    }
    return day;
  }

  void set_prices(double first, double second) {
    books.designs[0].price = first;
    books.designs[1].price = second;
  }

  Decision second() const { return decide(books, 1, 0); }

  Books books;
};

Suffered checkout_down(double seconds, bool misses = true) {
  return {HarmRange::KIND_DOWNTIME, seconds, "checkout", misses};
}

TEST(Account, SumsFrequencyTimesHarmTimesValue) {
  TwoShops shops;
  shops.add_day(.2, checkout_down(3600), {});
  shops.add_day(4, {HarmRange::KIND_DOWNTIME, 100, "report"}, {});
  EXPECT_NEAR(shops.books.amount(0, AccountLine::KIND_DOWNTIME_COST), 720'000 + 4, 1e-6);
}

TEST(Account, ManyDaysOfAReportDoNotOutvoteTheCheckout) {
  TwoShops shops;
  for (int day = 0; day < 5; ++day)
    shops.add_day(1, {HarmRange::KIND_DOWNTIME, 7200, "report"}, {});
  shops.add_day(.1, {}, checkout_down(3600));
  EXPECT_EQ(shops.second().standing, v1::STANDING_WORSE);
}

TEST(Account, AllDataHasNoPriceAndLeadsATradeOff) {
  TwoShops shops;
  shops.add_day(3, checkout_down(720), {});
  shops.add_day(.05, {}, {HarmRange::KIND_WRITES, kBoundlessHarm});
  EXPECT_EQ(shops.second().standing, v1::STANDING_TRADE_OFF);
  EXPECT_FALSE(shops.second().leads);
}

TEST(Account, ALossWithinTheObjectivesIsOnlyADrawback) {
  TwoShops shops;
  shops.add_day(1, checkout_down(3600), {HarmRange::KIND_WRITES, 5, "", false});
  EXPECT_EQ(shops.second().standing, v1::STANDING_BETTER);
  EXPECT_EQ(shops.second().lines.back().line, AccountLine::KIND_LOST_WRITES);
}

TEST(Account, OnlyAStatedRpoDismissesAProposalThatSavesWrites) {
  TwoShops shops;
  shops.add_day(1, {HarmRange::KIND_WRITES, 5, "", false}, checkout_down(3600));
  EXPECT_EQ(shops.second().standing, v1::STANDING_TRADE_OFF);
  shops.books.designs[0].states_rpo = true;
  EXPECT_EQ(shops.second().standing, v1::STANDING_WORSE);
}

TEST(Account, ADesignMustPayForItself) {
  TwoShops shops;
  shops.add_day(1, checkout_down(100), {});
  for (const auto& [price, standing] :
       {std::pair(50'000., v1::STANDING_BETTER), std::pair(95'000., v1::STANDING_TRADE_OFF),
        std::pair(2e6, v1::STANDING_WORSE)}) {
    shops.set_prices(0, price);
    EXPECT_EQ(shops.second().standing, standing) << price;
  }
  EXPECT_TRUE(shops.second().is_about_price);
  shops.books.covers_year = false;
  EXPECT_EQ(shops.second().standing, v1::STANDING_BETTER);
}

TEST(Account, APriceDecidesWhereTheHarmCancelsOut) {
  TwoShops shops;
  shops.add_day(1, checkout_down(1100), {});
  shops.add_day(1, {}, checkout_down(1000));
  EXPECT_EQ(shops.second().standing, v1::STANDING_TRADE_OFF);
  shops.set_prices(9e6, 0);
  EXPECT_EQ(shops.second().standing, v1::STANDING_BETTER);
}

TEST(Account, AStatedObjectiveIsWorthAPriceThatDoesNotPay) {
  TwoShops shops;
  shops.add_day(1, checkout_down(3600), checkout_down(3600));
  DayBook& day = shops.add_day(1, checkout_down(100), {});
  day.designs[0].fails = day.designs[1].holds = true;
  shops.set_prices(0, 300'000);
  EXPECT_EQ(shops.second().standing, v1::STANDING_WORSE);
  day.designs[0].misses_stated_objective = true;
  EXPECT_EQ(shops.second().standing, v1::STANDING_BETTER);
}

TEST(Account, ADesignThatHoldsBeatsOneThatFailsWithTheSameMean) {
  TwoShops shops;
  DayBook& day = shops.add_day(1, checkout_down(480, false), checkout_down(480));
  day.designs[0].holds = day.designs[1].fails = true;
  EXPECT_EQ(shops.second().standing, v1::STANDING_WORSE);
  shops.books.designs[0].objectives = "more lenient";
  EXPECT_EQ(shops.second().standing, v1::STANDING_SAME);
}

TEST(Account, TheChoiceTurnsAtTheBreakEven) {
  TwoShops shops;
  shops.add_day(1, checkout_down(400), {});
  shops.add_day(.5, {}, checkout_down(4000)).is_guessed = true;
  const BreakEven turn = shops.second().break_even.value_or(BreakEven());
  EXPECT_EQ(turn.day, 1U);
  EXPECT_NEAR(.5 * turn.factor, .1, 1e-9);
  for (const double per_year : {.099, .101}) {
    shops.books.days[1].per_year = per_year;
    EXPECT_EQ(shops.second().leads, per_year < .1);
  }
}

}  // namespace
}  // namespace chokepoint::sim
