// Decisions against sums that can be done by hand. No run is made.
#include "analysis/register/decision.h"

#include <gtest/gtest.h>

#include <utility>

#include "tests/analysis/register/two_shops.h"

namespace chokepoint::sim {
namespace {

using v1::AccountLine;
using v1::HarmRange;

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
  shops.add_day(.05, {}, {HarmRange::KIND_ALL_DATA, 1});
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
  shops.set_prices(0, 180'000);
  EXPECT_EQ(shops.second().standing, v1::STANDING_WORSE);
  day.designs[0].misses_stated_objective = true;
  EXPECT_EQ(shops.second().standing, v1::STANDING_BETTER);
  shops.set_prices(0, 300'000);  // its net loss exceeds all that the day costs
  EXPECT_EQ(shops.second().standing, v1::STANDING_TRADE_OFF);
}

TEST(Account, ADesignThatHoldsBeatsOneThatFailsWithTheSameMean) {
  TwoShops shops;
  DayBook& day = shops.add_day(1, checkout_down(480, false), checkout_down(480));
  day.designs[0].holds = day.designs[1].fails = true;
  EXPECT_EQ(shops.second().standing, v1::STANDING_WORSE);
  shops.books.designs[0].objectives = "more lenient";
  EXPECT_EQ(shops.second().standing, v1::STANDING_SAME);
}

}  // namespace
}  // namespace chokepoint::sim
