#include "analysis/search/review/event_table.h"

#include <gmock/gmock.h>

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/gate/baseline.h"
#include "analysis/search/review/listing.h"
#include "analysis/search/search.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

v1::Scenario three_zones(const std::string& components, const std::string& rest = "",
                         const std::string& slo = "") {
  return load("scenario: test\nplaces: [eu/a, eu/b, eu/c]\ncomponents: {" + components +
              "}\ncapabilities: {buy: {needs: web" +
              (slo.empty() ? "" : ", slo: {target: 99%, " + slo + "}") +
              "}}\nusers: {people: {rate: 20/s, uses: buy}}\n" + rest);
}

v1::EventVerdict row(const v1::SearchReport& report, const char* event) {
  const v1::EventVerdict* found = row_of(report, event);
  return found == nullptr ? v1::EventVerdict() : *found;
}

MATCHER(Holds, "") {
  *result_listener << arg.ShortDebugString();
  return arg.answer() == v1::ANSWER_HOLDS;
}
MATCHER_P(Fails, reason, "") {
  *result_listener << arg.ShortDebugString();
  return arg.answer() == v1::ANSWER_FAILS && arg.reason().find(reason) != std::string::npos;
}
MATCHER_P(Asks, question, "") {
  *result_listener << arg.ShortDebugString();
  return arg.answer() == v1::ANSWER_UNKNOWN && arg.reason().find(question) != std::string::npos;
}

TEST(EventTable, GivesTheRecoveryTimeAndLostWritesOfWhatHolds) {
  const v1::SearchReport report = review_of(
      three_zones("web: {in: eu, needs: db}, db: {type: database, in: eu/a, standby: {in: "
                  "eu/b, takes: 100s, behind: 5s}}",
                  "", "rto: 5min, rpo: 1min"));
  const v1::EventVerdict machine = row(report, "machine");
  EXPECT_THAT(machine, Holds());
  EXPECT_NEAR(machine.recovery_s(), 100 + 27, 15) << "detection takes 22 to 32 s";
  EXPECT_EQ(machine.lost_writes_s(), 5);
  EXPECT_THAT(row(report, "zone"), Holds());
  EXPECT_TRUE(row(report, "region").is_inherent());
}

TEST(EventTable, ShowsOneCauseOnce) {
  const v1::SearchReport report =
      review_of(three_zones("web: {in: eu, needs: db}, db: {type: database, in: eu/a}"));
  EXPECT_THAT(row(report, "machine"), Fails("db"));
  EXPECT_THAT(row(report, "zone"), Fails("db"));
  EXPECT_TRUE(row(report, "zone").until_repaired());
  EXPECT_FALSE(row(report, "zone").has_recovery_s()) << "the experiment's length is no prediction";
  EXPECT_TRUE(row(report, "network").is_inherent());
  EXPECT_EQ(report.findings(0).id(), "place:eu/a");
  EXPECT_EQ(report.findings(1).id(), "component:db");
  EXPECT_EQ(report.findings(1).same_cause_as(), "place:eu/a");
  EXPECT_THAT(report.headline(), HasSubstr("1 weakness."));
}

TEST(EventTable, AsksForATimeoutOnlyIfItsDefaultDecides) {
  const auto dependency = [](const std::string& need) {
    return row(review_of(three_zones("web: {in: eu, needs: [tips: " + need +
                                     "]}, tips: {type: external}")),
               "dependency");
  };
  EXPECT_THAT(dependency("{optional: true}"), Asks("How long does web wait for tips?"));
  EXPECT_THAT(dependency("{optional: true, timeout: 1s}"), Holds());
  EXPECT_THAT(dependency("{optional: true, timeout: 30s}"), Fails("web waits 30 s for tips"));
  EXPECT_THAT(dependency("{optional: true, calls: 0.1%}"), Holds());
}

TEST(EventTable, AsksForAFailoverTimeOnlyIfItsDefaultDecides) {
  const auto machine = [](const std::string& standby, const std::string& slo) {
    return row(review_of(three_zones(
                   "web: {in: eu, needs: db}, db: {type: database, in: eu/a, standby: {in: eu/b" +
                       standby + "}}",
                   "", slo)),
               "machine");
  };
  EXPECT_THAT(machine("", ""), Asks("failover of db"));
  EXPECT_THAT(machine("", "rto: 2min"), Asks("failover of db"));
  EXPECT_THAT(machine("", "rto: 10min"), Holds());
  EXPECT_THAT(machine("", "rto: 5s"), Fails("db"));
  EXPECT_THAT(machine(", takes: 1min", ""), Fails("db"));
  EXPECT_THAT(machine(", takes: 1min", "rto: 2min"), Holds());
}

