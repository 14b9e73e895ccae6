// Timeouts, retries and pools that are measured directly, on a caller whose values are known.
#include "gameday/learn/measure/ladder.h"

#include <random>

#include "gameday/verdict/observation.h"
#include "tests/gameday/learn/rules/rehearsal.h"

namespace chokepoint::controller {
namespace {

class ALadder : public Rehearsal {
 protected:
  void SetUp() override {
    describe(R"(scenario: shop
components: {front: {replicas: 1, needs: app}, app: {replicas: 2, needs: [store, vendor]},
             store: {replicas: 1}, vendor: {replicas: 1}}
capabilities: {buy: front}
users: {people: {rate: 2/s, uses: buy}}
)");
    for (const char* name : {"front", "store", "vendor"}) run(name, {{"buy", 1}});
    run("app", {{"buy", 1}}, {v1::REACH_REACHED, v1::REACH_REACHED});
  }

  MeasuredModel measure_vendor(double timeout_s, int attempts, double front_timeout_s = 60) {
    return measure([=](const TrialMoment& now) {
      const bool is_vendor = now.trial.component() == "vendor";
      Reply reply = is_delay(now.trial)
                        ? delayed(now.trial, is_vendor ? timeout_s : 60, 1, attempts)
                        : Reply{false, 0};
      return reply.added_s > front_timeout_s ? Reply{false, front_timeout_s} : reply;
    });
  }

