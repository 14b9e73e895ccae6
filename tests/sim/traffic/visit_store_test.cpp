#include "sim/traffic/visit_store.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace chokepoint::sim::traffic {
namespace {

TEST(VisitStore, ReusesASlotWithDefaultValuesAndANewUse) {
  VisitStore store;
  const std::uint32_t id = store.make();
  store[id].count = 7;
  store[id].deadline = 1;
  store.free(id);

  ASSERT_EQ(store.make(), id);
  EXPECT_EQ(store[id].count, 0);
  EXPECT_EQ(store[id].deadline, kNever);
  EXPECT_EQ(store[id].use, 1);
  EXPECT_NE(store.make(), id);
}

// So many visits are prefetched. The lists also name freed visits, and events without one.
TEST(VisitStore, PrefetchesWithoutChangingAList) {
  constexpr std::uint32_t kVisits = 20'000;
  VisitStore store;
  Ring<Waiter> waiting;
  for (std::uint32_t number = 0; number < kVisits; ++number) {
    const std::uint32_t id = store.make();
    store[id].caller = id % 3 == 0 ? kNone : id - 1;
    waiting.push_back({.visit = id, .use = 0, .arrived = 0});
  }
  for (std::uint32_t id = 0; id < kVisits; id += 5) store.free(id);
  std::vector<std::uint32_t> coming = {kNone, kWake, 0, kVisits - 1};

  store.prefetch_trees(coming);
  EXPECT_TRUE(coming.empty());
  for (std::uint32_t id = 0; id < kVisits; ++id) {
    store.prefetch_from(waiting, waiting.size() - 1);
    ASSERT_EQ(waiting.front().visit, id);
    store.pop_front(waiting);
  }
  EXPECT_TRUE(waiting.empty());
}

}  // namespace
}  // namespace chokepoint::sim::traffic
