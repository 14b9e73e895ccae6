// Defaults that would be kinder than the real thing.
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "analysis/design/remedies/move.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/play/experiment/further_seeds.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

v1::Judgement verdict_of_parts(const std::string& text) {
  const Result<Played> played = play({load("scenario: s\n" + text)}, own_faults(), {});
  EXPECT_TRUE(played) << played.error().message;
  return played ? played->worst().record.judgement() : v1::Judgement();
}

// Eight of twelve replicas serve 80/s, and 85/s come. A fourth zone would leave nine.
TEST(RealParts, APlaceThatContainsOthersHasNoMachines) {
  const auto answer_with = [](const std::string& places) {
    return verdict_of_parts("places: " + places + R"(
components: {web: {in: west, replicas: 12, capacity: 10/s}}
capabilities: {buy: {needs: web, slo: {target: 99.9%, rto: 5min}}}
users: {people: {rate: 85/s, uses: buy}}
faults: {lost: {at: 5min, for: 20min, down: west/a}})")
        .answer();
  };
  const std::string zones = "west/a: {}, west/b: {}, west/c: {}}";
  EXPECT_EQ(answer_with("{west: {latency: 30ms}, " + zones), v1::ANSWER_FAILS);
  EXPECT_EQ(answer_with("[west, west/a, west/b, west/c]"), v1::ANSWER_FAILS);
  EXPECT_NE(answer_with("{west: {racks: 10}, " + zones), v1::ANSWER_FAILS);
}

TEST(RealParts, AMatchingEngineRunsOnceUnlessItSaysOtherwise) {
  const auto runs_once = [](const std::string& fields) {
    const v1::Scenario design =
        load("scenario: s\ncomponents: {book: {type: matching-engine" + fields + "}}");
    return move_rules::must_run_once("book", design.components().at("book"));
  };
  EXPECT_TRUE(runs_once(""));
  EXPECT_TRUE(runs_once(", replicas: 2"));
  EXPECT_FALSE(runs_once(", replicas: 3, quorum: majority"));
  EXPECT_FALSE(runs_once(", singleton: false"));
}

// Each seed is back within 25 s of the fault's end. The database is nearly full, so most seeds have
// a short blip minutes later.
TEST(RealParts, ALateBlipIsNoCollapse) {
  const v1::Judgement verdict = verdict_of_parts(R"(
horizon: 10min
components:
  web: {needs: cache}
  cache: {type: cache, startup: 10s, hits: 90%, ttl: 60s, warm_up: 5s, coalesce: true, needs: db}
  db: {replicas: 1, takes: 50ms, capacity: 19/s, shed_above: 200ms}
capabilities: {order: {needs: web, slo: {target: 90%, rto: 4min}}}
users: {people: {rate: 60/s, uses: order}}
faults: {lost: {at: 1min, for: 2min, down: cache}})");
  EXPECT_FALSE(verdict.harm().risk().is_collapse()) << verdict.reason();
}

