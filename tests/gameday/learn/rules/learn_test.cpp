// What a measurement writes about systems whose values are known.
#include "gameday/learn/rules/learn.h"

#include <fmt/format.h>

#include "scenarios/model/calls.h"
#include "tests/gameday/learn/rules/rehearsal.h"

namespace chokepoint::controller {
namespace {

using ::testing::UnorderedElementsAre;

// The range at the path has the truth in it, and is narrower than `ratio`.
void expect_around(const MeasuredModel& model, const std::string& path, double truth,
                   double ratio) {
  SCOPED_TRACE(path + "\n" + model.text());
  const Span span = model.stated_at("components." + path).value_or(Span());
  EXPECT_LE(span.least, truth);
  EXPECT_GE(span.most.value_or(-1), truth);
  EXPECT_LT(span.most.value_or(0), ratio * span.least);
}

void expect_only_lower_bound(const MeasuredModel& model, const std::string& path, double least) {
  SCOPED_TRACE(path + "\n" + model.text());
  const Span span = model.stated_at("components." + path).value_or(Span());
  EXPECT_GE(span.least, least);
  EXPECT_FALSE(span.most);
}

struct Callee {
  std::map<std::string, double> calls;  // by capability
  double timeout_s = 0;
  int attempts = 1;
  bool is_optional = false;
  std::optional<double> connect_s = {};  // a timeout of its own
};

class KnownShop : public Rehearsal {
 protected:
  void describe_shop(const std::string& front, const std::string& needs = "front") {
    describe(fmt::format(R"(scenario: shop
components: {{front: {{{0}}}, store: {{}}, cache: {{}}, mail: {{{2}}}, archive: {{}}}}
capabilities: {{browse: {{needs: {1}}}, order: {{needs: {1}}}}}
users: {{people: {{rate: 4/s, uses: [browse, order]}}}}
)",
                         front, needs, mail_));
    run("front", {{"browse", 1}, {"order", 1}});
    for (const auto& [name, callee] : callees_) run(name, callee.calls);
    count_ = [this](const v1::Trial& trial, v1::GameDayOrigin& day) { count(trial, day); };
  }

  MeasuredModel measure_shop() {
    return measure([this](const TrialMoment& now) { return reply(now); });
  }

  Reply reply(const TrialMoment& now) const {
    if (now.trial.kind() == v1::Trial::KIND_LOAD)
      return {true, sent_ * now.trial.rate() + kProbeRate > kCapacity ? 1.0 : 0.0};
    const Callee& callee = callees_.at(now.trial.component());
    const double calls = callee.calls.at(now.capability);
    if (is_delay(now.trial)) {
      Reply late = delayed(now.trial, callee.timeout_s, calls, callee.attempts, callee.is_optional);
      late.added_s += jitter_s_;
      return late;
    }
    if (calls == 0) return {};
    const bool is_silent = now.trial.kind() == v1::Trial::KIND_SILENCE;
    return {callee.is_optional,
            is_silent ? callee.attempts * callee.connect_s.value_or(callee.timeout_s) : 0};
  }

  void count(const v1::Trial& trial, v1::GameDayOrigin& day) const {
    if (trial.kind() == v1::Trial::KIND_LOAD) {
      v1::ServedLoad& served = *day.mutable_observation()->add_served();
      served.set_component("front");
      served.set_round_trips(std::min(kCapacity, sent_ * trial.rate() + kProbeRate));
      served.set_busiest(served.round_trips());
      return;
    }
    const Callee& callee = callees_.at(trial.component());
    std::uint64_t packets = 0;
    for (const v1::ProbeTest& test : day.observation().tests())
      packets += callee.calls.at(test.capability()) > 0 ? 1U : 0U;
    day.add_impacts()->set_count(packets * static_cast<std::uint64_t>(callee.attempts));
  }

  void offer_load() {
    staging_.offered.mutable_load()->set_rate(5);
    staging_.offered.mutable_load()->set_max_rate(320);
  }

