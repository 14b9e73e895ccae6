// Each row of the table of failures is tried on a design that has its targets.
#include "analysis/design/failures/kinds.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/omissions.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/search.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr const char* kDesignWithEveryTarget = R"(
scenario: kinds
places: {a: {racks: 1}, b: {racks: 1}}
components:
  web:
    in: [a, b]
    replicas: 4
    threads: 4
    software: runtime
    scheduling: {apart: true}
    rollout: {over: 1min}
    breaker: {}
    needs: [cache, jobs, council, pay, recs: {optional: true}, registry: {only_for: startup}]
  cache: {type: cache, in: [a, b], needs: db}
  db: {type: database, in: a, standby: b, capacity: 40/s, crashes_above: 1000}
  jobs: {type: queue, in: [a, b], replicas: 4}
  council: {quorum: 2, members: [ann, bob, cy]}
  registry: {type: external}
  recs: {type: external}
  pay: {one_of: [bank, other-bank]}
  bank: {type: external}
  other-bank: {type: external}
  vault: {funds: {amount: 1MUSD}}
capabilities: {buy: web}
users: {people: {rate: 100/s, uses: buy}}
faults: {storm: {every: 1y, for: 1min, failing: web, share: 10%}}
)";

TEST(FailureKinds, EachIsTriedWithItsTitleItsEventAndAFault) {
  // By kind: the title and the event of one of its failures.
  const std::map<std::string, std::pair<std::string, std::string>> cases = {
      {"place", {"a is lost", "zone"}},
      {"component", {"web is down", "dependency"}},
      {"standby", {"db/standby is down", "machine"}},
      {"control plane", {"jobs/control-plane is down", "dependency"}},
      {"member", {"council/ann is down", "dependency"}},
      {"software", {"runtime crashes everywhere", "dependency"}},
      {"fault", {"the fault storm happens", "fault"}},
      {"replica", {"one replica of web is lost", "machine"}},
      {"rack", {"one rack of web is lost", "machine"}},
      {"hang", {"a hangs", "network"}},
      {"errors", {"db returns errors", "dependency"}},
      {"cut off", {"db is cut off", "dependency"}},
      {"bad version", {"web gets a bad version", "release"}},
      {"empty", {"cache loses its content", "dependency"}},
      {"restart", {"web restarts", "dependency"}},
      {"exploit", {"vault is exploited", "exploit"}},
      {"slow", {"recs is slow within its timeouts", "dependency"}},
      {"brief slowdown", {"db is ten times slower for 30 s", "dependency"}},
      {"node", {"a node of web is lost", "machine"}},
      {"drain", {"a node of web is drained", "drain"}},
      {"release", {"web gets a new version", "release"}},
      {"failing zone", {"a returns errors but passes its checks", "gray"}},
      {"slow zone", {"a is slow but passes its checks", "gray"}},
      {"failing replica", {"one replica of web returns errors but passes its checks", "gray"}},
      {"slow replica", {"the primary of db is slow but passes its checks", "gray"}},
      {"failing alternative", {"bank returns errors but passes its checks", "gray"}},
      {"slow alternative", {"bank is slow but passes its checks", "gray"}},
      {"lying", {"council/ann is compromised", "theft"}},
      {"surge", {"the peak load of people doubles", "traffic"}},
      {"destroyed", {"db loses its data", "data"}}};
  const v1::Scenario design = load(kDesignWithEveryTarget);
  const Result<v1::SearchReport> report = search(design, {.max_failures = 1, .max_runs = 1});
  ASSERT_TRUE(report) << report.error().message;
  for (const FailureKind& kind : failure_kinds()) {
    if (kind.id == kinds::kNothing || kind.id == kinds::kAbsentTeam) continue;  // no fault
    const auto expected = cases.find(std::string(kind.id));
    ASSERT_NE(expected, cases.end()) << "add a case for " << kind.id;
    const auto failure = std::ranges::find_if(report->candidates(), [&](const v1::Candidate& one) {
      return one.kind() == kind.id && title_of(design, {{one}}) == expected->second.first;
    });
    ASSERT_NE(failure, report->candidates().end()) << kind.id;
    EXPECT_EQ(event_of(design, {*failure}), expected->second.second) << kind.id;
    EXPECT_FALSE(faults_of(design, {*failure}).empty()) << kind.id;
  }
}

TEST(FailureKinds, AStandbyAddsNoBadReleaseButTheReviewSaysThatItTriedNone) {
  const v1::Scenario design = load(R"(
scenario: releases
places: {a: {}, b: {}}
components:
  web: {in: a, standby: b, needs: pay}
  pay: {type: external, in: a, standby: b}
capabilities: {buy: web}
)");
  const auto report = search(design, {.max_failures = 1, .max_runs = 1});
  ASSERT_TRUE(report);
  for (const v1::Candidate& one : report->candidates()) EXPECT_NE(one.kind(), kinds::kBadVersion);
  EXPECT_THAT(report->caveats(),
              testing::Contains(testing::HasSubstr(
                  "a bad release of a service with a standby and no paced 'rollout'")));

  v1::Scenario rolled_out = design;
  (*rolled_out.mutable_components())["web"].mutable_rollout()->set_every(86400);
  EXPECT_THAT(omitted_faults(rolled_out),
              testing::Not(testing::Contains(testing::HasSubstr("a bad release"))));
}

}  // namespace
}  // namespace chokepoint::sim