TEST(EventTable, ShowsAnAssumptionOnlyWhereItCanChangeTheAnswer) {
  const auto assuming = [](const std::string& fields) {
    return review_of(three_zones(
        "web: {in: eu}", "assumptions: {x: {text: t, question: 'Is it so?', " + fields + "}}"));
  };
  const v1::SearchReport placed = assuming("topic: placement, about: web");
  EXPECT_THAT(row(placed, "machine"), Holds());
  EXPECT_THAT(row(placed, "zone"), Asks("Is it so?"));
  EXPECT_THAT(row(assuming("topic: unread"), "machine"), Asks("Is it so?"));
  for (const char* harmless :
       {"topic: remark", "topic: backups", "topic: placement, if_wrong: better"})
    EXPECT_THAT(row(assuming(harmless), "zone"), Holds()) << harmless;
}

TEST(EventTable, AsksWhatTheDesignLeavesOut) {
  const v1::SearchReport unplaced =
      review_of(three_zones("web: {}", "", "p95: 300ms"), Asserted::conditions);
  EXPECT_THAT(row(unplaced, "nothing"), Asks("State 'takes'"));
  EXPECT_THAT(row(unplaced, "machine"), Holds());
  EXPECT_THAT(row(unplaced, "zone"), Asks("does web run?"));
  ASSERT_EQ(row(unplaced, "traffic").conditions_size(), 1);
  EXPECT_EQ(row(unplaced, "traffic").conditions(0).path(), "components.web.capacity");
  const v1::SearchReport unused =
      review_of(three_zones("web: {in: eu}, db: {in: eu/a}, jobs: {in: eu}"));
  EXPECT_THAT(row(unused, "machine"), Holds());
  EXPECT_THAT(row(unused, "zone"), Asks("need db?"));
  EXPECT_THAT(row(review_of(three_zones("web: {in: eu}"), {.max_runs = 1}), "zone"),
              Asks("--max-runs"));
}

TEST(EventTable, RanksFactsAboveGuesses) {
  const v1::SearchReport report = review_of(three_zones(
      "web: {in: eu/a, needs: [auth, files: {calls: 5%}]}, auth: {in: eu, replicas: 1}, files: "
      "{in: eu/b, replicas: 1}",
      "assumptions: {zone: {text: t, about: eu/a, topic: placement, if_wrong: better, question: "
      "'Where?'}, "
      "call: {text: u, about: web/auth, topic: calls, if_wrong: better, question: 'Called?'}}"));
  EXPECT_THAT(report.findings(0).weak_points(), ElementsAre("files"));
  std::set<std::string> questions;
  for (const v1::Finding& finding : report.findings()) questions.insert(finding.question());
  EXPECT_THAT(questions, ElementsAre("", "Called?", "Where?"));
  EXPECT_THAT(row(report, "machine"), Fails("files"));
}

TEST(EventTable, RanksACoordinationServiceThatOthersShare) {
  const v1::SearchReport report =
      review_of(three_zones("web: {in: eu, needs: [api, consul]}, api: {in: eu, needs: consul}, "
                            "consul: {in: eu, replicas: 3, quorum: majority}"));
  EXPECT_EQ(report.findings(0).id(), "shared:consul");
  EXPECT_THAT(row(report, "dependency"), Fails("api → consul"));
}

TEST(EventTable, ShowsCachesThatHangAlikeAsOneCause) {
  const v1::SearchReport report = review_of(three_zones(
      "web: {in: eu, needs: [one, two], timeout: 20s}, one: {type: cache, in: eu, replicas: 3}, "
      "two: {type: cache, in: eu, replicas: 3}"));
  EXPECT_THAT(report.headline(), HasSubstr("1 weakness."));
  EXPECT_EQ(report.findings(1).same_cause_as(), report.findings(0).id());
}

TEST(EventTable, TakesNoRegionForAZone) {
  const auto in_regions = [](const std::string& places) {
    return review_of(load("scenario: test\nplaces: [" + places +
                          "]\ncomponents: {web: {in: us-east-1}}\ncapabilities: {buy: web}"));
  };
  const v1::SearchReport two = in_regions("us-east-1, us-west-2");
  EXPECT_THAT(row(two, "region"), Fails("us-east-1"));
  EXPECT_THAT(row(two, "zone"), Asks("Which zones of us-east-1"));
  EXPECT_THAT(row(in_regions("us-east-1"), "zone"), Asks("Which zones of us-east-1"));
}