  static void expect_truth(const MeasuredModel& model) {
    SCOPED_TRACE(model.text());
    ASSERT_THAT(required_by(model.scenario(), "browse"), UnorderedElementsAre("front", "store"));
    ASSERT_THAT(required_by(model.scenario(), "order"),
                UnorderedElementsAre("front", "store", "mail"));
    const v1::Need& store = need_of(model.spec("front"), "store");
    EXPECT_EQ(calls_per_request(store, "browse"), 3);
    EXPECT_EQ(calls_per_request(store, "order"), 1);
    EXPECT_EQ(store.retries().attempts(), 2);
    expect_around(model, "front.needs.store.timeout", 0.4, 4);
    expect_around(model, "front.needs.cache.timeout", 0.7, 1.3);
    expect_around(model, "front.needs.mail.timeout", 1.2, 1.3);
  }

  static constexpr double kCapacity = 50;
  static constexpr double kProbeRate = 20;
  std::map<std::string, Callee> callees_ = {
      {"store", {{{"browse", 3}, {"order", 1}}, 0.4, 3}},
      {"cache", {{{"browse", 1}, {"order", 0}}, 0.7, 1, true}},
      {"mail", {{{"browse", 0}, {"order", 1}}, 1.2}},
      {"archive", {{{"browse", 0}, {"order", 0}}}}};
  std::string mail_;  // its fields
  double jitter_s_ = 0;
  double sent_ = 1;  // share of what the load command is told to send
};

TEST_F(KnownShop, CanDoWithoutABrokerThatItOnlyNotifies) {
  callees_.at("mail").is_optional = true;
  mail_ = "type: queue, needs: archive";
  describe_shop("needs: [store, cache, mail: {only_for: order}]");
  const MeasuredModel model = measure_shop();
  EXPECT_TRUE(need_of(model.spec("front"), "mail").optional()) << model.text();
}

TEST_F(KnownShop, GetsNoRetriesFromTheIdleConnectionsOfAPool) {
  describe_shop("");
  count_ = [](const v1::Trial&, v1::GameDayOrigin& day) {
    v1::InjectionImpact& reset = *day.add_impacts();
    reset.set_unit("connections");
    reset.set_count(40);
  };
  EXPECT_EQ(need_of(measure_shop().spec("front"), "mail").retries().attempts(), 0);
}

TEST_F(KnownShop, IsLearntFromComponentsWithoutNeeds) {
  describe_shop("");
  expect_truth(measure_shop());
}

TEST_F(KnownShop, KeepsTheWholeWaitForAnOptionalNeedWithManyCalls) {
  callees_.at("cache").calls.at("browse") = 10;
  describe_shop("");
  expect_around(measure_shop(), "front.needs.cache.timeout", 0.7, 1.3);
}

TEST_F(KnownShop, IsLearntFromNeedsThatAreAllAtTheCapability) {
  describe_shop("", "[front, store, cache, mail]");
  expect_truth(measure_shop());
}

TEST_F(KnownShop, IsLearntFromWrongBeliefs) {
  describe_shop("timeout: 5s, needs: [store: {optional: true}, cache, mail: {only_for: browse}]");
  expect_truth(measure_shop());
}

TEST_F(KnownShop, GetsNoCallsFromNoisyResponseTimes) {
  describe_shop("");
  jitter_s_ = 0.03;
  expect_truth(measure_shop());
}

TEST_F(KnownShop, NeedsWhatItWaitsForUntilATrialShowsOtherwise) {
  describe_shop("");

  const MeasuredModel model = measure_shop();
  std::vector<PlayedTrial> delays = agenda_->played();
  std::erase_if(delays,
                [](const auto& one) { return one.trial().kind() != v1::Trial::KIND_DELAY; });

  EXPECT_THAT(required_by(model.scenario(), "browse"), UnorderedElementsAre("front", "store"));
  EXPECT_THAT(required_by(learnt_from(delays).scenario(), "browse"),
              UnorderedElementsAre("front", "store", "cache"));
}

TEST_F(KnownShop, KeepsANeedWhoseCallsTheFaultsMissed) {
  describe_shop("needs: [store]");
  count_ = nullptr;

  const MeasuredModel model = measure([](const TrialMoment&) { return Reply{}; });

  EXPECT_THAT(required_by(model.scenario(), "browse"), UnorderedElementsAre("front", "store"));
  EXPECT_THAT(model.notes(), ::testing::Contains(::testing::HasSubstr("too few of its calls")));
}

TEST_F(KnownShop, NeedsWhatItSparesOnlyAfterARefusal) {
  describe_shop("");

  const MeasuredModel model = measure([this](const TrialMoment& now) {
    Reply answer = reply(now);
    if (now.trial.kind() == v1::Trial::KIND_SILENCE && answer.added_s > 0) answer.is_good = false;
    return answer;
  });

  EXPECT_THAT(required_by(model.scenario(), "browse"), ::testing::Contains("cache"));
}

TEST_F(KnownShop, NeedsWhatItSparesOnlyWithoutErrors) {
  describe_shop("");

  const MeasuredModel model = measure([this](const TrialMoment& now) {
    const bool is_called = callees_.at(now.trial.component()).calls.at(now.capability) > 0;
    return now.trial.kind() == v1::Trial::KIND_ERRORS ? Reply{!is_called} : reply(now);
  });

  EXPECT_THAT(required_by(model.scenario(), "browse"), ::testing::Contains("cache"));
}

TEST_F(KnownShop, KeepsANeedThatNoProbeCallsAndSaysSo) {
  describe_shop("needs: [archive]");

  const MeasuredModel model = measure_shop();

  EXPECT_THAT(required_by(model.scenario(), "order"), ::testing::Contains("archive"));
  EXPECT_THAT(model.notes(), ::testing::Contains(::testing::HasSubstr("No probe calls archive")));
}

TEST_F(KnownShop, GetsOnlyALowerBoundForATimeoutBeyondThatOfTheProbes) {
  callees_.at("mail").timeout_s = 60;
  describe_shop("");
  expect_only_lower_bound(measure_shop(), "front.needs.mail.timeout", 9);
}

TEST_F(KnownShop, GetsTimeoutsThatAreTooShortToCountAsHarm) {
  callees_.at("cache").timeout_s = 0.2;
  callees_.at("mail").timeout_s = 0.25;
  describe_shop("");

  const MeasuredModel model = measure_shop();

  expect_around(model, "front.needs.cache.timeout", 0.2, 1.3);
  expect_around(model, "front.needs.mail.timeout", 0.25, 1.3);
}

TEST_F(KnownShop, HasTwoTimeoutsOnlyWhereNewConnectionsHaveTheirOwn) {
  callees_.at("mail").connect_s = 5;
  callees_.at("store").connect_s = 0.25;
  describe_shop("");
  for (v1::ComponentBaseline& counted : *staging_.plan.mutable_baseline()->mutable_components()) {
    for (v1::CallsPerRequest& calls : *counted.mutable_calls())
      calls.set_connections(calls.round_trips());
  }

  const MeasuredModel model = measure_shop();

  expect_truth(model);
  expect_around(model, "front.needs.mail.connect_timeout", 5, 1.3);
  expect_around(model, "front.needs.store.connect_timeout", 0.25, 4);
  EXPECT_FALSE(need_of(model.spec("front"), "cache").has_connect_timeout());
}

TEST_F(KnownShop, AllowsForRetriesThatOtherLoadHides) {
  describe_shop("");
  offer_load();
  expect_around(measure_shop(), "front.needs.store.timeout", 0.4, 4);
}

TEST_F(KnownShop, HasItsCapacityInTheRangeWhateverTheLoadCommandReallySends) {
  describe_shop("");
  offer_load();
  for (const double sent : {1.0, 0.5, 3.0}) {
    SCOPED_TRACE(sent);
    sent_ = sent;
    expect_around(measure_shop(), "front.capacity", kCapacity, 3);
  }
}

TEST_F(KnownShop, HasALimitAlsoIfRequestsArriveAtTwoComponents) {
  describe_shop("capacity: 1000/s");
  offer_load();
  play_all([this](const TrialMoment& now) { return reply(now); });
  (*staging_.scenario.mutable_capabilities())["order"].mutable_needs(0)->set_name("mail");

  expect_around(learnt_from(agenda_->played()), "front.capacity", kCapacity, 3);
}

TEST_F(KnownShop, NamesAHarmfulLoadThatItCannotAssign) {
  describe_shop("");
  offer_load();
  count_ = nullptr;
  EXPECT_THAT(measure_shop().notes(),
              ::testing::Contains(::testing::HasSubstr("40/s harmed users")));
}

TEST_F(KnownShop, GetsNoCapacityIfTheLeastLoadIsTooMuch) {
  describe_shop("");
  offer_load();
  sent_ = 100;

  const MeasuredModel model = measure_shop();

  EXPECT_THAT(model.text(), ::testing::Not(::testing::HasSubstr("capacity")));
  EXPECT_THAT(model.notes(), ::testing::Contains(::testing::HasSubstr("Already 5/s")));
}

class KnownCopies : public Rehearsal {
 protected:
  // Every second request to a lost copy that is in use gets `reply`, for so long.
  MeasuredModel measure_copies(const std::string& spec, v1::Reach second, Reply reply,
                               double lasts_s) {
    describe(fmt::format(R"(scenario: shop
places: [one, two]
components: {{front: {{needs: [app]}}, app: {{{}}}}}
capabilities: {{buy: front}}
users: {{people: {{rate: 2/s, uses: buy}}}}
)",
                         spec));
    run("front", {{"buy", 1}});
    run("app", {{"buy", 1}}, {v1::REACH_REACHED, second});
    (*deployment().mutable_places())["one"].add_agents("a");
    (*deployment().mutable_places())["two"].add_agents("b");
    int requests = 0;
    return measure([&](const TrialMoment& now) {
      if (is_delay(now.trial)) return delayed(now.trial, 1);
      if (now.trial.kind() != v1::Trial::KIND_SILENCE) return Reply{is_crash(now.trial)};
      const bool is_used = now.trial.copy() == 0 || second == v1::REACH_REACHED;
      return is_used && now.at_s < lasts_s && ++requests % 2 == 0 ? reply : Reply{};
    });
  }
};

