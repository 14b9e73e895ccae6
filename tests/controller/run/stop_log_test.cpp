#include "controller/run/stop_log.h"

#include <gtest/gtest.h>

namespace chokepoint::controller {
namespace {

TEST(StopLog, RefusesOnlyCommandsThatBeganBeforeAStop) {
  StopLog log;
  v1::MayContinueRequest earlier;
  earlier.set_last_stop_at(log.check({})->last_stop_at());
  EXPECT_TRUE(log.check(earlier));

  log.add_stop("maria stopped all game days");

  const auto refused = log.check(earlier);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::denied);
  EXPECT_EQ(refused.error().message, "maria stopped all game days");
  v1::MayContinueRequest later;
  later.set_last_stop_at(log.check({})->last_stop_at());
  EXPECT_TRUE(log.check(later));
  EXPECT_TRUE(StopLog().check(later)) << "a restart of the controller is no stop";
}

TEST(StopLog, RefusesOnlyTheCommandOfAnAbortedGameDay) {
  StopLog log;
  log.add_abort("day-2", "olaf aborted it");
  v1::MayContinueRequest request;
  request.add_ids("day-1");
  EXPECT_TRUE(log.check(request));

  request.add_ids("day-2");

  const auto refused = log.check(request);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().message, "day-2: olaf aborted it");
}

}  // namespace
}  // namespace chokepoint::controller
