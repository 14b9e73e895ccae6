// What a review says about destroyed data, and about the four strategies against a lost region.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "analysis/design/failures/data_stores.h"
#include "analysis/design/failures/events.h"
#include "analysis/design/protections.h"
#include "analysis/gate/baseline.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/search/review/event_table.h"
#include "analysis/search/search.h"
#include "scenarios/loader/library.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const SearchOptions kSinglesOnly = single_failures(Asserted::findings);

// The restore takes 15 min + 4 h + 8 min for the copy + 2 min for the start.
constexpr const char* kRestoreTeam =
    "teams: {ops: {watches: {down: buy}, detection: 15min, runbook: {x: {takes: 4h, rebuild: "
    "db}}}}";
constexpr double kRestoreTime = 265 * 60;
constexpr double kCountingWindow = 15;  // capabilities are judged every ten seconds

v1::Scenario store_design(std::string_view db, std::string_view slo, std::string_view rest = "") {
  return load(fmt::format(R"(
scenario: data
places: [a, b]
components:
  db: {{type: database, in: a, standby: b, data: 1500GB, startup: 2min, {}}}
capabilities: {{buy: {{needs: db, slo: {{target: 99%, {}}}}}}}
{}
)",
                          db, slo, rest));
}

v1::EventVerdict row_for(const v1::SearchReport& report, std::string_view event = events::kData) {
  const v1::EventVerdict* row = row_of(report, event);
  return row == nullptr ? v1::EventVerdict() : *row;
}

v1::Finding finding_with(const v1::SearchReport& report, const std::string& id) {
  const auto found = std::ranges::find(report.findings(), id, &v1::Finding::id);
  return found == report.findings().end() ? v1::Finding() : *found;
}

std::vector<std::string> questions_about_data(const v1::SearchReport& report) {
  std::vector<std::string> questions;
  for (const v1::Finding& finding : report.unconfirmed()) {
    if (finding.event() == events::kData) questions.push_back(finding.question());
  }
  return questions;
}

TEST(DataLoss, FailsWithTheRealTimeOfTheRestoreAndProposesBackups) {
  const v1::SearchReport report =
      review_of(store_design("backup: 24h", "rto: 8h, rpo: 1h", kRestoreTeam));
  const v1::EventVerdict row = row_for(report);
  EXPECT_EQ(row.answer(), v1::ANSWER_FAILS);
  EXPECT_NEAR(row.recovery_s(), kRestoreTime, kCountingWindow);
  EXPECT_EQ(row.lost_writes_s(), 24 * 3600);
  const v1::Finding finding = finding_with(report, "data:db");
  ASSERT_EQ(finding.remedies_size(), 1);
  EXPECT_EQ(finding.remedies(0).changes(0).value(), "1h");
  EXPECT_THAT(questions_about_data(report), IsEmpty());
}

TEST(DataLoss, HoldsWhereBackupAndRestoreMeetTheObjectives) {
  const v1::EventVerdict row =
      row_for(review_of(store_design("backup: 1h", "rto: 8h, rpo: 1h", kRestoreTeam)));
  EXPECT_EQ(row.answer(), v1::ANSWER_HOLDS);
  EXPECT_NEAR(row.recovery_s(), kRestoreTime, kCountingWindow);
  EXPECT_EQ(row.lost_writes_s(), 3600);
}

TEST(DataLoss, FailsOnlyOnStatedFacts) {
  const std::vector<std::pair<v1::Scenario, std::string>> cases = {
      {store_design("backup: 24h", "rpo: 1h"), "down until"},
      {store_design("no_backup: true", "rpo: 1h"), "all data lost"},
      {store_design("no_backup: true", "rto: 8h", kRestoreTeam), "all data lost"},
      {store_design("backup: 1h", "", kRestoreTeam), "default limit 1 min"},
      {store_design("", "rto: 1h", kRestoreTeam), "down 4 h"}};
  for (const auto& [design, outcome] : cases) {
    const v1::EventVerdict row = row_for(review_of(design));
    EXPECT_EQ(row.answer(), v1::ANSWER_FAILS) << outcome;
    EXPECT_THAT(row.outcome(), HasSubstr(outcome));
  }
}

