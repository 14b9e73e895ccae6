#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <string>
#include <utility>

#include "analysis/play/ranges/bisection.h"
#include "analysis/search/review/event_table.h"
#include "analysis/search/search.h"
#include "tests/analysis/review.h"
#include "tests/further.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

v1::EventVerdict row_with_ranges(const char* event, const std::string& components,
                                 const std::string& slo = "") {
  const v1::Scenario design =
      load("scenario: test\nplaces: [a, b, c]\ncomponents: {" + components +
           "}\ncapabilities: {buy: {needs: web, slo: {target: 99%" + (slo.empty() ? "" : ", ") +
           slo + "}}}\nusers: {people: {rate: 25/s, uses: buy}}\n");
  // Failures that cannot be in the row are left out.
  SearchOptions options = single_failures(Asserted::conditions);
  if (event == std::string("machine") || event == std::string("dependency"))
    options.without = {"a", "b", "c"};
  if (event == std::string("zone") || event == std::string("dependency"))
    options.without.emplace_back("web");
  const Result<v1::SearchReport> report = search(design, options);
  const v1::EventVerdict* found = report ? row_of(*report, event) : nullptr;
  return found == nullptr ? v1::EventVerdict() : *found;
}

v1::Precondition condition_on(const v1::EventVerdict& row, const std::string& path) {
  const auto found =
      std::ranges::find(row.conditions(), "components." + path, &v1::Precondition::path);
  EXPECT_NE(found, row.conditions().end()) << path << " in " << row.ShortDebugString();
  return found == row.conditions().end() ? v1::Precondition() : *found;
}

std::string web_with_standby(const std::string& standby, const std::string& need = "{}") {
  return "web: {in: [a, b, c], needs: {db: " + need +
         "}}, db: {type: database, in: a, health_check: {every: 1s, misses: 2, timeout: 1s}, "
         "standby: {in: b, " +
         standby + "}}";
}

TEST(Bisection, FindsTheLastStepThatHoldsInBothDirections) {
  for (const bool rises : {true, false}) {
    Bisection bisection(rises ? 0 : 86400, rises ? 86400 : 0,
                        round_values(v1::UNIT_DURATION, false));
    while (const std::optional<double> value = bisection.next())
      bisection.add(*value, rises == (*value < 47));
    EXPECT_EQ(bisection.holds(), rises ? 45 : 50);
  }
}

TEST(Conditions, ALostZoneAsksForTheTimeoutOfWhatRunsOnlyThere) {
  const v1::EventVerdict row = row_with_ranges(
      "zone", "web: {in: [a, b, c], needs: {tips: {optional: true}}}, tips: {in: a, replicas: 1}");
  EXPECT_EQ(row.answer(), v1::ANSWER_UNKNOWN);
  EXPECT_LT(condition_on(row, "web.needs.tips.timeout").at_most(), 10);
}

// Three attempts of 5 s outlast the users' patience, and one does not.
TEST(Conditions, AHangingOptionalCallHoldsOnlyWithFewRetries) {
  const std::string web = "web: {in: [a, b, c], needs: {tips: {optional: true, timeout: 5s";
  const std::array cases = {std::pair("dependency", "{type: external}"),
                            std::pair("zone", "{in: a, replicas: 1}"),
                            std::pair("network", "{in: a, standby: {in: b, takes: 10min}}")};
  for (const auto& [event, tips] : cases | std::views::take(usual_or_further(1, 3))) {
    const std::string rest = std::string("}}}, tips: ") + tips;
    EXPECT_LT(condition_on(row_with_ranges(event, web + rest), "web.needs.tips.retries").at_most(),
              2);
    EXPECT_EQ(row_with_ranges(event, web + ", retries: 2" + rest).answer(), v1::ANSWER_FAILS);
  }
}

