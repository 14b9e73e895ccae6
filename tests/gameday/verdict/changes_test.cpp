#include "gameday/verdict/changes.h"

#include <gmock/gmock.h>

#include <cstdint>
#include <string>

#include "gameday/verdict/same_play.h"
#include "gameday/verdict/series_day.h"
#include "tests/gameday/verdict/probed_day.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

constexpr ImitatedFault kOutage{.failed = 1, .until_s = 20};

v1::RunRecord day_with(const ImitatedFault& effect, const std::string& action = "db is paused") {
  v1::RunRecord day = probed_day(effect);
  v1::InjectionImpact& impact = *day.mutable_game_day()->mutable_impacts(0);
  impact.set_target("db/0");
  impact.set_action(action);
  day.mutable_judgement()->set_answer(v1::ANSWER_HOLDS);
  return day;
}

// A guard ends the fault that began at 5 s.
v1::RunRecord guarded_day(ImitatedFault effect, double end_s) {
  effect.until_s = end_s;
  v1::RunRecord day = day_with(effect);
  day.mutable_injections(1)->set_at_s(end_s);
  day.set_outcome(v1::OUTCOME_ABORTED);
  day.mutable_game_day()->mutable_guard()->set_capability("buy");
  return day;
}

void set_primary(const char* agent, v1::RunRecord& day) {
  auto& component = *day.mutable_game_day()->mutable_baseline()->add_components();
  component.set_component("db");
  component.set_primary(agent);
}

v1::RunRecord bloated_day(std::uint32_t tolerated, bool breaks = true) {
  v1::RunRecord day = day_with(breaks ? kOutage : ImitatedFault(),
                               "db grows by " + std::to_string(tolerated) + " entries");
  v1::SizeLimit& limit = *day.mutable_game_day()->add_size_limits();
  limit.set_component("db");
  limit.set_tolerated_entries(tolerated);
  if (breaks) limit.set_failing_entries(2 * tolerated);
  return day;
}

TEST(Changes, AreThoseBeyondResolutionAndChance) {
  EXPECT_THAT(describe_changes(probed_day(kOutage), probed_day({.failed = 1, .until_s = 21})),
              IsEmpty());
  EXPECT_THAT(describe_changes(probed_day(kOutage), probed_day({.failed = 1, .until_s = 9})),
              ElementsAre("buy is down for 4 s instead of 15 s"));
  EXPECT_THAT(describe_changes(probed_day({}), probed_day({.failed = 0.6})),
              ElementsAre(StartsWith("buy is down")));
  int changed = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const v1::RunRecord previous = probed_day({.failed = 0.3}, seed);
    changed += describe_changes(previous, probed_day({.failed = 0.3}, seed + 100)).empty() ? 0 : 1;
  }
  EXPECT_LE(changed, 1);
}

TEST(Changes, NameAVerdictThatTurned) {
  v1::RunRecord previous = probed_day({});
  v1::RunRecord current = previous;
  current.mutable_game_day()->mutable_objectives()->set_result(v1::GameDayVerdict::RESULT_MISSED);
  EXPECT_THAT(describe_changes(previous, current), IsEmpty());
  previous.mutable_game_day()->mutable_objectives()->set_result(v1::GameDayVerdict::RESULT_MET);
  EXPECT_THAT(describe_changes(previous, current), ElementsAre("objectives: missed, was met"));
}

TEST(Changes, CountAThirdMoreLatencyButNotAFifth) {
  const v1::RunRecord before = day_with({.delay_s = .3});
  EXPECT_THAT(harm_changes(before, day_with({.delay_s = .4})).worse,
              ElementsAre("buy answers in 405 ms instead of 305 ms"));
  EXPECT_THAT(harm_changes(before, day_with({.delay_s = .36})).worse, IsEmpty());
}

TEST(Changes, AreNotHiddenByOneStallInAShortFault) {
  const auto short_day = [](double delay_s, double stall_s) {
    v1::RunRecord day = day_with({.delay_s = delay_s, .until_s = 12});
    day.mutable_injections(1)->set_at_s(12);
    day.mutable_samples()->mutable_columns(SampledRecord::kTail)->mutable_values()->at(9) +=
        stall_s;
    return day;
  };
  EXPECT_THAT(harm_changes(short_day(.45, .3), short_day(.75, 0)).worse,
              ElementsAre("buy answers in 755 ms instead of 455 ms"));
  EXPECT_THAT(harm_changes(short_day(.45, 0), short_day(.75, .3)).worse,
              ElementsAre("buy answers in 755 ms instead of 455 ms"));
  EXPECT_THAT(harm_changes(short_day(.45, 0), short_day(.45, .3)).worse, IsEmpty());
}

