#include "gameday/plan/work.h"

#include <gmock/gmock.h>

#include "tests/gameday/plan/plan_sources.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

void add_event(v1::RunRecord& record, double at, v1::EventKind kind, const std::string& subject,
               const std::string& text) {
  v1::Event& event = *record.add_events();
  event.set_at_s(at);
  event.set_kind(kind);
  event.set_subject(subject);
  event.set_text(text);
}

void add_step(v1::RunRecord& record, const std::string& step, double from, double to,
              const std::string& ended = "done") {
  add_event(record, from, v1::EVENT_KIND_TEAM, step, "started");
  add_event(record, to, v1::EVENT_KIND_TEAM, step, ended);
}

std::vector<std::string> actions(const v1::RunRecord& record) {
  std::vector<std::string> all;
  for (const v1::PlannedWork& one : work_of(record, staged_scenario(), staged_deployment(), 1)) {
    all.push_back(one.action());
  }
  return all;
}

TEST(Work, IsWhatTheTeamsOfTheRunDidAndWhen) {
  v1::RunRecord record = record_of_an_hour();
  add_step(record, "team/rebuild", 600, 1200);

  const auto work = work_of(record, staged_scenario(), staged_deployment(), 60);

  ASSERT_EQ(work.size(), 1U);
  EXPECT_EQ(work[0].from_s(), 10);
  EXPECT_EQ(work[0].to_s(), 20);
  EXPECT_EQ(work[0].by(), "team/rebuild");
  EXPECT_EQ(work[0].action(), "{rebuild: db, in: [zone-a, zone-b], share: 50%}");
}

TEST(Work, SaysHowMuch) {
  v1::RunRecord record = record_of_an_hour();
  add_step(record, "team/scale", 60, 120);

  EXPECT_THAT(actions(record), ElementsAre("{scale: web, by: 2}"));
}

TEST(Work, LeavesOutWhatWasNotNeededWhatChangesNothingAndWhatAgentsRevert) {
  v1::RunRecord record = record_of_an_hour();
  add_step(record, "team/rebuild", 60, 120, "not needed");
  add_step(record, "team/find-cause", 60, 120);
  add_step(record, "team/repair", 60, 120);
  add_event(record, 60, v1::EVENT_KIND_TEAM, "team", "noticed");

  EXPECT_THAT(actions(record), IsEmpty());
}

TEST(Work, ClosesAndOpensWhatHaltsForTheCapabilitiesThatNeedIt) {
  v1::RunRecord record = record_of_an_hour();
  add_event(record, 60, v1::EVENT_KIND_COMPONENT, "shutters", "down");
  add_event(record, 70, v1::EVENT_KIND_COMPONENT, "shutters", "halted");
  add_event(record, 80, v1::EVENT_KIND_COMPONENT, "shutters", "starting");
  add_step(record, "team/reopen", 75, 90);
  add_event(record, 90, v1::EVENT_KIND_COMPONENT, "shutters", "up");
  add_event(record, 95, v1::EVENT_KIND_COMPONENT, "web", "up");

  EXPECT_THAT(actions(record),
              ElementsAre("{close: shutters, for: [buy]}", "{open: shutters, for: [buy]}"));
}

}  // namespace
}  // namespace chokepoint::controller