TEST(DataLoss, RunsSayThatAllDataIsGoneEvenIfTheServiceComesBack) {
  const v1::Scenario design =
      store_design("no_backup: true", "rto: 8h", "faults: {f: {at: 1min, for: 1s, destroyed: db}}");
  const v1::RunRecord record = *run_forked({{.scenario = design, .options = {}}}, 1).front();
  EXPECT_THAT(findings::assess(record).headline().text(), HasSubstr("All data of db is lost"));
  const v1::Judgement judgement = judgement_of(design, record, {});
  EXPECT_EQ(judgement.answer(), v1::ANSWER_FAILS);
  EXPECT_EQ(judgement.reason(), "all data lost.");
}

TEST(DataLoss, AsksForWhatIsNotStated) {
  const char* blind_team = "teams: {ops: {watches: {down: a}, runbook: {x: {rebuild: db}}}}";
  const char* repair_team = "teams: {ops: {watches: {down: buy}, runbook: {x: {repair: db}}}}";
  const std::vector<std::pair<v1::Scenario, std::string>> cases = {
      {store_design("", "rto: 8h, rpo: 1h"), "Does db have a backup"},
      {store_design("", "rto: 8h, rpo: 1h", kRestoreTeam), "Does db have a backup"},
      {store_design("backup: 1h", ""), "How long does a restore of db take?"},
      {store_design("backup: 1h", "rto: 8h, rpo: 1h", repair_team), "How long does a restore"},
      {store_design("backup: 1h", "rto: 8h, rpo: 1h", blind_team), "Who starts the restore"},
      {store_design("backup: 1h", "rto: 8h", kRestoreTeam), "State 'rpo'."},
      {store_design("no_backup: true", ""), "Can db be rebuilt from other data?"}};
  SearchOptions without_zones = kSinglesOnly;
  without_zones.without = {"a", "b"};
  for (const auto& [design, question] : cases) {
    const v1::SearchReport report = review_of(design, without_zones);
    EXPECT_EQ(row_for(report).answer(), v1::ANSWER_UNKNOWN) << question;
    EXPECT_THAT(row_for(report).reason(), HasSubstr(question));
    EXPECT_EQ(finding_with(report, "data:db").id(), "") << question;
  }
}

