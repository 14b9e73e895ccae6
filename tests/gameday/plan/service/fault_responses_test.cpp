#include "gameday/plan/service/fault_responses.h"

#include <gtest/gtest.h>

#include "tests/gameday/verdict/probed_day.h"

namespace chokepoint::controller {
namespace {

// With few users, no request may come before the fault, and those after it stand in.
TEST(FaultResponses, TakeNoRequestForHealthyThatMayHaveMetTheFault) {
  SampledRecord run(50);
  const auto answer = [&](int second, double response_s) {
    run.value(SampledRecord::kSucceeded, second) = 1;
    run.value(SampledRecord::kMedian, second) = response_s;
    run.value(SampledRecord::kTail, second) = response_s;
  };
  // The fault lasts from 5 s to 25 s. The first answer seems to begin before it.
  for (const int second : {5, 10, 15, 20}) answer(second, 0.7);
  answer(25, 0.4);
  for (const int second : {30, 40}) answer(second, 0.1);

  const std::optional<FaultResponses> responses = fault_responses_of(run.finish(), "buy");

  ASSERT_TRUE(responses.has_value());
  EXPECT_DOUBLE_EQ(responses ? responses->added_s(kAddedTail.rank, kAddedTail.rank) : 0, 0.6);
}

}  // namespace
}  // namespace chokepoint::controller
