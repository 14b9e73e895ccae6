// Searches and the gate judge by the objectives that a design states.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <string>
#include <utility>

#include "analysis/gate/baseline.h"
#include "analysis/judge/harm.h"
#include "analysis/play/trials/trials.h"
#include "analysis/search/search.h"
#include "analysis/search/trial_harms.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::HasSubstr;

const SearchOptions kSingles = single_failures(Asserted::findings);

v1::Scenario store(const std::string& db, const std::string& slo, const std::string& rest = "") {
  return load(fmt::format(
      "scenario: store\nplaces: [a, b]\ncomponents: {{db: {{type: database, in: a, {}}}}}\n"
      "capabilities: {{buy: {{needs: db, slo: {{target: 99%, {}}}}}}}\n"
      "users: {{people: {{rate: 5/s, uses: buy}}}}\n{}",
      db, slo, rest));
}

std::string failing_over_in(const std::string& time) {
  return "health_check: 2s, standby: {in: b, takes: " + time + "}";
}

v1::Harm harm_of_losing_a(const v1::Scenario& design) {
  return try_failures(design, {{candidate(kinds::kPlace, "a")}})->front();
}

unsigned regressions(const v1::Scenario& design, const SearchBaseline& baseline) {
  v1::SearchReport report = *search(design, kSingles);
  EXPECT_TRUE(compare_with_baseline(design, baseline, kSingles, report));
  return report.baseline().regressions();
}

SearchBaseline baseline_of(const v1::Scenario& design) {
  return {.name = "old", .report = *search(design, kSingles), .design = design};
}

constexpr const char* kRestore =
    "teams: {on-call: {watches: {down: buy}, detection: 15min, "
    "runbook: {restore: {takes: 4h, rebuild: db, in: b}}}}";

TEST(Objectives, AStatedRtoReplacesTheDefaultInBothDirections) {
  EXPECT_FALSE(is_harmful(harm_of_losing_a(store(failing_over_in("40s"), ""))));
  EXPECT_THAT(harm_of_losing_a(store(failing_over_in("40s"), "rto: 30s")).text(),
              HasSubstr("(limit 30 s)"));
  EXPECT_TRUE(is_harmful(harm_of_losing_a(store(failing_over_in("5min"), ""))));
  EXPECT_FALSE(is_harmful(harm_of_losing_a(store(failing_over_in("5min"), "rto: 10min"))));
}

TEST(Objectives, AnRtoLongerThanTheExperimentExcusesNothingThatStaysDown) {
  const v1::Harm harm = harm_of_losing_a(store("", "rto: 8h"));
  EXPECT_EQ(harm.text(), "buy down as long as the failure lasts (limit 8 h)");
  EXPECT_TRUE(harm.capabilities(0).until_repaired());
}

TEST(Objectives, ErrorsThatGoOnBreakEveryRto) {
  const v1::Scenario design =
      store("", "rto: 8h", "faults: {flaky: {every: 1y, failing: db, share: 25%}}");
  EXPECT_THAT(try_failures(design, {{candidate(kinds::kFault, "flaky")}})->front().text(),
              testing::MatchesRegex("buy 2[4-6]% errors .limit 1%."));
}

TEST(Objectives, ALostPlaceStaysLostUntilTheRunbookEnds) {
  const v1::Harm harm = harm_of_losing_a(store("data: 1GB, backup: 24h", "rto: 1h", kRestore));
  ASSERT_EQ(harm.capabilities_size(), 1);
  EXPECT_FALSE(harm.capabilities(0).until_repaired());
  EXPECT_NEAR(harm.capabilities(0).outage_s(), (4 * 60 + 15 + 1) * 60, 120);
  EXPECT_EQ(harm.lost_writes_s(), 24 * 3600);
  EXPECT_FALSE(
      is_harmful(harm_of_losing_a(store("data: 1GB, backup: 24h", "rto: 5h, rpo: 24h", kRestore))));
}

TEST(Objectives, ASlowTakeoverIsAwaitedToo) {
  EXPECT_FALSE(is_harmful(harm_of_losing_a(store(failing_over_in("50min"), "rto: 1h"))));
  EXPECT_NEAR(
      harm_of_losing_a(store(failing_over_in("90min"), "rto: 1h")).capabilities(0).outage_s(),
      90 * 60, 60);
}