TEST(Conditions, WhatCuresOneFailoverDoesNotExcuseASlowerOne) {
  std::string components = "web: {in: [a, b, c], needs: [p, q, r, s]}";
  for (const std::string name : {"p", "q", "r", "s"}) {
    components += ", " + name + ": {type: database, in: a, standby: {in: b, takes: ";
    components += name == "s" ? "10min}}" : "45s}}";
  }
  EXPECT_EQ(row_with_ranges("machine", components).answer(), v1::ANSWER_FAILS);
}

TEST(Conditions, ALongTtlOnlyHidesAFailure) {
  const std::string web = "web: {in: [a, b, c], needs: {dns: {ttl: ";
  EXPECT_EQ(row_with_ranges("zone", web + "1s..24h}}}, dns: {type: dns, in: a}").answer(),
            v1::ANSWER_FAILS);
  const v1::EventVerdict row = row_with_ranges(
      "zone", web + "24h}}}, dns: {type: dns, in: [a, b], replicas: between 1 and 3}");
  EXPECT_EQ(condition_on(row, "dns.replicas").at_least(), 2);
}

TEST(Conditions, ACallerThatStaysIsTheWeakPoint) {
  const v1::EventVerdict row =
      row_with_ranges("machine", web_with_standby("takes: 10s", "{leaves_after: 10min}"));
  EXPECT_EQ(row.answer(), v1::ANSWER_FAILS);
  EXPECT_EQ(row.weak_point(), "web/db");
}

TEST(Conditions, AtLeastOneReplicaMayBeTwo) {
  const v1::EventVerdict row =
      row_with_ranges("machine", "web: {in: [a, b], replicas: at least 1}");
  EXPECT_EQ(condition_on(row, "web.replicas").at_least(), 2);
}

TEST(Conditions, SpareCapacityIsThatOfTheFewestReplicas) {
  for (const std::string more : {"replicas: between 2 and 10", "rate_limit: 1000/s"}) {
    const v1::EventVerdict row = row_with_ranges("machine", "web: {in: [a, b], " + more + "}");
    EXPECT_LE(condition_on(row, "web.capacity").at_most(), .5) << more;
  }
}

// Two of three replicas get 1.5 times their load.
TEST(Conditions, ALostMachineNeedsSpareCapacity) {
  const std::string web = "web: {in: [a, b, c], takes: 300ms, health_check: 2s";
  const v1::EventVerdict open = row_with_ranges("machine", web + "}");
  EXPECT_EQ(open.answer(), v1::ANSWER_HOLDS);
  const v1::Precondition spare = condition_on(open, "web.capacity");
  EXPECT_THAT(spare.at_most(), testing::AllOf(testing::Ge(.55), testing::Le(2. / 3)));
  EXPECT_TRUE(spare.is_usual());
  EXPECT_EQ(row_with_ranges("machine", web + ", capacity: 10/s}").answer(), v1::ANSWER_FAILS);
  const v1::EventVerdict stated = row_with_ranges("machine", web + ", capacity: 20/s}");
  EXPECT_EQ(stated.answer(), v1::ANSWER_HOLDS);
  EXPECT_THAT(stated.conditions(), testing::IsEmpty());
}

TEST(Conditions, AFloorOfCapacityProvesOnlyWhatItCarries) {
  const std::string web =
      "web: {in: [a, b, c], takes: 300ms, health_check: 2s, capacity: at least ";
  EXPECT_THAT(condition_on(row_with_ranges("machine", web + "10/s}"), "web.capacity").at_least(),
              testing::AllOf(testing::Gt(12.5), testing::Le(15)));
  EXPECT_THAT(row_with_ranges("machine", web + "20/s}").conditions(), testing::IsEmpty());
}

// The outage is 2 to 3 s of detection, and the failover.
TEST(Conditions, ARangeHoldsAtItsWorseEndAndFailsAtItsBetterOne) {
  const auto zone = [](const char* takes) {
    return row_with_ranges("zone", web_with_standby(std::string("takes: between ") + takes),
                           "rto: 1min");
  };
  EXPECT_EQ(zone("10s and 40s").answer(), v1::ANSWER_HOLDS);
  EXPECT_EQ(zone("70s and 5min").answer(), v1::ANSWER_FAILS);
  for (const char* takes : {"10s and 80s", "50s and 5min"}) {
    const v1::EventVerdict row = zone(takes);
    EXPECT_EQ(row.answer(), v1::ANSWER_UNKNOWN) << takes;
    EXPECT_THAT(condition_on(row, "db.standby.takes").at_most(), testing::AnyOf(50, 55)) << takes;
  }
}

