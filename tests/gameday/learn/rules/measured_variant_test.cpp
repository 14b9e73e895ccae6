#include <gmock/gmock.h>

#include "gameday/verdict/observation.h"
#include "scenarios/model/calls.h"
#include "tests/gameday/learn/rules/rehearsal.h"

namespace chokepoint::controller {
namespace {

using AClientWithAFallback = Rehearsal;

TEST_F(AClientWithAFallback, GetsItsCallsAndTimeoutAndKeepsItsSecondProvider) {
  describe(R"(scenario: wallet
components: {gateway: {needs: rpc}, rpc: {one_of: [first, second]}, first: {replicas: 1}, second: {}}
capabilities: {browse: gateway}
users: {people: {rate: 2/s, uses: browse}}
)");
  run("gateway", {{"browse", 1}});
  run("first", {{"browse", 1}});
  run("second", {{"browse", 0}});
  const MeasuredVariant learned = tested([](const TrialMoment& now) {
    if (now.trial.component() != "first") return Reply{true};
    if (is_delay(now.trial)) return Reply{true, 2 * std::min(2.0, now.trial.delay_s())};
    return Reply{true, now.trial.kind() == v1::Trial::KIND_SILENCE ? 4.0 : 0.0};
  });
  const v1::Scenario design = load_scenario_text(learned.text, "", {"measured"}).scenario;

  const v1::Need& need = need_of(design.components().at("gateway"), "rpc");
  EXPECT_TRUE(need.retries().next_replica());
  EXPECT_EQ(need.calls(), 2);
  EXPECT_NEAR(need.timeout(), 2, .2) << learned.learning.DebugString();
  EXPECT_TRUE(design.components().at("rpc").health_check().disabled());
  EXPECT_THAT(learned.notes, ::testing::Each(::testing::Not(::testing::HasSubstr("remove it"))));
}

// The second call makes the simulated healthy system too slow, and no processing time mends that.
TEST_F(AClientWithAFallback, GetsItsCallsWhateverItsHealthyResponseTime) {
  describe(R"(scenario: wallet
components:
  gateway: {takes: 1ms, needs: {rpc: {timeout: 30s}}}
  rpc: {one_of: [first, second], takes: 50ms}
  first: {replicas: 1, takes: 1ms}
  second: {}
capabilities: {browse: gateway}
users: {people: {rate: 2/s, uses: browse}}
)");
  for (const char* name : {"gateway", "first"}) run(name, {{"browse", 1}});

  const MeasuredVariant learned = tested([](const TrialMoment& now) {
    return is_delay(now.trial) ? delayed(now.trial, 30, 2) : Reply{false};
  });

  const v1::Scenario design = load_scenario_text(learned.text, "", {"measured"}).scenario;
  EXPECT_EQ(calls_per_request(need_of(design.components().at("gateway"), "rpc"), "browse"), 2)
      << learned.learning.DebugString();
}

using ASubscriber = Rehearsal;

TEST_F(ASubscriber, GetsATtlAndKeepsItsNeed) {
  describe(R"(scenario: prices
components: {gateway: {needs: broker}, broker: {replicas: 1}}
capabilities: {ticker: gateway}
users: {people: {rate: 2/s, uses: ticker}}
)");
  run("gateway", {{"ticker", 1}});
  run("broker", {{"ticker", 0}});

  const MeasuredVariant learned = tested(
      [](const TrialMoment& now) { return Reply{is_short_delay(now.trial) || now.at_s < 5}; });

  EXPECT_EQ(learned.learning.explained(), learned.learning.observations_size())
      << learned.learning.DebugString();
  const v1::RunRecord day = simulated_day(
      learned.text, {"faults.lost={at: 5s, for: 20s, cut_off: broker}", "horizon=25s"}, {},
      "measured");
  EXPECT_NEAR(measure_of(day, "ticker", "outage").value_or(0), 15, 2);
}

using ARetryingClient = Rehearsal;

TEST_F(ARetryingClient, GetsTheBackoffThatDelaysItsErrors) {
  describe(R"(scenario: files
components: {web: {threads: 50, needs: {disk: {timeout: 1s, retries: 1}}}, disk: {replicas: 1}}
capabilities: {download: web}
users: {people: {rate: 2/s, uses: download}}
)");
  for (const char* name : {"web", "disk"}) run(name, {{"download", 1}});

  const MeasuredVariant learned = tested([](const TrialMoment& now) {
    if (is_delay(now.trial) && now.trial.delay_s() < 1) return delayed(now.trial, 1);
    return Reply{false,
                 is_delay(now.trial) || now.trial.kind() == v1::Trial::KIND_SILENCE ? 3.0 : 1.0};
  });

  const v1::Component web =
      load_scenario_text(learned.text, "", {"measured"}).scenario.components().at("web");
  EXPECT_NEAR(need_of(web, "disk").retries().backoff(), 1, .25) << learned.text;
  EXPECT_EQ(need_of(web, "disk").timeout(), 1);
}

using AClusterBehindAProxy = Rehearsal;

// The rough scenario explains the hang and the lost majority, but for the wrong reasons.
TEST_F(AClusterBehindAProxy, GetsItsQuorumAndItsRetries) {
  describe(R"(scenario: site
components: {proxy: {replicas: 1, needs: app}, app: {replicas: 3}}
capabilities: {browse: {needs: proxy, slo: {target: 99%, rto: 5s}}}
users: {people: {rate: 10/s, uses: browse}}
)");
  run("proxy", {{"browse", 1}});
  run("app", {{"browse", 1}}, {v1::REACH_REACHED, v1::REACH_REACHED, v1::REACH_REACHED});
  staging_.plan.mutable_baseline()->mutable_components(1)->mutable_calls(0)->set_connections(1);

  const MeasuredVariant learned = tested([turn = 0](const TrialMoment& now) mutable {
    const bool meets_copy = ++turn % 3 == 0;
    if (is_delay(now.trial)) return delayed(now.trial, 1);
    if (now.trial.kind() == v1::Trial::KIND_SILENCE) return Reply{true, meets_copy ? 1.0 : 0.0};
    if (now.trial.kind() == v1::Trial::KIND_ERRORS) return Reply{!meets_copy};
    return Reply{is_crash(now.trial) || (!is_refusal(now.trial) && now.at_s < 2)};
  });

  const v1::Scenario design = load_scenario_text(learned.text, "", {"measured"}).scenario;
  EXPECT_TRUE(design.components().at("app").has_quorum()) << learned.learning.DebugString();
  EXPECT_GE(need_of(design.components().at("proxy"), "app").retries().attempts(), 1U)
      << learned.learning.DebugString();
}

using ABalancer = Rehearsal;

TEST_F(ABalancer, ThatLeavesASilentCopyCanStillPassACrashOn) {
  describe(R"(scenario: site
components: {proxy: {needs: app}, app: {replicas: 2}}
capabilities: {browse: proxy}
users: {people: {rate: 2/s, uses: browse}}
)");
  run("proxy", {{"browse", 1}});
  run("app", {{"browse", 1}}, {v1::REACH_REACHED, v1::REACH_REACHED});

  const MeasuredVariant learned = tested([turn = 0](const TrialMoment& now) mutable {
    const bool meets_copy = ++turn % 2 == 0;
    if (is_delay(now.trial)) return delayed(now.trial, 5);
    if (now.trial.kind() == v1::Trial::KIND_SILENCE)
      return Reply{true, meets_copy && now.at_s < 1.5 ? 1.0 : 0.0};
    return Reply{!is_refusal(now.trial) && !meets_copy};
  });

  const v1::Scenario design = load_scenario_text(learned.text, "", {"measured"}).scenario;
  const v1::Need& need = need_of(design.components().at("proxy"), "app");
  EXPECT_EQ(need.retries().attempts(), 0U) << learned.text << learned.learning.DebugString();
  EXPECT_GE(need.leaves_after(), 15) << learned.text << learned.learning.DebugString();
}

using ADeadline = Rehearsal;

TEST_F(ADeadline, IsLearntFromCallsThatAreEachShorter) {
  describe(R"(scenario: shop
components: {web: {needs: db, timeout: 30s}, db: {replicas: 1}}
capabilities: {buy: web}
users: {people: {rate: 2/s, uses: buy}}
)");
  run("web", {{"buy", 1}});
  run("db", {{"buy", 4}});

  const MeasuredVariant learned = tested([](const TrialMoment& now) {
    if (now.trial.component() == "web")
      return is_delay(now.trial) ? delayed(now.trial, 60) : Reply{false};
    if (is_refusal(now.trial)) return Reply{false};
    const double waits = is_delay(now.trial) ? 4 * now.trial.delay_s() : 60;
    return waits < 2 ? Reply{true, waits} : Reply{false, 2};
  });

  const v1::Scenario design = load_scenario_text(learned.text, "", {"measured"}).scenario;
  EXPECT_NEAR(design.components().at("web").deadline(), 2, .2)
      << learned.text << learned.learning.DebugString();
}

using AStatedTimeout = Rehearsal;

TEST_F(AStatedTimeout, GivesWayOnlyToATrialThatRefutesIt) {
  describe(R"(scenario: shop
components:
  web: {needs: {db: {timeout: 30s, retries: 0}, mail: {timeout: 2.2s, retries: 0}}}
  db: {replicas: 1}
  mail: {replicas: 1}
capabilities: {buy: web}
users: {people: {rate: 2/s, uses: buy}}
)");
  for (const char* name : {"web", "db", "mail"}) run(name, {{"buy", 1}});

  const MeasuredVariant learned = tested([](const TrialMoment& now) {
    if (is_delay(now.trial)) return delayed(now.trial, 2.1);
    return Reply{false, now.trial.kind() == v1::Trial::KIND_SILENCE ? 2.1 : 0.0};
  });

  const v1::Component web =
      load_scenario_text(learned.text, "", {"measured"}).scenario.components().at("web");
  EXPECT_NEAR(need_of(web, "db").timeout(), 2, .2);
  EXPECT_EQ(need_of(web, "mail").timeout(), 2.2);
  const auto& changes = learned.learning.changes();
  const auto replaced = std::ranges::find_if(changes, &v1::LearnedChange::replaces_stated);
  ASSERT_NE(replaced, changes.end());
  EXPECT_THAT(replaced->text(), ::testing::HasSubstr("it gave up after 2.1 s"));
}

}  // namespace
}  // namespace chokepoint::controller
