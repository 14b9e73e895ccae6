// service_delay and service_block, seen by a client whose connection was open before.
#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/agents/server.h"

namespace chokepoint::agents {
namespace {

class ServiceFilter : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
    v1::AgentConfig config = host_.config();
    config.set_lease(60);
    agent_ = std::make_unique<Agent>(*Agent::open(config));
  }

  Result<Injected> inject(const std::string& text) {
    fault_ = fault_of("{duration: 1min, " + text + "}");
    return agent_->inject(fault_);
  }

  static std::uint64_t packets(const Injected& injected) {
    const v1::Touched touched = injected.driver->touched(injected.undo).value_or(v1::Touched());
    EXPECT_EQ(touched.unit(), "packets");
    return touched.count();
  }

  static bool is_readable(const Client& client, int milliseconds) {
    pollfd answer{.fd = client.socket(), .events = POLLIN, .revents = 0};
    return ::poll(&answer, 1, milliseconds) > 0;
  }

  Host host_{kLongTestLease};
  v1::PrimitiveFault fault_;
  std::unique_ptr<Agent> agent_;
};

// The same server is "direct" on this host, and "provider" by the name localhost.
class EachPlaceOfAService : public ServiceFilter,
                            public testing::WithParamInterface<std::string> {};

TEST_P(EachPlaceOfAService, IsLateOnceOnOpenAndOnNewConnections) {
  const Server server(7700, repeat);
  Client pooled(7700);
  pooled.ask("x");

  const Result<Injected> injected =
      inject("service_delay: {service: " + GetParam() + ", delay: 1s}");

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_EQ(packets(*injected), 0U) << "the verification is not counted";
  EXPECT_EQ(pooled.ask("x"), "x");
  EXPECT_GE(pooled.seconds, 1);
  EXPECT_GT(packets(*injected), 0U);
  const auto begun = std::chrono::steady_clock::now();
  Client fresh(7700);
  EXPECT_EQ(fresh.ask("y"), "y");
  EXPECT_GE(fresh.seconds, 1);
  EXPECT_LT(std::chrono::steady_clock::now() - begun, std::chrono::seconds(2)) << "late twice";
  ASSERT_TRUE(agent_->revert(*injected));
  EXPECT_EQ(pooled.ask("z"), "z");
  EXPECT_EQ(fresh.ask("z"), "z");
  EXPECT_LT(fresh.seconds, 1);
}