// RDS takes 60 to 120 s.
TEST(Conditions, ALaterStandbyHasTheRangeOfItsService) {
  const v1::EventVerdict row =
      row_with_ranges("zone",
                      "web: {in: [a, b, c], needs: db}, db: {type: database, in: a, service: "
                      "aws/rds, standbys: {near: {in: a, takes: 10s}, far: b}}",
                      "rto: 90s");
  EXPECT_EQ(row.answer(), v1::ANSWER_UNKNOWN);
  EXPECT_EQ(row.doubt().path(), "components.db.standbys.far.takes");
}

TEST(Conditions, UsualPreconditionsLeaveTheAnswerAtHolds) {
  const v1::EventVerdict row =
      row_with_ranges("zone", web_with_standby("takes: 10s"), "rto: 1min, rpo: 20s");
  EXPECT_EQ(row.answer(), v1::ANSWER_HOLDS);
  EXPECT_EQ(condition_on(row, "db.standby.behind").at_most(), 20);
  EXPECT_EQ(condition_on(row, "db.standby.automatic").at_least(), 1);
  EXPECT_THAT(condition_on(row, "web.needs.db.leaves_after").at_most(),
              testing::AllOf(testing::Ge(35), testing::Le(60)));
  EXPECT_EQ(
      row_with_ranges("zone", web_with_standby("takes: 10s", "{leaves_after: never}")).answer(),
      v1::ANSWER_FAILS);
}

// 100 ms times 4 is more than 150 ms; all upper ends and all lower ends hold.
TEST(Conditions, TwoRangesMayHurtAtOppositeEnds) {
  const v1::Scenario design = load(
      "scenario: test\ncomponents: {web: {needs: {api: {timeout: 150ms..5s}}}, api: {takes: "
      "100ms}}\n"
      "capabilities: {buy: {needs: web}}\nusers: {people: {rate: 5/s, uses: buy}}\n"
      "faults: {lag: {at: 5min, for: 10min, slow: api, by: 1.1x..4x}}\n");
  const Result<v1::SearchReport> report = search(design, {.max_failures = 1, .spare_runs = 0});
  ASSERT_TRUE(report);
  EXPECT_EQ(row_of(*report, "fault")->answer(), v1::ANSWER_UNKNOWN);
}

// Users wait 10 s.
TEST(Conditions, AHangNeedsATimeoutBelowThePatienceOfUsers) {
  const v1::EventVerdict row = row_with_ranges(
      "dependency",
      "web: {in: [a, b, c], needs: {reviews: {optional: true}}}, reviews: {type: external}");
  EXPECT_EQ(row.answer(), v1::ANSWER_UNKNOWN);
  EXPECT_EQ(condition_on(row, "web.needs.reviews.retries").at_most(), 0);
  EXPECT_EQ(condition_on(row, "web.needs.reviews.timeout").text(),
            "web waits at most 9 s for reviews");
}

TEST(Conditions, ObjectivesGiveTheLimitsOfBackupAndRestore) {
  const std::string shop = "web: {in: [a, b, c], needs: db}, db: {type: database, in: a}";
  const v1::EventVerdict row = row_with_ranges("data", shop, "rto: 4h, rpo: 1h");
  EXPECT_EQ(row.answer(), v1::ANSWER_UNKNOWN);
  EXPECT_EQ(condition_on(row, "db.backup").at_most(), 3600);
  EXPECT_THAT(condition_on(row, "db.restore").at_most(), testing::AnyOf(3.75 * 3600, 4 * 3600));
  EXPECT_THAT(row_with_ranges("data", shop).conditions(), testing::IsEmpty());
}

}  // namespace
}  // namespace chokepoint::sim