TEST_F(KnownCopies, LeaveTheTimeoutOfTheirChecksOpen) {
  expect_around(measure_copies("", v1::REACH_REACHED, {false, 1}, 6), "app.health_check.timeout", 3,
                10);
}

// The proxy gives up after 4 s. The application survives only a cache that refuses.
TEST_F(Rehearsal, PutsAStoreBehindTheServiceAndItsWaitUnderTheTimeoutOfTheProxy) {
  describe(R"(scenario: images
components: {traefik: {}, redis: {}, app: {}}
capabilities: {pull: traefik}
users: {people: {rate: 4/s, uses: pull}}
)");
  for (const char* name : {"traefik", "redis", "app"}) run(name, {{"pull", 1}});
  count_ = [](const v1::Trial&, v1::GameDayOrigin& day) {
    day.add_impacts()->set_count(static_cast<std::uint64_t>(day.observation().tests_size()));
  };
  const MeasuredModel model = measure([](const TrialMoment& now) {
    if (is_delay(now.trial)) return delayed(now.trial, 4);
    if (now.trial.kind() == v1::Trial::KIND_SILENCE) return Reply{false, 4};
    return Reply{now.trial.component() == "redis", 0};
  });

  ASSERT_EQ(model.spec("app").needs_size(), 1) << model.text();
  EXPECT_FALSE(need_of(model.spec("app"), "redis").optional());
  expect_only_lower_bound(model, "app.needs.redis.timeout", 3);
  expect_around(model, "traefik.needs.app.timeout", 4, 1.3);
}