// A real nginx in front of four such workers gives a p95 of 2.0 s, and of 1.1 s with least_conn.
TEST(RealParts, ReplicasBehindRoundRobinHaveTheirOwnQueues) {
  const auto answer_with = [](const std::string& balance) {
    return verdict_of_parts(R"(
places: [a, b, c]
components: {web: {in: [a, b, c], replicas: 6, threads: 1, takes: {mean: 200ms}, balance: )" +
                            balance + R"(}}
capabilities: {buy: {needs: web, slo: {target: 99%, p95: 1500ms, rto: 5min}}}
users: {people: {rate: 16/s, patience: 30s, uses: buy}}
faults: {lost: {at: 5min, for: 1h, down: a}})")
        .answer();
  };
  EXPECT_EQ(answer_with("round_robin"), v1::ANSWER_FAILS);
  EXPECT_EQ(answer_with("least_conn"), v1::ANSWER_HOLDS);
}

// Requests wait for the optional tips until its own timeout of 3 s, and a check allows 2 s.
TEST(RealParts, ADeepCheckWaitsForATimeoutFurtherDown) {
  const auto answer_with = [](const std::string& fault, const std::string& timeout) {
    return verdict_of_parts(R"(
components:
  web:
    replicas: 3
    timeout: 10s
    health_check: {every: 5s, misses: 2, timeout: 2s, deep: true}
    needs: {tips: {optional: true}}
  tips: {timeout: 10s, needs: ranks}
  ranks: {needs: {db: {timeout: )" +
                            timeout + R"(}}}
  db: {replicas: 1}
capabilities: {buy: {needs: web, slo: {target: 99.9%, rto: 2min}}}
users: {people: {rate: 20/s, uses: buy}}
faults: {late: {at: 1min, for: 20min, )" +
                            fault + "}}")
        .answer();
  };
  for (const char* fault :
       {"slow: db, by: 2500ms", "slow: db, by: 8s", "cut_off: db, frozen: true"}) {
    EXPECT_EQ(answer_with(fault, "3s"), v1::ANSWER_FAILS) << fault;
    EXPECT_EQ(answer_with(fault, "1s"), v1::ANSWER_HOLDS) << fault;
  }
  EXPECT_EQ(answer_with("down: db", "3s"), v1::ANSWER_HOLDS);  // a refusal comes at once
}

std::vector<std::string> causes_of_outage(const std::string& faults) {
  const v1::RunRecord record = simulate_all(R"(scenario: s
components:
  api: {replicas: 6, threads: 20, backlog: 20, capacity: 100/s, timeout: 30s, needs: [accounts, flags]}
  accounts: {timeout: 30s, needs: ledger}
  ledger: {timeout: 30s, needs: db}
  db: {replicas: 1, takes: 20ms}
  flags: {takes: 1ms, needs: settings}
  settings: {takes: 100us}
capabilities: {buy: api}
users: {people: {rate: 100/s, uses: buy, retries: {attempts: 2, backoff: 1s}}}
faults: )" + faults,
                                            1)
                                   .front();
  std::vector<std::string> causes;
  for (const v1::Outage& outage : record.outages()) {
    for (const auto& link : outage.links()) causes.push_back(link.subject());
    for (const v1::Loop& loop : outage.loops()) causes.push_back(loop.kind());
  }
  return causes;
}

TEST(RealParts, AnOverloadIsBlamedOnWhatItsRequestsWaitFor) {
  using testing::AllOf;
  using testing::Contains;
  using testing::Not;
  for (const char* fault : {"slow: db, by: 4s", "cut_off: db, frozen: true"}) {
    EXPECT_THAT(causes_of_outage(std::string("{late: {at: 1min, for: 5min, ") + fault + "}}"),
                AllOf(Contains("db"), Not(Contains("retries"))))
        << fault;
  }
  EXPECT_THAT(causes_of_outage("{sale: {at: 1min, for: 5min, busy: people, by: 20x},"
                               " late: {at: 0s, slow: settings, by: 2x}}"),
              AllOf(Contains("api"), Not(Contains("settings"))));
}

TEST(RealParts, ASilentCacheCostsTheTimeoutOfItsCaller) {
  const auto verdict_with = [](const std::string& need) {
    return verdict_of_parts(R"(
components:
  web: {needs: {cache: {)" + need +
                            R"(}}}
  cache: {type: cache, needs: {db: {timeout: 1s}}}
  db: {}
capabilities: {browse: {needs: web, slo: {target: 99.9%, p95: 500ms, rto: 5min}}}
users: {people: {rate: 20/s, uses: browse}}
faults: {stop: {at: 1min, for: 30min, cut_off: cache, frozen: true}})");
  };
  EXPECT_EQ(verdict_with("timeout: 200ms").answer(), v1::ANSWER_HOLDS);
  EXPECT_EQ(verdict_with("timeout: 200ms, retries: 2").answer(), v1::ANSWER_FAILS);
  for (const char* guard : {"retries: {attempts: 1, budget: 10%}", "retries: 1, breaker: {}"})
    EXPECT_EQ(verdict_with(std::string("timeout: 200ms, ") + guard).answer(), v1::ANSWER_HOLDS)
        << guard;
  EXPECT_EQ(verdict_with("timeout: 30s").answer(), v1::ANSWER_FAILS);
  EXPECT_NE(verdict_with("").answer(), v1::ANSWER_HOLDS);
}

TEST(RealParts, ACacheHidesNoPartitionFromItsDatabase) {
  const auto answer_with = [](const std::string& place, const std::string& fault) {
    return verdict_of_parts(R"(
places: [a, b]
components:
  web: {in: a, needs: {cache: {timeout: 200ms}}}
  cache: {type: cache, in: b, needs: {db: {timeout: 1s}}}
  db: {in: )" + place + R"(}
capabilities: {browse: {needs: web, slo: {target: 99.9%, rto: 2min}}}
users: {people: {rate: 20/s, uses: browse}}
faults: {apart: {at: 1min, for: 10min, )" +
                            fault + "}}")
        .answer();
  };
  EXPECT_EQ(answer_with("b", "cut_off: b, towards: a"), v1::ANSWER_FAILS);
  EXPECT_EQ(answer_with("b", "slow: b, by: 1s"), v1::ANSWER_FAILS);
  EXPECT_EQ(answer_with("a", "cut_off: b"), v1::ANSWER_HOLDS);
  EXPECT_EQ(answer_with("a", "down: b"), v1::ANSWER_HOLDS);
}

// With 1,000 waiting calls, each takes 2.5 s. Its caller has then sent it again.
TEST(RealParts, TheBacklogOfADatabaseIsUnknownUntilStated) {
  const auto verdict_with = [](const std::string& fields) {
    return verdict_of_parts(R"(
components:
  api: {needs: {db: {timeout: 2s, retries: 3}}}
  db: {type: database, capacity: 400/s)" +
                            fields + R"(}
capabilities: {buy: {needs: api, slo: {target: 99.9%, rto: 5min}}}
users: {people: {rate: 200/s, uses: buy}}
faults: {vacuum: {at: 1min, for: 1min, slow: db, by: 5x}})");
  };
  EXPECT_EQ(verdict_with("").doubt().path(), "components.db.backlog");
  EXPECT_EQ(verdict_with(", backlog: 0").answer(), v1::ANSWER_HOLDS);
  EXPECT_EQ(verdict_with(", backlog: 1000").answer(), v1::ANSWER_FAILS);
}

// The canary gets a hundredth of the requests, and must fail five before the last 15 s.
TEST(RealParts, ACanaryCatchesOnlyWhatItHasSeen) {
  const auto is_caught = [](const std::string& rate, const std::string& watch) {
    return simulate_all(R"(scenario: s
components:
  web: {needs: rules}
  rules: {type: config, rollout: {over: 1min, canary: {share: 1%, watch: )" +
                            watch + R"(}}}
capabilities: {buy: web}
users: {people: {rate: )" + rate +
                            R"(, uses: buy}}
faults: {release: {at: 1min, for: 30min, bad_version: rules}})",
                        1)
        .front()
        .outages()
        .empty();
  };
  EXPECT_TRUE(is_caught("100/s", "30s"));
  EXPECT_FALSE(is_caught("10000/s", "1s"));
  EXPECT_FALSE(is_caught("1/s", "5min"));
  EXPECT_TRUE(is_caught("1/s", "15min"));
}

TEST(RealParts, ACanarySeesTheRequestsOfTheChoiceThatItIsPartOf) {
  const auto records = simulate_all(R"(scenario: s
components:
  web: {needs: settings}
  settings: {called: false, one_of: {rules: 50%, spare: 50%}, health_check: {disabled: true}}
  rules: {type: config, rollout: {over: 1min, canary: {share: 1%, watch: 5min}}}
  spare: {type: config}
capabilities: {buy: web}
users: {people: {rate: 100/s, uses: buy}}
faults: {release: {at: 1min, for: 30min, bad_version: rules}})",
                                    1);
  EXPECT_LT(measure(records.front(), "capability", "buy", "lost_time").value_or(kAssumedRepair), 5);
}

// Some seed collapses for good, which counts as a day. The first seed does not.
TEST(RealParts, ACollapseOfALaterSeedCountsInFull) {
  const v1::Scenario design = load(R"(scenario: late
components: {api: {replicas: 2, threads: 4, takes: {mean: 20ms}}}
capabilities: {buy: {needs: api, slo: {target: 99.9%, rto: 2min}}}
users: {shoppers: {rate: 160/s, uses: buy, patience: 300ms, retries: 3}}
faults: {lost: {at: 5min, for: 2h, down: api/0}})");
  const Result<Played> played = play({design}, own_faults(), {.measures_harm = true});
  ASSERT_TRUE(played);
  ASSERT_TRUE(played->worst().record.outages().empty() ||
              !played->worst().record.outages().rbegin()->is_lasting());
  ASSERT_TRUE(played->worst().record.judgement().harm().risk().is_collapse());
  EXPECT_GE(played->harms.front().ranges(0).value(), kAssumedRepair / (1 + kMostFurtherSeeds));
}

// At 88 % of its capacity, two of twelve exact runs collapse.
TEST(RealParts, NearCapacityChanceCanStartACollapse) {
  const v1::Judgement verdict = verdict_of_parts(R"(
horizon: 5h
components: {api: {replicas: 1, capacity: 100/s, takes: 10ms}}
capabilities: {buy: {needs: api, slo: {target: 99.9%, rto: 2min}}}
users: {shoppers: {rate: 45/s, uses: buy, patience: 500ms, retries: 3}}
faults: {sale: {at: 2min, for: 4h, busy: shoppers, by: 1.95x}})");
  EXPECT_EQ(verdict.answer(), v1::ANSWER_FAILS);
  EXPECT_TRUE(verdict.harm().risk().is_collapse()) << verdict.reason();
}

TEST(RealParts, ATeamTakesAnUnknownTimeUntilItIsStated) {
  const auto verdict_with = [](const std::string& team, const std::string& step) {
    return verdict_of_parts(R"(
places: [a, b]
components: {db: {in: a, replicas: 1, standby: {in: b, sync: true, automatic: false, takes: 30s}}}
capabilities: {buy: {needs: db, slo: {target: 99.9%, rto: 10min}}}
users: {people: {rate: 5/s, uses: buy}}
faults: {lost: {at: 1min, for: 2h, down: a}}
teams: {ops: {watches: {down: buy}, )" +
                            team + "runbook: {switch: {" + step + "promote: db}}}}");
  };
  EXPECT_EQ(verdict_with("", "takes: 1min, ").doubt().path(), "teams.ops.detection");
  EXPECT_EQ(verdict_with("detection: 2min, ", "").doubt().path(), "teams.ops.runbook.switch.takes");
  EXPECT_EQ(verdict_with("detection: 2min, ", "takes: 1min, ").answer(), v1::ANSWER_HOLDS);
}

// After the failover, each request crosses between the regions five times.
TEST(RealParts, RegionsAreAnUnknownDistanceApartUntilItIsStated) {
  const auto verdict_with = [](const std::string& region) {
    return verdict_of_parts("places: {" + region +
                            R"(us-east-1/a: {}, us-east-1/b: {}, us-west-2/a: {}}
components:
  web: {in: us-east-1/b, needs: {db: {calls: 5x, timeout: 1s}}}
  db: {in: us-east-1/a, replicas: 1, standby: {in: us-west-2/a, behind: 0s, takes: 30s}}
capabilities: {buy: {needs: web, slo: {target: 99.9%, p95: 200ms, rto: 10min}}}
users: {people: {rate: 5/s, uses: buy}}
faults: {lost: {at: 1min, for: 2h, down: us-east-1/a}})");
  };
  EXPECT_THAT(verdict_with("").doubt().path(), testing::EndsWith(".latency"));
  EXPECT_EQ(verdict_with("us-west-2: {latency: 0s}, ").answer(), v1::ANSWER_HOLDS);
  EXPECT_EQ(verdict_with("us-west-2: {latency: 35ms}, ").answer(), v1::ANSWER_FAILS);
}

}  // namespace
}  // namespace chokepoint::sim
