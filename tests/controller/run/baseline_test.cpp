#include "controller/run/baseline.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <limits>
#include <memory>

#include "base/wall_clock.h"
#include "tests/controller/run/two_faults.h"

namespace chokepoint::controller {
namespace {

using ::testing::HasSubstr;

// Reports what a test has added to `round_trips`.
class CountingAgent : public Line {
 public:
  CountingAgent(Registry& registry, std::string name)
      : registry_(registry), name_(std::move(name)) {}

  void send(const v1::ToAgent& order) override {
    has_ended = order.count().is_last();
    v1::OrderOutcome outcome;
    outcome.set_order(order.order());
    outcome.set_code(v1::OUTCOME_CODE_DONE);
    v1::TrafficCount& total = *outcome.add_counts()->mutable_total();
    seconds += 1;
    total.set_seconds(seconds);
    total.set_packets(round_trips);
    total.set_round_trips(round_trips);
    registry_.heard(name_, outcome);
  }
  void hang_up(const Error& /*reason*/) override {}

  std::atomic<std::uint64_t> round_trips = 0;
  double seconds = 0;
  bool has_ended = false;

 private:
  Registry& registry_;
  std::string name_;
};

class ScriptedAsker : public Asker {
 public:
  explicit ScriptedAsker(std::function<Answer(int)> script) : script_(std::move(script)) {}
  Answer ask() override { return script_(asked_++); }

 private:
  std::function<Answer(int)> script_;
  int asked_ = 0;
};

class MeasuredBaseline : public testing::Test {
 protected:
  MeasuredBaseline() {
    v1::ComponentBinding& db = (*plan_.mutable_deployment()->mutable_components())["db"];
    db.clear_members();
    db.add_members()->set_agent("a1");
    db.mutable_members(0)->set_service("db");
    db.mutable_standby()->set_agent("b1");
    db.mutable_standby()->set_service("db");
    plan_.mutable_deployment()->mutable_probes()->at("trade").set_every(0.01);
  }

  std::shared_ptr<CountingAgent> join(const std::string& name) {
    auto agent = std::make_shared<CountingAgent>(registry_, name);
    v1::Hello hello;
    hello.set_agent(name);
    hello.set_lease(60);
    EXPECT_TRUE(registry_.join(agent, hello));
    return agent;
  }

  v1::BaselineReply measure(std::function<Answer(int)> script, double to_steady = 60) {
    Askers askers;
    askers["trade"] = std::make_unique<ScriptedAsker>(std::move(script));
    return measure_baseline(plan_.deployment(), askers, registry_,
                            [this] { return is_cancelled_.load(); },
                            {.to_steady = to_steady,
                             .to_settle = 60,
                             .probe_period = 60,
                             .shortest_after = 0,
                             .longest_after = 0,
                             .shortest_idle = 0,
                             .longest_idle = 0,
                             .longest = 0});
  }

  static Answer good(int /*number*/) { return {.is_good = true, .text = "200", .took_s = 0.01}; }

  Registry registry_;
  v1::GameDayPlan plan_ = two_faults();
  std::atomic<bool> is_cancelled_ = false;
};

TEST_F(MeasuredBaseline, LeavesOutAColdStart) {
  join("a1");
  const auto primary = join("b1");

  const v1::BaselineReply reply = measure([&](int number) -> Answer {
    primary->round_trips += number < 3 ? 200 : 12;
    if (number < 2) return {.text = "no answer within 10 s", .took_s = 10};
    return {.is_good = true, .text = "200", .took_s = number == 2 ? 5 : 0.01};
  });

  ASSERT_EQ(reply.problems_size(), 0);
  EXPECT_THAT(reply.baseline().capabilities(0).response_s(), testing::Each(0.01F));
  const v1::ComponentBaseline& db = reply.baseline().components(0);
  EXPECT_EQ(db.primary(), "b1");
  EXPECT_EQ(db.calls(0).round_trips(), 12);
  EXPECT_TRUE(primary->has_ended);
}

TEST_F(MeasuredBaseline, IsRefusedWithoutASteadyState) {
  const v1::BaselineReply reply = measure([](int) { return Answer{.text = "status 503"}; }, 0);

  EXPECT_FALSE(reply.has_baseline());
  ASSERT_EQ(reply.problems_size(), 1);
  EXPECT_EQ(reply.problems(0).message(), "the probe of 'trade' fails: status 503");
}

TEST_F(MeasuredBaseline, EndsItsCountsWhenItIsCancelled) {
  const auto agent = join("a1");

  const v1::BaselineReply reply = measure([&](int number) {
    is_cancelled_ = number == 5;
    return good(number);
  });

  EXPECT_FALSE(reply.has_baseline());
  EXPECT_TRUE(agent->has_ended);
}

TEST_F(MeasuredBaseline, BelievesNoInvalidCount) {
  join("a1");
  join("b1")->seconds = std::numeric_limits<double>::quiet_NaN();

  const v1::Baseline baseline = measure(good).baseline();

  EXPECT_THAT(baseline.components(0).copies(1).reason(), HasSubstr("invalid count"));
  EXPECT_EQ(baseline.capabilities(0).requests(), 15U);
}

TEST_F(MeasuredBaseline, NeverSeesAFault) {
  join("a1");
  v1::Heartbeat heartbeat;
  heartbeat.add_standing()->set_id("of-another-game-day");
  registry_.heard("a1", heartbeat);

  const v1::Baseline baseline = measure(good).baseline();

  EXPECT_EQ(baseline.capabilities_size(), 0);
  EXPECT_THAT(baseline.warnings(), testing::ElementsAre(HasSubstr("a fault is active on a1")));
}

TEST_F(MeasuredBaseline, IsNeededIfThePlanHasNoRecentOneAndItCanTellSomething) {
  EXPECT_TRUE(needs_baseline(plan_, registry_));
  plan_.mutable_deployment()->mutable_components()->at("db").set_primary("command");
  EXPECT_FALSE(needs_baseline(plan_, registry_));
  join("b1");
  EXPECT_TRUE(needs_baseline(plan_, registry_));
  plan_.mutable_baseline()->set_measured_at(seconds_since_1970() - 3600);
  EXPECT_TRUE(needs_baseline(plan_, registry_));
  plan_.mutable_baseline()->set_measured_at(seconds_since_1970());
  EXPECT_FALSE(needs_baseline(plan_, registry_));
}

}  // namespace
}  // namespace chokepoint::controller