TEST_F(Rehearsal, KeepsACallThatOnlyOneCapabilityCanDoWithout) {
  describe(R"(scenario: charts
components: {haproxy: {}, influxdb: {}, app: {}}
capabilities: {archive: haproxy, query: haproxy}
users: {people: {rate: 4/s, uses: [archive, query]}}
)");
  for (const char* name : {"haproxy", "influxdb"}) run(name, {{"archive", 1}, {"query", 1}});
  run("app", {{"archive", 0}, {"query", 1}});
  count_ = [](const v1::Trial&, v1::GameDayOrigin& day) {
    day.add_impacts()->set_count(static_cast<std::uint64_t>(day.observation().tests_size()));
  };
  const MeasuredModel model = measure([](const TrialMoment& now) {
    const bool is_store = now.trial.component() == "influxdb";
    if (!is_store && now.capability == "archive") return Reply{};
    const bool goes_on = is_store && now.capability == "query";
    const double wait = goes_on ? 2 : 5;
    if (is_delay(now.trial)) return delayed(now.trial, wait, 1, 1, goes_on);
    return Reply{goes_on, now.trial.kind() == v1::Trial::KIND_SILENCE ? wait : 0};
  });

  ASSERT_THAT(required_by(model.scenario(), "query"), UnorderedElementsAre("haproxy", "app"))
      << model.text();
  ASSERT_THAT(required_by(model.scenario(), "archive"),
              UnorderedElementsAre("haproxy", "influxdb"));
  expect_around(model, "app.needs.influxdb.timeout", 2, 1.3);
  expect_around(model, "haproxy.needs.influxdb.timeout", 5, 4);
}

