#include "sim/traffic/backlog.h"

#include <gtest/gtest.h>

#include <cmath>
#include <deque>

#include "sim/random/stream.h"

namespace chokepoint::sim::traffic {
namespace {

TEST(Backlog, HasTheAgeOfAListOfSingleMessages) {
  Stream draws(1, 0, "test", "backlog");
  Backlog backlog;
  std::deque<double> messages;
  double now = 0;
  for (int step = 0; step < 200000; ++step) {
    now += draws.exponential(.01);
    const double chance_to_come = step < 100000 ? .7 : .3;
    if (draws.uniform() < chance_to_come) {
      backlog.add(1, now, now);
      messages.push_back(now);
    } else if (!messages.empty()) {
      backlog.remove(1);
      messages.pop_front();
    }
    ASSERT_EQ(backlog.size(), static_cast<double>(messages.size()));
    const double age = messages.empty() ? 0 : now - messages.front();
    ASSERT_NEAR(backlog.age(now), age, .05 + .002 * now) << step;
  }
}

// 10 messages a second have come for 100 s. From then on, 10 come and 30 go.
TEST(Backlog, DrainsAsAFluidDoes) {
  Backlog backlog;
  backlog.add(1000, 0, 100);
  const BacklogDrift drift{.from = 100, .in = 10, .out = 30};

  EXPECT_NEAR(backlog.age_at(drift, 110), 80, 1e-9);
  EXPECT_NEAR(backlog.age_at(drift, 140), 20, 1e-9);
  EXPECT_EQ(backlog.age_at(drift, 151), 0);
  EXPECT_NEAR(backlog.highest_age(drift, 200), 100, 1e-9);
  EXPECT_NEAR(backlog.next_crossing(drift, 100, 50), 125, 1e-9);
}

TEST(Backlog, AgesByThePartThatIsNotDelivered) {
  const Backlog backlog;
  const BacklogDrift drift{.from = 0, .in = 40, .out = 10};

  EXPECT_NEAR(backlog.age_at(drift, 100), 75, 1e-9);
  EXPECT_NEAR(backlog.next_crossing(drift, 0, 300), 400, 1e-9);
  EXPECT_TRUE(std::isinf(backlog.next_crossing(drift, 500, 300)));
}

TEST(Backlog, JumpsOverATimeWithoutMessages) {
  Backlog backlog;
  backlog.add(10, 0, 10);
  backlog.add(10, 90, 100);

  EXPECT_NEAR(backlog.next_crossing({.from = 100, .in = 0, .out = 1}, 100, 50), 110, 1e-9);
}

TEST(Backlog, KeepsItsAgesWhenItIsSplitAndMerged) {
  Backlog backlog;
  backlog.add(100, 0, 100);

  Backlog part = backlog.split(25);
  part.remove(5);
  backlog.remove(15);
  EXPECT_NEAR(part.age(100), 80, 1e-9);
  EXPECT_NEAR(backlog.age(100), 80, 1e-9);

  backlog.merge(part);
  EXPECT_EQ(backlog.size(), 80);
  EXPECT_NEAR(backlog.age(100), 80, 1e-9);
}

}  // namespace
}  // namespace chokepoint::sim::traffic
