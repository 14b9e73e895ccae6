#include "controller/record/response_times.h"

#include <gtest/gtest.h>

namespace chokepoint::controller {
namespace {

v1::SampleNote sample_of(int tests, float seconds) {
  v1::SampleNote note;
  note.set_asked(tests);
  note.set_succeeded(tests);
  for (int i = 0; i < tests; ++i) note.add_response_s(seconds);
  return note;
}

// Answers take 2 s for 8 of 28 seconds. Only 4 of 234 tests fall into that time.
TEST(ResponseTimes, WeighTheFewTestsOfASlowPeriodByItsLength) {
  ResponseTimes times;
  times.add(sample_of(30, 0.125), 0);
  for (int second = 1; second <= 20; ++second) times.add(sample_of(10, 0.125), second);
  for (int second = 22; second <= 28; second += 2) times.add(sample_of(1, 2), second);

  EXPECT_EQ(times.percentile(0.71), 0.125);
  EXPECT_EQ(times.percentile(0.72), 2);
  EXPECT_EQ(times.success_ratio(), 1);
}

// Eight of 88 tests wait for a hang of 2 s, and end within one second.
TEST(ResponseTimes, WeighOverlappingTestsEqually) {
  ResponseTimes times;
  for (int second = 0; second <= 20; ++second) times.add(sample_of(4, 0.125), second);
  v1::SampleNote burst = sample_of(8, 2);
  burst.set_longest_s(2);
  times.add(burst, 21);

  EXPECT_EQ(times.percentile(0.90), 0.125);
  EXPECT_EQ(times.percentile(0.92), 2);
}

TEST(ResponseTimes, HaveNoPercentileWithoutASuccess) {
  ResponseTimes times;
  EXPECT_EQ(times.success_ratio(), std::nullopt);
  v1::SampleNote failures;
  failures.set_asked(3);
  times.add(failures, 1);

  EXPECT_EQ(times.percentile(0.5), std::nullopt);
  EXPECT_EQ(times.success_ratio(), 0);
}

}  // namespace
}  // namespace chokepoint::controller