TEST(DataLoss, AsksOnceForAllStoresWithoutARun) {
  const v1::SearchReport report = review_of(load(R"(
scenario: data
components:
  web: {needs: [db, hot, proxy, log: {optional: true}]}
  db: {type: database}
  log: {type: external, service: aws/s3}
  hot: {type: cache}
  proxy: {writes: 0%}
  unused: {type: database}
capabilities: {buy: web}
)"));
  EXPECT_THAT(questions_about_data(report), ElementsAre(HasSubstr("Do db and log have a backup")));
  EXPECT_EQ(row_for(report).failures(), 2);
  EXPECT_EQ(row_for(report).simulated(), 0);
}

TEST(DataLoss, WaitsForACacheThatHidesIt) {
  const v1::EventVerdict row = row_for(review_of(load(R"(
scenario: data
components:
  edge: {type: cdn, hits: 100%, ttl: 1min, stale_if_error: 2h, needs: db}
  db: {type: database, backup: 1h}
capabilities: {read: {needs: edge, slo: {target: 99%, rto: 1h, rpo: 1h}}}
teams: {ops: {watches: {down: read}, detection: 15min, runbook: {x: {takes: 4h, rebuild: db}}}}
)")));
  EXPECT_EQ(row.answer(), v1::ANSWER_FAILS);
  // An outage that begins gradually is noticed up to a minute later.
  EXPECT_NEAR(row.recovery_s(), (.5 + 15 + 240 + 1) * 60, 60);
}

TEST(DataLoss, ReachesTheStoresOfOtherAlternatives) {
  const v1::Scenario design = load(R"(
scenario: data
components:
  dns: {one_of: [east, west]}
  east: {needs: [orders-1, files-1, accounts]}
  west: {needs: [orders-2, files-2, accounts]}
  orders-1: {type: database}
  orders-2: {type: database, backup: 1h}
  files-1: {type: database}
  files-2: {type: database}
  accounts: {type: database}
)");
  EXPECT_THAT(mirrors_of(design, "orders-1"), ElementsAre("orders-2"));
  EXPECT_THAT(mirrors_of(design, "accounts"), IsEmpty());
  EXPECT_FALSE(represents_its_data(design, "orders-1"));
  EXPECT_TRUE(represents_its_data(design, "orders-2"));
  EXPECT_NE(represents_its_data(design, "files-1"), represents_its_data(design, "files-2"));
}

unsigned regressions_against(const v1::Scenario& design, const SearchBaseline& baseline) {
  v1::SearchReport report = review_of(design);
  EXPECT_TRUE(compare_with_baseline(design, baseline, kSinglesOnly, report));
  return report.baseline().regressions();
}

TEST(DataLoss, FailsTheGateAgainstAStoredBaseline) {
  const v1::Scenario hourly = store_design("backup: 1h", "rto: 8h, rpo: 1h", kRestoreTeam);
  const v1::Scenario daily = store_design("backup: 24h", "rto: 8h, rpo: 1h", kRestoreTeam);
  SearchBaseline stored{.report = review_of(hourly)};
  for (const v1::Protection& one : protections_of(hourly)) *stored.report.add_protections() = one;
  EXPECT_EQ(regressions_against(daily, stored), 1);
  EXPECT_EQ(regressions_against(store_design("", "rto: 8h, rpo: 1h", kRestoreTeam), stored), 1);
}

struct RecoveryStrategy {
  const char* variant;
  double shortest_s;  // after the loss of a region
  double longest_s;
  double lost_writes_s;
};

void PrintTo(const RecoveryStrategy& strategy, std::ostream* out) { *out << strategy.variant; }

class RecoveryStrategies : public ::testing::TestWithParam<RecoveryStrategy> {};

TEST_P(RecoveryStrategies, DifferForALostRegionButNotForDestroyedData) {
  const RecoveryStrategy& strategy = GetParam();
  const v1::SearchReport report = review_of(
      load((*find_in_library("recovery"))->text, {.variant = strategy.variant}), Asserted::rows);

  const v1::EventVerdict region = row_for(report, events::kRegion);
  EXPECT_EQ(region.answer(), strategy.longest_s > 3600 ? v1::ANSWER_FAILS : v1::ANSWER_HOLDS);
  EXPECT_GE(region.recovery_s(), strategy.shortest_s - kCountingWindow);
  EXPECT_LE(region.recovery_s(), strategy.longest_s + kCountingWindow);
  EXPECT_EQ(region.lost_writes_s(), strategy.lost_writes_s);

  const v1::EventVerdict data = row_for(report);
  EXPECT_EQ(data.answer(), v1::ANSWER_FAILS);
  EXPECT_NEAR(data.recovery_s(), kRestoreTime, 2 * kCountingWindow);
  EXPECT_EQ(data.lost_writes_s(), 24 * 3600);
}

// Health checks detect a loss after 22 to 32 s, and take a new replica in within 10 s.
INSTANTIATE_TEST_SUITE_P(
    Library, RecoveryStrategies,
    ::testing::Values(RecoveryStrategy{"", kRestoreTime, kRestoreTime + 10, 24 * 3600},
                      // Detection 15 min, the deployment 25 min, and the start 1 min.
                      RecoveryStrategy{"pilot-light", 41 * 60, 41 * 60 + 10, 60},
                      // Detection and a takeover of 3 min. Then the check of web-west passes, and
                      // half of the users learn its address within half of the ttl.
                      RecoveryStrategy{"warm-standby", 22 + 180 + 30, 32 + 180 + 10 + 30, 5},
                      // Detection, and up to 20 s in which users keep the old address.
                      RecoveryStrategy{"active-active", 22, 32 + 20, 0}),
    [](const auto& test) { return "Strategy" + std::to_string(test.index + 1); });

}  // namespace
}  // namespace chokepoint::sim
