// Years in which "how often times how long" is wrong. drawn_years.py has more.
#include <gmock/gmock.h>

#include <algorithm>
#include <string>

#include "analysis/year/verdict.h"
#include "analysis/year/year.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::HasSubstr;

constexpr double kYearMinutes = 365.25 * 1440;

v1::YearReport report_on(const std::string& system, const std::string& users = "rate: 10/s",
                         unsigned workers = 2) {
  const auto design = year_of(load("scenario: s\ncapabilities: {buy: {needs: web, slo: 99.9%}}\n"
                                   "users: {people: {uses: buy, " +
                                   users + "}}\n" + system),
                              {.workers = workers});
  v1::YearReport report;
  *report.add_designs() = *design;
  add_year_verdict(report);
  return report;
}

const v1::YearOfCapability& buying(const v1::YearReport& report) {
  return report.designs(0).capabilities(0);
}

void expect_minutes(const v1::YearReport& report, double minutes) {
  EXPECT_NEAR(buying(report).lost_low_s() / 60 / minutes, 0.9, 0.1);
  EXPECT_NEAR(buying(report).lost_high_s() / 60 / minutes, 1.1, 0.1);
  EXPECT_FALSE(buying(report).is_lower_bound());
}

TEST(HardYears, FaultsThatAreHarmlessAloneCountTogether) {
  const v1::YearReport report = report_on(R"(
components: {web: {}}
faults:
  a: {every: 990h, for: 10h, down: web/0}
  b: {every: 990h, for: 10h, down: web/1}
)",
                                          "rate: 10/s, retries: {attempts: 4, backoff: 5s}");
  expect_minutes(report, 1e-4 * kYearMinutes);
  EXPECT_THAT(buying(report).faults(0).faults(), ::testing::ElementsAre("a", "b"));
  EXPECT_EQ(report.designs(0).not_counted_size(), 0);
}

TEST(HardYears, ALongTailCountsWithItsMeanOnAnyNumberOfWorkers) {
  const std::string system =
      "components: {web: {startup: 0s}}\n"
      "faults: {crash: {every: 1y, for: {median: 30min, p95: 8h}, down: web}}";
  const v1::YearReport report = report_on(system);
  expect_minutes(report, 124.2);
  EXPECT_EQ(report.DebugString(), report_on(system, "rate: 10/s", 1).DebugString());
}

TEST(HardYears, ARestoreMayTakeDays) {
  expect_minutes(report_on(R"(
places: {a: {}, b: {bandwidth: 100MB/s}}
components: {web: {type: database, in: a, data: 30TB, backup: 1h, restarts: false}}
faults: {fire: {every: 1y, down: a}}
teams: {ops: {watches: {down: web}, runbook: {restore: {rebuild: web, in: b, takes: 10min}}}}
)"),
                 5013);
}

v1::YearReport patched(const std::string& second) {
  return report_on(
      "components: {web: {startup: 30min, health_check: {every: 1s, misses: 1, timeout: 100ms}}}\n"
      "faults: {a: {at: 2h, every: 24h, for: 30min, down: web/0}, b: {for: 30min, down: web/1, " +
      second + "}}");
}

TEST(HardYears, FixedTimesMeetAsTheCalendarSays) {
  expect_minutes(patched("at: 2h, every: 24h"), 365.25 * 60);
  expect_minutes(patched("at: 160min, every: 7d"), 365.25 / 7 * 20);
  EXPECT_LT(buying(patched("at: 4h, every: 24h")).lost_high_s(), 2 * 365.25);
}

TEST(HardYears, ANightlyStopCostsTheDemandOfTheNight) {
  expect_minutes(report_on("components: {web: {startup: 0s}}\nfaults: {stop: {at: 2h, every: 24h, "
                           "for: 1h, down: web}}",
                           "rate: 50/s, demand: {period: 24h, points: [{at: 12h, level: 20%}, {at: "
                           "12h1s, level: 180%}]}"),
                 365.25 * 60 * 0.2);
}

TEST(HardYears, AMonthlyStopMissesEachWindowOrNone) {
  const std::string system =
      "components: {web: {}}\nfaults: {stop: {at: 2h, every: 30d, down: web, for: ";
  EXPECT_NEAR(buying(report_on(system + "30min}}")).windows_missed(), 0, 0.01);
  EXPECT_NEAR(buying(report_on(system + "50min}}")).windows_missed(), 365.25 / 30, 0.01);
}

TEST(HardYears, AComponentInAnUnknownZoneIsInOnlyOne) {
  expect_minutes(
      report_on(
          "places: [a, b]\ncomponents: {web: {in: [a, b], one_place: true}}\n"
          "faults: {a-lost: {every: 1y, for: 5h, down: a}, b-lost: {every: 1y, for: 5h, down: b}}"),
      301);
}

TEST(HardYears, OutagesCountThoughUsersRarelyAsk) {
  expect_minutes(
      report_on("components: {web: {}}\nfaults: {crash: {every: 1y, for: 9min, down: web}}",
                "rate: 1/d"),
      10);
}

TEST(HardYears, ATeamStartsAgainWhenAFaultUndoesItsRepair) {
  const v1::RunRecord record = simulate(R"(
scenario: s
horizon: 29min
components: {web: {replicas: 1, restarts: false, startup: 10min}}
faults: {crash: {at: 1min, every: 11min, for: 1min, down: web}}
teams: {ops: {watches: {down: web}, runbook: {again: {restart: web}}}}
)");
  EXPECT_EQ(std::ranges::count(record.events(), "noticed", &v1::Event::text), 3);
}

TEST(HardYears, WhatNobodyRepairsIsALowerBound) {
  const v1::YearReport report = report_on(
      "components: {web: {restarts: false}}\nfaults: {crash: {every: 10y, for: 1min, down: web}}");
  EXPECT_THAT(report.headline(), HasSubstr("may cost"));
  EXPECT_THAT(buying(report).slo_text(), HasSubstr("May miss 99.9% over a year"));
  EXPECT_THAT(report.designs(0).caveats(0), HasSubstr("recover from crash"));
}

}  // namespace
}  // namespace chokepoint::sim