TEST(Changes, CompareThePartThatBothDaysPlayed) {
  const HarmChanges faster =
      harm_changes(day_with({.delay_s = 2.4}), guarded_day({.delay_s = 1.2}, 10));
  EXPECT_THAT(faster.worse, IsEmpty());
  EXPECT_THAT(faster.better, ElementsAre(StartsWith("buy answers in 1.2")));
  EXPECT_EQ(faster.common_s, 5);
  EXPECT_THAT(harm_changes(guarded_day({.delay_s = 1.2}, 9), guarded_day({.failed = 1}, 8)).worse,
              ElementsAre("buy is down for 3 s instead of 0 s in the first 3 s"));
  for (const ImitatedFault& same : {kOutage, ImitatedFault{.delay_s = 4}}) {
    const HarmChanges changes = harm_changes(guarded_day(same, 8.4), day_with(same));
    EXPECT_THAT(changes.worse, IsEmpty());
    EXPECT_THAT(changes.better, IsEmpty());
  }
}

TEST(Changes, SeeAHangThatAGuardHasEnded) {
  EXPECT_THAT(harm_changes(day_with({}), guarded_day({.delay_s = 9}, 9)).worse,
              ElementsAre(StartsWith("buy answers in 3.5 s")));
  // Tests that still wait are no better than those that fail at once.
  EXPECT_THAT(harm_changes(guarded_day({.delay_s = 9}, 9), day_with(kOutage)).worse, IsEmpty());
}

TEST(Changes, CountTheSizeThatBreaksAReader) {
  EXPECT_THAT(harm_changes(bloated_day(1024), bloated_day(128)).worse,
              ElementsAre("db breaks its readers with 256 more entries instead of 2,048"));
  EXPECT_THAT(harm_changes(bloated_day(1024, false), bloated_day(128)).worse,
              ElementsAre(HasSubstr("instead of over 1,024")));
  EXPECT_THAT(harm_changes(bloated_day(256), bloated_day(128)).not_comparable, HasSubstr("size"));
  EXPECT_THAT(harm_changes(bloated_day(4096), bloated_day(128, false)).worse, IsEmpty());
}

TEST(Changes, CountErrorPagesThatPassTheirTests) {
  v1::RunRecord before = day_with({});
  before.mutable_game_day()->add_probes()->set_capability("buy");
  v1::RunRecord after = before;
  after.mutable_game_day()->mutable_probes(0)->set_lost_part("the element ul");
  EXPECT_THAT(harm_changes(before, after).worse,
              ElementsAre("answers of buy now lack the element ul"));
  EXPECT_THAT(harm_changes(after, before).better, testing::SizeIs(1));
}

TEST(Changes, TakeNoErrorPageForAnImprovement) {
  const auto probed = [](const ImitatedFault& effect, const char* lost_part) {
    v1::RunRecord day = day_with(effect);
    v1::ProbeCoverage& probe = *day.mutable_game_day()->add_probes();
    probe.set_capability("buy");
    probe.set_lost_part(lost_part);
    return day;
  };
  const v1::RunRecord error_pages = probed({}, "the element ul");
  const HarmChanges changes = harm_changes(probed({.failed = 1, .until_s = 9}, ""), error_pages);
  EXPECT_THAT(changes.worse, ElementsAre(HasSubstr("now lack")));
  EXPECT_THAT(changes.better, IsEmpty());
  // With `contains`, the same pages fail their tests.
  EXPECT_THAT(harm_changes(error_pages, probed(kOutage, "")).not_comparable, HasSubstr("buy"));
}

TEST(Changes, CountLostWritesThatBothDaysHaveChecked) {
  const auto checked = [](double lost_s) {
    v1::RunRecord day = day_with({});
    day.mutable_game_day()->add_writes()->set_lost_s(lost_s);
    return day;
  };
  EXPECT_THAT(harm_changes(checked(0), checked(5)).worse, ElementsAre(HasSubstr("lost writes")));
  EXPECT_THAT(harm_changes(checked(0), checked(.5)).worse, IsEmpty());
  EXPECT_THAT(harm_changes(day_with({}), checked(5)).worse, IsEmpty());
}

