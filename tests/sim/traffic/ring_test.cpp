#include "sim/traffic/ring.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <deque>

#include "sim/random/stream.h"

namespace chokepoint::sim::traffic {
namespace {

// It grows and shrinks in waves, so it also grows while its items wrap around.
TEST(Ring, HoldsWhatADequeHolds) {
  Stream draws(1, 0, "ring", "steps");
  Ring<int> ring;
  std::deque<int> expected;
  for (int item = 0; item < 5000; ++item) {
    const bool fills = item / 500 % 3 != 2;
    if (!expected.empty() && draws.below(4) < (fills ? 1 : 3)) {
      ring.pop_front();
      expected.pop_front();
    } else if (draws.below(2) == 0) {
      ring.push_back(item);
      expected.push_back(item);
    } else {
      const std::size_t index = draws.below(expected.size() + 1);
      ring.insert(index, item);
      expected.insert(expected.begin() + static_cast<std::ptrdiff_t>(index), item);
    }
    ASSERT_EQ(ring.size(), expected.size());
    ASSERT_EQ(ring.empty(), expected.empty());
    for (std::size_t at = 0; at < expected.size(); ++at) ASSERT_EQ(ring[at], expected[at]);
  }
}

}  // namespace
}  // namespace chokepoint::sim::traffic