  static bool allows(const MeasuredModel& model, const std::string& path, double truth) {
    const std::optional<Span> span = model.stated_at("components." + path);
    return span && span->least <= truth && truth <= span->most.value_or(truth);
  }
};

TEST_F(ALadder, EnclosesEachDrawnTimeoutAndCountsItsAttempts) {
  std::mt19937 random(1);
  for (int draw = 0; draw < 12; ++draw) {
    const double timeout_s = 0.2 + 0.05 * static_cast<double>(random() % 50);
    const int attempts = 1 + static_cast<int>(random() % 3);
    const MeasuredModel model = measure_vendor(timeout_s, attempts);
    SCOPED_TRACE(fmt::format("{} times {} s\n{}", attempts, timeout_s, model.text()));

    EXPECT_TRUE(allows(model, "app.needs.vendor.timeout", timeout_s));
    const Span span = model.stated_at("components.app.needs.vendor.timeout").value_or(Span());
    EXPECT_LT(span.most.value_or(HUGE_VAL), 1.5 * span.least);
    EXPECT_TRUE(attempts == 1 ? need_of(model.spec("app"), "vendor").retries().attempts() == 0
                              : allows(model, "app.needs.vendor.retries.attempts", attempts - 1));
  }
}

TEST_F(ALadder, DoesNotTakeTheTimeoutOfAProxyForThatOfTheCall) {
  const MeasuredModel model = measure_vendor(6, 1, 2);

  EXPECT_TRUE(allows(model, "front.needs.app.timeout", 2)) << model.text();
  EXPECT_TRUE(allows(model, "app.needs.vendor.timeout", 6)) << model.text();
}

TEST_F(ALadder, DoesNotTakeTheFallbackOfAProxyForATimeoutBehindIt) {
  const MeasuredModel model = measure([](const TrialMoment& now) {
    return is_delay(now.trial) ? delayed(now.trial, 1, 1, 1, true) : Reply{};
  });

  EXPECT_TRUE(allows(model, "app.needs.store.timeout", 5)) << model.text();
}

TEST_F(ALadder, CountsManyAttempts) {
  EXPECT_TRUE(allows(measure_vendor(0.5, 10), "app.needs.vendor.retries.attempts", 9));
}

TEST_F(ALadder, GivesALimitThatAllCallsMeetToTheThreadsOfTheirCaller) {
  at_once_ = {{"store", 10}, {"vendor", 10}};

  const MeasuredModel model = measure_vendor(2, 1);

  EXPECT_EQ(model.spec("app").threads(), 5) << model.text();
  EXPECT_FALSE(model.spec("store").has_threads());
}

TEST_F(ALadder, GivesALimitThatOnlyOneCallMeetsToItsPool) {
  at_once_ = {{"store", 6}};

  const MeasuredModel model = measure_vendor(2, 1);

  EXPECT_TRUE(allows(model, "store.threads", 6)) << model.text();
  EXPECT_FALSE(model.spec("app").has_threads());
}

TEST_F(ALadder, SavesNoLimitThatCanBeThreadsOrAPool) {
  at_once_ = {{"app", 8}, {"store", 8}, {"vendor", 8}};

  const MeasuredModel model = measure_vendor(2, 1);

  EXPECT_THAT(model.notes(),
              ::testing::Contains(::testing::HasSubstr("either the 'threads' of front")));
  EXPECT_FALSE(model.spec("app").has_threads());
}

TEST_F(ALadder, LetsNoTrialBeginWhileAProxyShunsACopy) {
  int shunned_counts = 0;
  change_baseline_ = [&](v1::Baseline& baseline) {
    if (shunned_counts == 0) return;
    --shunned_counts;
    baseline.mutable_components(3)->mutable_copies(0)->set_reach(v1::REACH_NOT_REACHED);
  };
  int losses = 0;
  count_ = [&](const v1::Trial& trial, v1::GameDayOrigin&) {
    EXPECT_EQ(shunned_counts, 0) << trial.DebugString();
    if (trial.component() != "app" || trial.kind() != v1::Trial::KIND_SILENCE) return;
    shunned_counts = 3;
    ++losses;
  };

  play_all([](const TrialMoment&) { return Reply{}; });

  EXPECT_EQ(losses, 2);
}

TEST_F(ALadder, TakesNoEndlessWaitForTheLackOfARetry) {
  const MeasuredModel model = measure([turn = 0](const TrialMoment& now) mutable {
    if (is_delay(now.trial)) return delayed(now.trial, 60);
    if (now.trial.component() != "app" || is_refusal(now.trial)) return Reply{false};
    return now.trial.kind() == v1::Trial::KIND_SILENCE && ++turn % 2 == 0 ? Reply{false, 30}
                                                                          : Reply{};
  });

  EXPECT_EQ(need_of(model.spec("front"), "app").retries().attempts(), 1) << model.text();
}

TEST_F(ALadder, LetsNoTrialBeginWhileAClientSkipsCalls) {
  int skipping_counts = 0;
  change_baseline_ = [&](v1::Baseline& baseline) {
    if (skipping_counts == 0) return;
    --skipping_counts;
    baseline.mutable_components(1)->mutable_calls(0)->set_round_trips(0.5);
  };
  count_ = [&](const v1::Trial& trial, v1::GameDayOrigin&) {
    EXPECT_EQ(skipping_counts, 0) << trial.DebugString();
    if (trial.component() == "store" && !is_delay(trial)) skipping_counts = 3;
  };

  play_all([](const TrialMoment&) { return Reply{}; });
}

TEST_F(ALadder, TakesALongAbsenceAfterOneFailedCallForAnEjection) {
  double now_s = 0;
  double back_s = 0;
  change_baseline_ = [&](v1::Baseline& baseline) {
    baseline.set_measured_at(now_s += 2);
    if (now_s < back_s)
      baseline.mutable_components(3)->mutable_copies(0)->set_reach(v1::REACH_NOT_REACHED);
  };
  count_ = [&](const v1::Trial& trial, v1::GameDayOrigin& day) {
    day.set_started_at(now_s += 1);
    if (trial.component() == "app" && trial.kind() == v1::Trial::KIND_SILENCE) back_s = now_s + 38;
    now_s += day.observation().to_s();
  };

  const MeasuredModel model = measure([turn = 0](const TrialMoment& now) mutable {
    if (is_delay(now.trial)) return delayed(now.trial, 60);
    if (now.trial.kind() != v1::Trial::KIND_SILENCE || now.trial.component() != "app")
      return Reply{is_crash(now.trial)};
    return Reply{true, now.at_s < 3 && ++turn % 2 == 0 ? 3.0 : 0.0};
  });

  EXPECT_TRUE(allows(model, "app.ejects.for", 35)) << model.text();
  EXPECT_THAT(model.text(), ::testing::Not(::testing::HasSubstr("health_check")));
}

TEST_F(ALadder, BoundsATimeoutAboveItsLastStepByTheWaitAtASilentPort) {
  const MeasuredModel model = measure([](const TrialMoment& now) {
    if (now.trial.component() != "store")
      return is_delay(now.trial) ? delayed(now.trial, 60) : Reply{false};
    if (is_delay(now.trial)) return delayed(now.trial, 5, 3);
    return Reply{false, now.trial.kind() == v1::Trial::KIND_SILENCE ? 5.0 : 0.0};
  });

  const Span span = model.stated_at("components.app.needs.store.timeout").value_or(Span());
  EXPECT_TRUE(allows(model, "app.needs.store.timeout", 5)) << model.text();
  EXPECT_GT(span.least, 2.9);
  EXPECT_LT(span.most.value_or(HUGE_VAL), 6);
}

TEST_F(ALadder, SaysThatTheVariantLacksALongAbsenceFromASingleServer) {
  double now_s = 0;
  double back_s = 0;
  change_baseline_ = [&](v1::Baseline& baseline) {
    baseline.set_measured_at(now_s += 2);
    if (now_s < back_s) baseline.mutable_components(1)->mutable_calls(0)->set_round_trips(0);
  };
  count_ = [&](const v1::Trial& trial, v1::GameDayOrigin& day) {
    day.set_started_at(now_s += 1);
    now_s += day.observation().to_s();
    if (trial.component() == "store" && is_refusal(trial)) back_s = now_s + 30;
  };

  EXPECT_THAT(
      measure_vendor(60, 1).notes(),
      ::testing::Contains(::testing::ContainsRegex("skipped store for at least 2.*'breaker'")));
}

TEST_F(Rehearsal, SavesAWholeFailoverAndInventsNoHealthCheck) {
  describe(R"(scenario: shop
places: [a, b]
components: {app: {replicas: 1, needs: db}, db: {in: a, replicas: 1, standby: b}}
capabilities: {buy: app}
users: {people: {rate: 2/s, uses: buy}}
)");
  run("app", {{"buy", 1}});
  run("db", {{"buy", 1}}, {v1::REACH_REACHED, v1::REACH_NOT_REACHED});

  const MeasuredModel model = measure([](const TrialMoment& now) {
    if (is_delay(now.trial)) return delayed(now.trial, 60);
    if (now.trial.component() != "db" || !loses_one_copy(now.trial)) return Reply{false};
    return Reply{now.trial.copy() > 0 || now.at_s > 6};
  });

  EXPECT_THAT(model.text(), ::testing::Not(::testing::HasSubstr("health_check")));
  const v1::RunRecord day =
      simulated_day(model.text(), played_for("cut_off: db/0", 60), {}, "measured");
  EXPECT_NEAR(measure_of(day, "buy", "outage").value_or(0), 6.5, 3.5) << model.text();
}

}  // namespace
}  // namespace chokepoint::controller