void add_extent(const char* fault, double from_s, double to_s, v1::RunRecord& day) {
  v1::FaultExtent& extent = *day.mutable_game_day()->add_extents();
  extent.set_fault(fault);
  extent.set_from_s(from_s);
  extent.set_to_s(to_s);
}

TEST(SamePlay, HasThePhasesInTheSameOrder) {
  const auto in_order = [](const char* first, const char* second) {
    v1::RunRecord day = day_with({});
    add_impact(day, "002", 1, "more");
    day.mutable_game_day()->mutable_impacts(1)->set_action("web is paused");
    add_extent(first, 5, 25, day);
    add_extent(second, 15, 25, day);
    return day;
  };
  EXPECT_TRUE(is_same_play(in_order("trouble", "more"), in_order("trouble", "more")));
  EXPECT_FALSE(is_same_play(in_order("trouble", "more"), in_order("more", "trouble")));
}

TEST(LastTime, IsNoShorterPlayInBetween) {
  const auto played = [](int started_at, double to_s) {
    v1::RunRecord day = day_with({});
    day.mutable_game_day()->set_started_at(started_at);
    day.mutable_game_day()->add_faults("trouble");
    add_extent("trouble", 5, to_s, day);
    return day;
  };
  const v1::RunRecord now = played(3, 25);
  const v1::RunRecord shorter = played(2, 10);
  LastTime last(now);
  EXPECT_FALSE(last.offer(shorter));
  EXPECT_TRUE(last.offer(played(1, 25)));
  EXPECT_EQ(last.record()->game_day().started_at(), 1);
  EXPECT_EQ(series_of({&now, &shorter}).days_size(), 2);
}

TEST(SamePlay, IsWhatAgentsDid) {
  const v1::RunRecord before = day_with({});
  v1::RunRecord after = before;
  after.set_variant("calibrated");
  after.add_overrides("components.web.needs.db.calls=2x");
  after.mutable_game_day()->add_faults("renamed");
  EXPECT_TRUE(is_same_play(before, after));
  after.mutable_game_day()->mutable_impacts(0)->set_agent("a2");
  EXPECT_EQ(harm_changes(before, after).not_comparable,
            "the injections differ (now on a2, db is paused; last time on a1, db is paused)");
  EXPECT_FALSE(
      is_same_play(day_with({}, "db answers 1 s later"), day_with({}, "db answers 2 s later")));
  EXPECT_TRUE(is_same_play(day_with({}, "the pod db-x1 is killed"),
                           day_with({}, "the pod db-y2 is killed")));
}

TEST(LastTime, IsTheLatestDayWithThePrimaryInTheSamePlace) {
  const auto week = [](int number, const char* primary, const ImitatedFault& effect) {
    v1::RunRecord day = day_with(effect);
    day.mutable_game_day()->set_started_at(number);
    set_primary(primary, day);
    return day;
  };
  const v1::RunRecord now = week(3, "a1", kOutage);
  LastTime last(now);
  v1::SeriesDay row;
  EXPECT_FALSE(last.offer(week(2, "a2", {})));
  set_observation(now, last.record(), row);
  EXPECT_EQ(row.not_comparable(), "the primary of db is on a1, and was on a2");
  EXPECT_THAT(row.regressions(), IsEmpty());
  EXPECT_TRUE(last.offer(week(1, "a1", {})));
  EXPECT_FALSE(last.offer(now));
  set_observation(now, last.record(), row);
  EXPECT_FALSE(row.has_not_comparable());
  EXPECT_THAT(row.regressions(), ElementsAre("buy is down for 15 s instead of 0 s"));
}

TEST(SeriesExit, FollowsRegressionsOrVerdicts) {
  v1::Series series;
  v1::SeriesDay& failing = *series.add_days();
  failing.set_stage(v1::SeriesDay::STAGE_FINISHED);
  failing.mutable_observed();
  v1::SeriesDay& untried = *series.add_days();
  untried.set_stage(v1::SeriesDay::STAGE_SKIPPED);
  EXPECT_EQ(exit_of_series(series, false), Exit::met);
  untried.set_exit_code(3);
  EXPECT_EQ(exit_of_series(series, false), Exit::aborted);
  failing.set_exit_code(1);
  EXPECT_EQ(exit_of_series(series, false), Exit::missed);
  series.set_fails_on_worse(true);
  EXPECT_EQ(exit_of_series(series, false), Exit::met);
  failing.add_regressions("buy is down");
  EXPECT_EQ(exit_of_series(series, false), Exit::missed);
}

}  // namespace
}  // namespace chokepoint::controller