TEST_P(EachPlaceOfAService, GetsWhatWasHeldAtTheRevert) {
  const Server server(7700, repeat);
  Client pooled(7700);
  const Result<Injected> injected =
      inject("service_delay: {service: " + GetParam() + ", delay: 10min}");
  ASSERT_TRUE(injected) << injected.error().message;
  ASSERT_EQ(::send(pooled.socket(), "x", 1, 0), 1);
  EXPECT_FALSE(is_readable(pooled, 100));

  ASSERT_TRUE(agent_->revert(*injected));

  EXPECT_TRUE(is_readable(pooled, 10'000));
}

TEST_P(EachPlaceOfAService, IsSilentWhileItsPacketsAreDropped) {
  const Server server(7700, repeat);
  const Server other(7702, repeat);
  Client pooled(7700);

  const Result<Injected> injected = inject("service_block: {service: " + GetParam() + "}");

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_EQ(Client(7702).ask("x"), "x");
  EXPECT_EQ(packets(*injected), 0U);
  ASSERT_EQ(::send(pooled.socket(), "x", 1, 0), 1);
  EXPECT_FALSE(is_readable(pooled, 100));
  EXPECT_GT(packets(*injected), 0U);
  ASSERT_TRUE(agent_->revert(*injected));
  EXPECT_TRUE(is_readable(pooled, 10'000));
}

TEST_P(EachPlaceOfAService, ResetsAndRefusesWhileItsPacketsAreRejected) {
  const Server server(7700, repeat);
  Client pooled(7700);

  const Result<Injected> injected =
      inject("service_block: {service: " + GetParam() + ", action: reject}");

  ASSERT_TRUE(injected) << injected.error().message;
  pooled.ask("x");
  EXPECT_EQ(pooled.error, ECONNRESET);
  EXPECT_FALSE(Client(7700).is_connected());
  EXPECT_EQ(packets(*injected), 2U);
  ASSERT_TRUE(agent_->revert(*injected));
  EXPECT_EQ(Client(7700).ask("x"), "x");
}

TEST_P(EachPlaceOfAService, LosesAShareOfItsPacketsInBothDirections) {
  constexpr int kPackets = 2000;  // the share is then within 10 standard deviations
  v1::AgentConfig config = agent_->config();
  (*config.mutable_services())[GetParam()].set_speaks("dns");  // UDP sends nothing again
  agent_ = std::make_unique<Agent>(*Agent::open(config));
  const auto bound = [](std::uint16_t port) {
    Descriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    const sockaddr_in at = loopback(port);
    EXPECT_EQ(::bind(socket.number(), reinterpret_cast<const sockaddr*>(&at), sizeof at), 0);
    return socket;
  };
  const auto lost = [](const Descriptor& from, const Descriptor& to, std::uint16_t port) {
    const sockaddr_in at = loopback(port);
    int missing = kPackets;
    for (int i = 0; i < kPackets; ++i) {
      char byte = 0;
      ::sendto(from.number(), &byte, 1, 0, reinterpret_cast<const sockaddr*>(&at), sizeof at);
      while (::recv(to.number(), &byte, 1, 0) == 1) --missing;
    }
    return missing;
  };
  const Descriptor server = bound(7700);
  const Descriptor client = bound(7800);

  const Result<Injected> injected =
      inject("service_block: {service: " + GetParam() + ", share: 30%}");

  ASSERT_TRUE(injected) << injected.error().message;
  for (int i = 0; i < 20; ++i) ASSERT_EQ(look(injected->undo), Seen::injected);
  const int requests = lost(client, server, 7700);
  const int answers = lost(server, client, 7800);
  EXPECT_NEAR(requests, 0.3 * kPackets, 0.1 * kPackets);
  EXPECT_NEAR(answers, 0.3 * kPackets, 0.1 * kPackets);
  EXPECT_NEAR(static_cast<double>(packets(*injected)), requests + answers, 10);
  ASSERT_TRUE(agent_->revert(*injected));
  EXPECT_EQ(inject("service_block: {service: direct, action: reject, share: 30%}").error().code,
            Code::invalid_input);
}

TEST_P(EachPlaceOfAService, ReportsOpenConnectionsThatCarryRequestsPastTheProxy) {
  const Server server(7700, repeat);
  Client pooled(7700);
  const Client idle(7700);
  std::optional<Client> closing(std::in_place, 7700);
  pooled.ask("before");
  Result<Injected> injected = inject("stream_delay: {service: " + GetParam() + ", delay: 1ms}");
  ASSERT_TRUE(injected) << injected.error().message;
  const auto spared = [&] {
    EXPECT_TRUE(agent_->advance(*injected));
    return injected->driver->touched(injected->undo).value_or(v1::Touched()).spared_connections();
  };
  EXPECT_EQ(spared(), 0U);

  Client fresh(7700);
  fresh.ask("x");
  closing.reset();
  EXPECT_EQ(look(injected->undo), Seen::injected);
  EXPECT_EQ(spared(), 0U);
  pooled.ask("x");
  EXPECT_EQ(spared(), 1U);
  pooled.ask("x");
  EXPECT_EQ(spared(), 1U);
  EXPECT_TRUE(agent_->revert(*injected));
}

INSTANTIATE_TEST_SUITE_P(Services, EachPlaceOfAService, testing::Values("direct", "provider"),
                         [](const auto& service) { return service.param; });

TEST_F(ServiceFilter, AffectsOnlyTheCallersThatItNames) {
  const Server server(7700, repeat);
  const Result<Injected> others = inject(
      "service_block: {service: direct, action: reject, callers: [10.0.0.0/8, 10.1.0.0/16]}");
  ASSERT_TRUE(others) << others.error().message;
  EXPECT_EQ(Client(7700).ask("x"), "x");
  EXPECT_EQ(packets(*others), 0U);
  ASSERT_TRUE(agent_->revert(*others));

  const Result<Injected> ours =
      inject("service_block: {service: direct, action: reject, callers: [127.0.0.1]}");
  ASSERT_TRUE(ours) << ours.error().message;
  EXPECT_FALSE(Client(7700).is_connected());
  EXPECT_TRUE(agent_->revert(*ours));
}

TEST_F(ServiceFilter, EndsByItselfWhenNobodyRenewsIt) {
  host_.use_lease(kShortTestLease);
  const Server server(7700, repeat);
  agent_ = std::make_unique<Agent>(host_.agent());
  const Result<Injected> injected = inject("service_block: {service: direct, action: reject}");
  ASSERT_TRUE(injected) << injected.error().message;

  EXPECT_TRUE(wait_until([] { return Client(7700).is_connected(); }, 10));

  EXPECT_EQ(look(injected->undo), Seen::unknown);
  EXPECT_TRUE(agent_->revert(*injected));
}

TEST_F(ServiceFilter, RefusesWhatItMustNotOrCannotReach) {
  const auto code_for = [&](const std::string& address, std::uint32_t port) {
    v1::AgentConfig config = host_.config();
    (*config.mutable_services())["direct"].set_address(address);
    (*config.mutable_services())["direct"].set_port(port);
    const Result<Agent> agent = Agent::open(config);
    if (!agent) return agent.error().code;
    const auto planned =
        agent->plan(fault_of("{duration: 1min, service_block: {service: direct}}"), "a");
    return planned ? Code::conflict : planned.error().code;
  };

  EXPECT_EQ(code_for("", 22), Code::denied);
  EXPECT_EQ(code_for("10.1.2.3", 80), Code::not_found) << "no route in this network namespace";
  EXPECT_EQ(code_for("nothing.invalid", 80), Code::not_found);
  for (const char* const wrong : {"10.1.2", "10.0.0.0/8", "host:80", "https://host", "a b"}) {
    EXPECT_EQ(code_for(wrong, 80), Code::invalid_input) << wrong;
  }
}

TEST_F(ServiceFilter, GetsAProxyWithItsJournalInADeepFolder) {
  const Server server(7702, [](const std::string&) { return page("hello"); });
  v1::AgentConfig config = host_.config();
  config.set_state(host_.folder() / std::string(200, 'd'));
  agent_ = std::make_unique<Agent>(*Agent::open(config));
  fault_ = fault_of("{duration: 1min, http_abort: {service: pages}}");

  const Result<Injected> injected = agent_->inject(fault_, std::string(64, 'i'));

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_TRUE(Client(7702).ask("GET / HTTP/1.1\r\nHost: h\r\n\r\n").starts_with("HTTP/1.1 503"));
  EXPECT_TRUE(agent_->revert(*injected));
}

TEST_F(ServiceFilter, CountsAProxyThatNeverStartedAsReverted) {
  fault_ = fault_of("{duration: 1min, http_abort: {service: pages}}");
  Result<Draft> planned = agent_->plan(fault_, "a");
  ASSERT_TRUE(planned) << planned.error().message;
  v1::Undo& undo = *planned->entry.mutable_undo();
  for (const std::size_t length : {100, 300}) {
    undo.mutable_end_rule()->set_control(host_.folder() / std::string(length, 's'));

    EXPECT_TRUE(revert(undo));
    EXPECT_EQ(look(undo), Seen::baseline);
  }
}

TEST_F(ServiceFilter, ObeysTheLimits) {
  v1::AgentConfig config = host_.config();
  *config.add_limits() =
      fault_of("{duration: 1min, service_delay: {service: direct, delay: 50ms}}");
  agent_ = std::make_unique<Agent>(*Agent::open(config));

  EXPECT_EQ(inject("service_delay: {service: direct, delay: 51ms}").error().code, Code::denied);
  EXPECT_EQ(inject("service_block: {service: direct}").error().code, Code::denied);
  EXPECT_TRUE(inject("service_delay: {service: direct, delay: 50ms}"));
  EXPECT_TRUE(agent_->revert_all());
}

}  // namespace
}  // namespace chokepoint::agents
