#include "agents/watch/host_watch.h"

#include <gmock/gmock.h>

#include <optional>

#include "agents/system/wait.h"
#include "agents/targets/pod_access.h"
#include "tests/agents/running_core.h"
#include "tests/agents/server.h"

namespace chokepoint::agents {
namespace {

TEST(HostWatching, CountsTheCallsOnOpenConnectionsByPeriod) {
  if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  const Server server(7700, repeat);
  Client pooled(7700);
  ASSERT_NE(pooled.ask("before the watch"), "");
  const v1::AgentConfig config;
  HostWatch watch(config, {});
  watch.end_period();
  for (int i = 0; i < 7; ++i) ASSERT_NE(pooled.ask("ready?"), "");
  watch.end_period();

  const v1::HostView view = watch.view();
  ASSERT_EQ(view.programs_size(), 1);
  EXPECT_EQ(view.programs(0).ports(0).port(), 7700U);
  ASSERT_EQ(view.programs(0).calls_size(), 1);
  EXPECT_THAT(view.programs(0).calls(0).activity(), testing::ElementsAre(0, 7));
}

TEST(HostWatching, CountsTheCallsOnAConnectionThatHasEnded) {
  if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  const Server server(7700, repeat);
  std::optional<Client> pooled(7700);
  const v1::AgentConfig config;
  HostWatch watch(config, {});
  const EndedConnections ended;
  for (int i = 0; i < 7; ++i) ASSERT_NE(pooled->ask("ready?"), "");
  pooled.reset();
  bool has_ended = false;
  ASSERT_TRUE(wait_until(
      [&] {
        ended.read([&](const TcpConnection& one) { has_ended |= one.socket.remote.port == 7700; });
        return has_ended;
      },
      kHangSeconds));
  watch.end_period();

  EXPECT_THAT(watch.view().programs(0).calls(0).activity(), testing::ElementsAre(7));
}

TEST(HostWatching, IsRefusedUnlessTheHostAllowsIt) {
  const Host host;
  const RunningCore core(host);
  auto agent = core.connect();
  if (!agent) FAIL() << "the agent accepts no connection";
  v1::ToAgent command;
  command.mutable_count()->mutable_watch();
  EXPECT_EQ(agent->ask(command)->code(), v1::OUTCOME_CODE_DENIED);
}

TEST(OutgoingCalls, AreTargetsOnlyIfTheHostAllowsThem) {
  const std::string name = "call/web>192.0.2.1:443";
  v1::AgentConfig config;
  EXPECT_TRUE(with_named_target(config, name).services().empty());
  config.set_outgoing_calls(true);
  const v1::ServiceTarget service = with_named_target(config, name).services().at(name);
  EXPECT_EQ(fmt::format("{} {} {}", service.container(), service.address(), service.port()),
            "web 192.0.2.1 443");
  for (const char* spared :
       {"call/>192.0.2.1", "call/>192.0.2.1:22", "call/>127.0.0.1:5432", "call/>localhost:80"})
    EXPECT_TRUE(with_named_target(config, spared).services().empty()) << spared;
}

}  // namespace
}  // namespace chokepoint::agents