TEST_F(KnownCopies, AreCountedAndLeftAfterTheObservedTime) {
  const MeasuredModel model = measure_copies("", v1::REACH_REACHED, {false, 1}, 6);

  EXPECT_EQ(model.spec("app").replicas().least(), 2);
  EXPECT_EQ(model.spec("app").in_size(), 2);
  EXPECT_EQ(need_of(model.spec("front"), "app").retries().attempts(), 0);
  expect_around(model, "front.needs.app.leaves_after", 6, 3);
  expect_around(model, "front.needs.app.timeout", 1, 1.3);
}

TEST_F(KnownCopies, ThatHarmUntilTheEndGiveOnlyALowerBound) {
  expect_only_lower_bound(measure_copies("", v1::REACH_REACHED, {false, 1}, 1000),
                          "front.needs.app.leaves_after", 19);
}

TEST_F(KnownCopies, ThatHarmUntilTheEndMayBeNoticedLateOnTheirReturn) {
  const MeasuredModel model = measure_copies("", v1::REACH_REACHED, {false, 1}, 1000);
  EXPECT_EQ(model.stated_at("components.front.needs.app.returns_after").value_or(Span()).most, 120);
}

TEST_F(KnownCopies, AreCountedAgainInTheNextMeasurement) {
  text_ = measure_copies("", v1::REACH_REACHED, {false, 1}, 6).text();
  (*deployment().mutable_places())["two"].clear_agents();
  (*deployment().mutable_places())["one"].add_agents("b");
  EXPECT_THAT(learnt_from({}).spec("app").in(), ::testing::ElementsAre("one"));

  (*deployment().mutable_components())["app"].mutable_members()->RemoveLast();
  const MeasuredModel model = learnt_from({});
  EXPECT_EQ(model.spec("app").replicas().least(), 1) << ::testing::PrintToString(model.notes());
}

TEST_F(KnownCopies, GetNoRecoveryFromFaultsThatStoppedNoPacket) {
  count_ = [](const v1::Trial&, v1::GameDayOrigin& day) { day.add_impacts()->set_count(0); };
  EXPECT_THAT(measure_copies("", v1::REACH_REACHED, {}, 0).text(),
              ::testing::Not(::testing::HasSubstr("leaves_after")));
}

TEST_F(KnownCopies, GetNoFailoverFromAPrimaryWhoseLossHarmedNobody) {
  const MeasuredModel model = measure_copies("", v1::REACH_NOT_REACHED, {}, 0);

  EXPECT_THAT(model.text(), ::testing::Not(::testing::HasSubstr("quorum.election")));
  EXPECT_THAT(model.notes(), ::testing::Contains(::testing::HasSubstr("may have missed it")));
}

TEST_F(KnownCopies, ThatAnswerForEachOtherShowRetries) {
  const MeasuredModel model = measure_copies("", v1::REACH_REACHED, {true, 1}, 6);
  EXPECT_TRUE(need_of(model.spec("front"), "app").retries().next_replica());
}

TEST_F(KnownCopies, ThatFailOverHaveALeaderAndStayInTheComponent) {
  const MeasuredModel model = measure_copies("", v1::REACH_NOT_REACHED, {false, 1}, 12);

  EXPECT_EQ(model.spec("app").replicas().least(), 2) << model.text();
  EXPECT_FALSE(model.spec("app").has_standby());
  expect_around(model, "app.quorum.election", 12, 3);
}

}  // namespace
}  // namespace chokepoint::controller
