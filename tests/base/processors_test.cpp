#include "base/processors.h"

#include <gtest/gtest.h>

#include <sstream>

namespace chokepoint {
namespace {

unsigned processors_in(const char* text) {
  std::istringstream cpu_max(text);
  return processors_of_quota(cpu_max);
}

// The format is that of the kernel's Documentation/admin-guide/cgroup-v2.rst.
TEST(Processors, FollowTheQuotaOfAControlGroup) {
  EXPECT_EQ(processors_in("200000 100000\n"), 2);
  EXPECT_EQ(processors_in("50000 100000\n"), 1);
  EXPECT_EQ(processors_in("max 100000\n"), 0);
  EXPECT_EQ(processors_in(""), 0);
}

}  // namespace
}  // namespace chokepoint
