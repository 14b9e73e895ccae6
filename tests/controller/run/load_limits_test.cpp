// The controller limits the requests that a trial may send.
#include <gtest/gtest.h>

#include "controller/run/preflight.h"

namespace chokepoint::controller {
namespace {

TEST(TrialLimits, RefuseABurstOfMoreThan64Requests) {
  v1::Trial trial;
  trial.set_kind(v1::Trial::KIND_DELAY);
  trial.set_burst(64);
  EXPECT_TRUE(check_load_step(trial, 0, {}));

  trial.set_burst(65);
  const Status refused = check_load_step(trial, 0, {});
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::denied);
}

}  // namespace
}  // namespace chokepoint::controller
