// Traffic counts, against the kernel's real packet filter.
#include "agents/system/wait.h"
#include "tests/agents/running_core.h"
#include "tests/agents/server.h"

namespace chokepoint::agents {
namespace {

class TrafficCounting : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  }

  static v1::OrderOutcome count(Connection& agent, const std::vector<std::string>& services = {},
                                bool is_last = false) {
    v1::ToAgent command;
    command.mutable_count()->set_id("one");
    command.mutable_count()->set_is_last(is_last);
    for (const std::string& name : services) {
      command.mutable_count()->add_targets()->set_service(name);
    }
    return *agent.ask(command);
  }

  static bool has_no_table() { return list_tables()->empty(); }

  Host host_;
};

TEST_F(TrafficCounting, CountsRoundTripsOnPooledAndNewConnections) {
  const RunningCore core(host_);
  auto agent = core.connect();
  if (!agent) FAIL() << "the agent accepts no connection";
  const Server server(7700, [](const std::string& said) {
    return said.ends_with('?') ? std::string(300'000, 'x') : "";  // many packets
  });
  Client pooled(7700);
  ASSERT_EQ(count(*agent, {"direct", "provider"}).code(), v1::OUTCOME_CODE_DONE);

  for (int i = 0; i < 7; ++i) ASSERT_NE(pooled.ask("ready?", 300'000), "");
  Client fresh(7700);
  ::send(fresh.socket(), "a request in ", 13, 0);
  ASSERT_NE(fresh.ask("two parts?", 300'000), "");

  const v1::OrderOutcome outcome = count(*agent, {}, true);
  ASSERT_EQ(outcome.counts_size(), 2);
  for (const v1::TargetCount& one : outcome.counts()) {  // at the server, and at its callers
    EXPECT_EQ(one.total().round_trips(), 8U) << one.reason();
    EXPECT_EQ(one.total().packets(), 9U);
    EXPECT_EQ(one.total().connections(), 1U);
  }
  EXPECT_TRUE(wait_until(has_no_table, 10));
  EXPECT_EQ(count(*agent).code(), v1::OUTCOME_CODE_NOT_FOUND);
}

TEST_F(TrafficCounting, FindsThePortsOfAProcess) {
  host_.let_sleeper_listen(7710);
  const RunningCore core(host_);
  auto agent = core.connect();
  if (!agent) FAIL() << "the agent accepts no connection";
  v1::ToAgent command;
  command.mutable_count()->set_id("one");
  command.mutable_count()->add_targets()->set_process("sleeper");
  ASSERT_TRUE(agent->ask(command));

  const Client client(7710);

  EXPECT_EQ(count(*agent).counts(0).total().connections(), 1U);
}

TEST_F(TrafficCounting, RefusesTargetsThatAreNotAllowed) {
  const RunningCore core(host_);
  auto agent = core.connect();
  if (!agent) FAIL() << "the agent accepts no connection";

  const v1::OrderOutcome outcome = count(*agent, {"ssh"});

  EXPECT_FALSE(outcome.counts(0).has_total());
  EXPECT_EQ(outcome.counts(0).reason(), "this agent may touch no service 'ssh'");
  EXPECT_TRUE(has_no_table());
}

TEST_F(TrafficCounting, KeepsFewCountsAndLeavesNothingWhenKilled) {
  const RunningCore core(host_);
  auto agent = core.connect();
  if (!agent) FAIL() << "the agent accepts no connection";
  EXPECT_EQ(count(*agent, std::vector<std::string>(257, "direct")).code(),
            v1::OUTCOME_CODE_INVALID_INPUT);
  for (int i = 0; i < 4; ++i) EXPECT_EQ(count(*agent, {"direct"}).code(), v1::OUTCOME_CODE_DONE);
  EXPECT_EQ(count(*agent, {"direct"}).code(), v1::OUTCOME_CODE_UNAVAILABLE);
  ASSERT_FALSE(has_no_table());

  ::kill(core.pid(), SIGKILL);

  EXPECT_TRUE(wait_until(has_no_table, 10));
}

}  // namespace
}  // namespace chokepoint::agents
