#include "controller/run/staging_watch.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <string>

namespace chokepoint::controller {
namespace {

// The fault is reverted at 20 s, the first survey is at 30 s, and the limit is at 80 s.
class WatchedProcess : public ::testing::Test {
 protected:
  static Survey survey(double started_s, double at_s) {
    Survey found;
    v1::SurveyedPart& part = found.parts.emplace_back();
    part.set_agent("a");
    part.set_name("web");
    part.set_ready(1);
    v1::PartStart& start = found.starts[{"a", "web"}].emplace_back();
    start.set_id(std::to_string(started_s));
    start.set_age_s(at_s - started_s);
    return found;
  }

  int end_of_watch(const std::function<double(double)>& latest_start) {
    plan_.mutable_deployment()->mutable_guards()->set_watch_after(10);
    plan_.mutable_deployment()->mutable_guards()->set_recover_within(60);
    StagingWatch watch(plan_, before_, 20);
    int at_s = 29;
    while (!watch.is_over() && ++at_s < 1000) watch.look(survey(latest_start(at_s), at_s), at_s);
    problem_ = watch.result().not_back().empty() ? "" : watch.result().not_back(0).problem();
    return at_s;
  }

  v1::GameDayPlan plan_;
  Survey before_ = survey(-4, -3);
  std::string problem_;
};

TEST_F(WatchedProcess, IsBackAtOnceWithoutARestart) {
  EXPECT_EQ(end_of_watch([](double) { return -4; }), 30);
  before_.starts.clear();
  EXPECT_EQ(end_of_watch([](double) { return -4; }), 30);
  EXPECT_EQ(problem_, "");
}

TEST_F(WatchedProcess, MustRunLongerAfterACrashThanAfterAPlannedStop) {
  EXPECT_EQ(end_of_watch([](double) { return 20; }), 50);
  v1::PlannedInjection& stop = *plan_.add_injections();
  stop.set_agent("a");
  stop.set_fault("duration: 1s\nprocess_stop: {process: web}");
  EXPECT_EQ(end_of_watch([](double) { return 20; }), 40);
  EXPECT_EQ(problem_, "");
}

TEST_F(WatchedProcess, IsNotBackInACrashLoop) {
  for (const double period : {0.5, 5.0, 25.0}) {
    EXPECT_LE(end_of_watch([&](double at_s) { return at_s - std::fmod(at_s, period); }), 100);
    EXPECT_THAT(problem_, ::testing::HasSubstr("it has restarted at least")) << period;
  }
}

TEST_F(WatchedProcess, IsBackIfItSettlesBeforeTheLimit) {
  EXPECT_EQ(end_of_watch([](double at_s) { return std::min(at_s, 75.0); }), 105);
  EXPECT_EQ(problem_, "");
}

}  // namespace
}  // namespace chokepoint::controller