TEST(Objectives, OneThatIsMissedWithoutAFailureIsTheFirstFinding) {
  const v1::SearchReport report = *search(store("takes: 300ms", "p95: 200ms"), kSingles);
  EXPECT_EQ(report.findings(0).title(), "a limit is missed without any fault");
  EXPECT_THAT(report.findings(0).summary(),
              testing::MatchesRegex("nothing fails: buy p95 .* .limit 200 ms."));
  EXPECT_EQ(report.findings(0).cause(), "buy → db");
  EXPECT_NE(search(store("takes: 300ms", "p95: 2s"), kSingles)->findings(0).id(), "nothing");
}

TEST(Gate, FailsWhenAChangeCrossesAnObjective) {
  const SearchBaseline quick = baseline_of(store(failing_over_in("5s"), "rto: 30s"));
  EXPECT_GT(regressions(store(failing_over_in("40s"), "rto: 30s"), quick), 0U);
  const SearchBaseline lenient = baseline_of(store(failing_over_in("2min"), "rto: 20min"));
  EXPECT_EQ(regressions(store(failing_over_in("10min"), "rto: 20min"), lenient), 0U);
  const SearchBaseline fast = baseline_of(store("takes: 10ms", "p95: 200ms"));
  const v1::Scenario slow = store("takes: 300ms", "p95: 200ms");
  EXPECT_GT(regressions(slow, fast), 0U);
  EXPECT_EQ(regressions(slow, baseline_of(slow)), 0U);
}

TEST(Gate, PassesAChangeThatCuresHarmWithoutAFailure) {
  const auto with_replicas = [](int count, const char* limit, const char* slo) {
    return load(
        fmt::format("scenario: busy\ncomponents: {{web: {{replicas: {}, {}}}}}\n"
                    "capabilities: {{buy: {{needs: web, {}}}}}\nusers: {{people: {{rate: 29.5/s, "
                    "uses: buy}}}}\n",
                    count, limit, slo));
  };
  for (const auto& [limit, slo] : {std::pair("capacity: 10/s", "slo: {target: 50%, p95: 500ms}"),
                                   std::pair("rate_limit: 8/s", "")}) {
    EXPECT_EQ(regressions(with_replicas(4, limit, slo), baseline_of(with_replicas(3, limit, slo))),
              0U)
        << limit;
  }
}

TEST(Judge, AnRpoCoversOnlyWhatItsCapabilityNeeds) {
  const auto lost_writes = [](const char* slo_of_search) {
    return harm_of_losing_a(load(fmt::format(R"(
scenario: two-stores
places: [a, b]
components:
  db: {{type: database, in: b}}
  index: {{type: database, in: a, health_check: 2s, standby: {{in: b, takes: 5s, behind: 10min}}}}
capabilities:
  buy: {{needs: db, slo: {{target: 99%, rpo: 1h}}}}
  find: {{needs: index, {}}}
)",
                                             slo_of_search)))
        .lost_writes_s();
  };
  EXPECT_EQ(lost_writes(""), 600);
  EXPECT_EQ(lost_writes("slo: {target: 99%, rpo: 15min}"), 0);
}

TEST(Gate, PrefersAnyRecoveryToNone) {
  const std::string db = "data: 1GB, backup: 24h";
  const v1::Scenario with_runbook = store(db, "rto: 1h, rpo: 24h", kRestore);
  const v1::Scenario without = store(db, "rto: 1h, rpo: 24h");
  EXPECT_EQ(regressions(with_runbook, baseline_of(without)), 0U);
  EXPECT_GT(regressions(without, baseline_of(with_runbook)), 0U);
}

TEST(Gate, RefusesAResultThatWasJudgedByOtherRules) {
  const v1::Scenario design = store(failing_over_in("40s"), "rto: 30s");
  v1::SearchReport report = *search(design, kSingles);
  SearchBaseline stored{.name = "old.json", .report = report, .design = {}};
  stored.report.clear_judges_waiting();

  const Status compared = compare_with_baseline(design, stored, kSingles, report);

  ASSERT_FALSE(compared);
  EXPECT_THAT(compared.error().hint, testing::HasSubstr("store it again"));
}

TEST(Gate, FailsWhenAGatewayThatStartsNeedLosesAZone) {
  const auto with_gateway = [](const std::string& placement) {
    return load(
        "scenario: nat\nplaces: [a, b]\ncapabilities: {buy: web}\ncomponents:\n"
        "  web: {in: [a, b], replicas: 4..4, needs: [nat: {only_for: startup}]}\n"
        "  nat: {type: external, " +
        placement + "}\n");
  };
  const v1::Scenario two = with_gateway("in: [a, b], replicas: 2");
  const v1::Scenario one = with_gateway("in: a");
  EXPECT_GT(regressions(one, baseline_of(two)), 0U);
  EXPECT_EQ(regressions(two, baseline_of(one)), 0U);
}

}  // namespace
}  // namespace chokepoint::sim