TEST(EventTable, RanksAProvidersRouterAndEndlessWaits) {
  EXPECT_EQ(
      review_of(three_zones("web: {type: external, one_of: [x, y]}, x: {in: eu}, y: {in: eu}"))
          .findings(0)
          .id(),
      "component:web");
  EXPECT_THAT(row(review_of(three_zones(
                      "web: {in: eu, threads: 40, timeout: 24h, needs: api}, api: {in: eu}")),
                  "dependency"),
              Fails("buy → web → api"));
}

TEST(EventTable, AsksAboutACacheInsteadOfBlamingItsDefaults) {
  const v1::SearchReport report =
      review_of(three_zones("web: {in: eu, needs: hot}, hot: {type: cache, in: eu, replicas: 3, "
                            "needs: db}, db: {in: eu}"));
  EXPECT_THAT(row(report, "dependency"), Asks("hot"));
  EXPECT_THAT(report.headline(), HasSubstr("no confirmed weakness"));
}

TEST(EventTable, AnIdleTeamDoesNotEndErrors) {
  const v1::SearchReport report = review_of(three_zones(
      "web: {in: [eu/a, eu/b], capacity: 14/s, shed_above: 100ms}",
      "teams: {admins: {watches: {destroyed: web}, runbook: {restore: {takes: 1h, rebuild: web}}}}",
      "rto: 4h"));
  EXPECT_THAT(row(report, "zone"), Fails("web"));
  EXPECT_TRUE(row(report, "zone").until_repaired());
}

TEST(EventTable, DoublesAllUsersAtOnce) {
  const v1::SearchReport report = review_of(load(
      "scenario: test\ncomponents: {web: {replicas: 6, capacity: 29/s}}\ncapabilities: {buy: web}\n"
      "users: {eu: {rate: 50/s, uses: buy}, us: {rate: 50/s, uses: buy}}"));
  EXPECT_EQ(row(report, "traffic").answer(), v1::ANSWER_FAILS);
  EXPECT_THAT(finding_with_id(report, row(report, "traffic").finding())->title(),
              testing::HasSubstr("all users"));
}

TEST(EventTable, TheGateFailsWhenARowStopsHolding) {
  const auto regressions = [](const std::string& old, const std::string& now) {
    v1::SearchReport report = review_of(three_zones(now));
    EXPECT_TRUE(compare_with_baseline(three_zones(now),
                                      {"old", review_of(three_zones(old)), three_zones(old)},
                                      {.max_failures = 1}, report));
    return report.baseline().regressions();
  };
  EXPECT_GT(regressions("web: {in: eu, needs: db}, db: {type: database, in: eu/a, standby: {in: "
                        "eu/a, takes: 5s}}",
                        "web: {in: eu, needs: db}, db: {type: database}"),
            0);
  EXPECT_GT(regressions("web: {in: eu}", "web: {in: eu, rate_limit: 6/s}"), 0)
      << "a tenth fails all day";
}

TEST(EventTable, TriesABadVersionWhoseNextReleaseIsHoursAway) {
  const v1::SearchReport report = review_of(three_zones(
      "web: {in: eu, needs: rules}, rules: {type: config, rollout: {over: 2s, every: 3h}}"));
  EXPECT_THAT(row(report, "release"), Fails("not tried on a few replicas first"));
}

TEST(EventTable, KeepsAPossibleHangInSightBehindManagedServices) {
  const v1::SearchReport report = review_of(three_zones(
      "web: {in: eu, needs: [files, table, tips: {optional: true}]}, tips: {type: external}, "
      "files: {type: external, in: eu}, table: {type: external, in: eu}"));
  EXPECT_THAT(report.headline(), HasSubstr("1 weakness."));
  EXPECT_THAT(report.unconfirmed(0).question(), HasSubstr("wait for tips"));
}

TEST(EventTable, TheGateReportsANewUnknownAndPasses) {
  const v1::Scenario before = three_zones("web: {in: eu}");
  const v1::Scenario after = three_zones("web: {in: eu, needs: api}, api: {}");
  v1::SearchReport report = review_of(after);
  ASSERT_TRUE(compare_with_baseline(after, {"old", review_of(before), before}, {.max_failures = 1},
                                    report));
  EXPECT_EQ(report.baseline().regressions(), 0);
  EXPECT_THAT(report.baseline().new_unknowns(), ElementsAre("zone"));
  EXPECT_THAT(report.baseline().headline(), HasSubstr("unknown what happens when a zone is lost"));

  v1::SearchReport same = review_of(after);
  ASSERT_TRUE(
      compare_with_baseline(after, {"old", review_of(after), after}, {.max_failures = 1}, same));
  EXPECT_THAT(same.baseline().new_unknowns(), IsEmpty());
}

}  // namespace
}  // namespace chokepoint::sim
