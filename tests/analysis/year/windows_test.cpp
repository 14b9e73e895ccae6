#include "analysis/year/windows.h"

#include <gtest/gtest.h>

#include <cmath>

namespace chokepoint::sim {
namespace {

TEST(Windows, OneLossIsTooMuch) {
  EXPECT_NEAR(chance_over_budget({{.per_window = .2, .size = 60}}, 43), 1 - std::exp(-.2), 1e-9);
}

TEST(Windows, TheThirdLossIsTooMuch) {
  const double up_to_two = std::exp(-1.5) * (1 + 1.5 + 1.5 * 1.5 / 2);
  EXPECT_NEAR(chance_over_budget({{.per_window = 1.5, .size = 20}}, 50), 1 - up_to_two, 1e-9);
}

TEST(Windows, SmallLossesAddUpToANormalDistribution) {
  // Mean 900, variance 900: the budget is one standard deviation above, and losses are whole.
  const double normal = std::erfc((930.5 - 900) / 30 / std::sqrt(2.)) / 2;
  EXPECT_NEAR(chance_over_budget({{.per_window = 900, .size = 1}}, 930), normal, .01);
}

TEST(Windows, DifferentLossesAreTooMuchTogether) {
  // Not too much: none, or one of either kind alone.
  const double enough = std::exp(-.5) * (1 + .2 + .3);
  EXPECT_NEAR(
      chance_over_budget({{.per_window = .2, .size = 30}, {.per_window = .3, .size = 25}}, 40),
      1 - enough, 1e-9);
}

TEST(Windows, ABudgetOfNothingIsSpentByAnyLoss) {
  EXPECT_NEAR(chance_over_budget({{.per_window = 1, .size = .1}}, 0), 1 - std::exp(-1), 1e-9);
  EXPECT_EQ(chance_over_budget({}, 0), 0);
  EXPECT_EQ(chance_over_budget({}, -1), 1);
}

}  // namespace
}  // namespace chokepoint::sim
