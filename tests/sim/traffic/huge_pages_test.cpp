#include "sim/traffic/huge_pages.h"

#include <gtest/gtest.h>
#include <sys/prctl.h>

#include <cstdint>
#include <vector>

namespace chokepoint::sim::traffic {
namespace {

struct alignas(64) CacheLine {
  std::size_t number;
};

void expect_aligned_growth() {
  std::vector<CacheLine, HugePageAllocator<CacheLine>> lines;
  while (lines.size() * sizeof(CacheLine) < 3 * kHugePageBytes) {
    lines.push_back({lines.size()});
    const bool is_huge = lines.size() * sizeof(CacheLine) >= kHugePageBytes;
    ASSERT_EQ(reinterpret_cast<std::uintptr_t>(lines.data()) % (is_huge ? kHugePageBytes : 64), 0);
  }
  for (std::size_t at = 0; at < lines.size(); ++at) ASSERT_EQ(lines[at].number, at);
}

TEST(HugePages, AlignLargeArraysToWholePages) { expect_aligned_growth(); }

TEST(HugePages, AreNotNeeded) {
  ASSERT_EQ(prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0), 0);
  expect_aligned_growth();
}

}  // namespace
}  // namespace chokepoint::sim::traffic
