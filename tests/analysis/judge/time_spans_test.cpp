// When slow answers during a fault count against it.
#include "analysis/judge/time_spans.h"

#include <gmock/gmock.h>

#include <array>
#include <utility>

namespace chokepoint::sim {
namespace {

// Samples of 10 min with 1,000 answers each: one before the fault, and three during it.
bool misses_p95(double slow_before, double slow_during) {
  v1::RunRecord record;
  record.set_horizon_s(2400);
  record.mutable_samples()->set_step_s(600);
  using Values = std::array<double, 4>;
  for (const auto& [metric, values] :
       {std::pair("succeeded", Values{1000, 1000, 1000, 1000}),
        std::pair("too_slow", Values{slow_before, slow_during, slow_during, slow_during})}) {
    v1::Column& column = *record.mutable_samples()->add_columns();
    column.set_scope("capability");
    column.set_subject("buy");
    column.set_metric(metric);
    column.mutable_values()->Assign(values.begin(), values.end());
  }
  return missed_p95_in(record, "buy", .5, {600, 2400}).has_value();
}

TEST(SlowAnswers, NearTheLimitCountOnlyBeyondChance) {
  EXPECT_FALSE(misses_p95(55, 52)) << "the fault has made nothing slower";
  EXPECT_FALSE(misses_p95(40, 52)) << "40 and 52 in 1,000 differ by 1.6 standard errors";
  EXPECT_TRUE(misses_p95(10, 52));
  EXPECT_TRUE(misses_p95(40, 80));
}

TEST(SlowAnswers, NeedMoreThanOneTimeoutAmongQuickErrors) {
  for (const double timeouts : {1, 3}) {
    v1::RunRecord record;
    record.set_horizon_s(12);
    record.mutable_samples()->set_step_s(12);
    for (const auto& [metric, value] : {std::pair("failed", 48.0), {"timed_out", timeouts}}) {
      v1::Column& column = *record.mutable_samples()->add_columns();
      column.set_scope("capability");
      column.set_subject("buy");
      column.set_metric(metric);
      column.add_values(value);
    }
    EXPECT_EQ(missed_p95_in(record, "buy", 1, {0, 12}).has_value(), timeouts > 1);
  }
}

TEST(SlowAnswers, OfASlowStartExcuseNoMoreThanTheLimit) { EXPECT_TRUE(misses_p95(500, 100)); }

}  // namespace
}  // namespace chokepoint::sim
