// Faults on a service's connections, seen by a client: through a proxy that stands before it, and
// through one that new connections are redirected to.
#include <fcntl.h>

#include <array>
#include <list>

#include "agents/proxy/dns.h"
#include "agents/system/order.h"
#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/agents/server.h"
#include "tests/paths.h"
#include "tests/patience.h"

namespace chokepoint::agents {
namespace {

constexpr int kReady = 10;  // where a proxy writes a byte once it listens
constexpr const char* kGet = "GET /orders HTTP/1.1\r\nHost: h\r\n\r\n";

std::string post(const std::string& body) {
  return "POST / HTTP/1.1\r\nHost: h\r\nContent-Length: " + std::to_string(body.size()) +
         "\r\n\r\n" + body;
}

class ServiceFault : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  }
  void TearDown() override {
    if (proxy_ > 0) ::kill(proxy_, SIGTERM);
    if (proxy_ > 0) ::waitpid(proxy_, nullptr, 0);
  }

  void start_proxy(const std::string& kind = "--http") {
    const std::string control = (host_.folder() / "proxied.sock").string();
    std::array<int, 2> ready{};
    ASSERT_EQ(::pipe2(ready.data(), O_CLOEXEC), 0);
    proxy_ = ::fork();
    if (proxy_ == 0) {
      ::dup2(ready[1], kReady);
      ::execl(built_program("chokepoint-proxy").c_str(), "chokepoint-proxy", "--listen",
              "127.0.0.1:7701", "--to", "127.0.0.1:7710", "--control", control.c_str(),
              kind.empty() ? nullptr : kind.c_str(), nullptr);
      ::_exit(127);
    }
    ::close(ready[1]);
    char byte = 0;
    EXPECT_EQ(::read(ready[0], &byte, 1), 1) << "it ended before it listened";
    ::close(ready[0]);
  }

  Injected inject(const std::string& text) {
    fault_ = fault_of("{duration: 1min, " + text + "}");
    agent_.emplace(host_.agent());
    Result<Injected> injected = agent_->inject(fault_);
    if (!injected) throw std::runtime_error(injected.error().message);
    return *std::move(injected);
  }

  Host host_{kLongTestLease};
  pid_t proxy_ = -1;
  v1::PrimitiveFault fault_;
  std::optional<Agent> agent_;
};

TEST_F(ServiceFault, PassesPagesThroughAProxyUntouched) {
  const Server server(7710, [](const std::string&) { return page("hello"); });
  start_proxy();
  Client client(7701);

  EXPECT_EQ(client.ask(kGet), page("hello"));
  EXPECT_EQ(client.ask(kGet), page("hello"));
}

TEST_F(ServiceFault, DelaysAConnectionThatWasOpenBefore) {
  const Server server(7710, [](const std::string&) { return page("hello"); });
  start_proxy();
  Client client(7701);
  client.ask(kGet);

  Injected injected = inject("stream_delay: {service: proxied, delay: 80ms}");

  EXPECT_EQ(client.ask(kGet), page("hello"));
  EXPECT_GE(client.seconds, 0.08);
  ASSERT_TRUE(agent_->revert(injected));
  EXPECT_EQ(client.ask(kGet), page("hello"));
  EXPECT_LT(client.seconds, 0.08);
}

TEST_F(ServiceFault, KeepsALongStreamWholeAndInOrderWhileItBeginsAndEnds) {
  std::string sent(64U << 20U, '\0');
  for (std::size_t i = 0; i < sent.size(); ++i) {
    sent[i] = static_cast<char>(i * 2654435761U >> 24U);
  }
  const Server server(7710, [&](const std::string&) { return sent; });
  start_proxy("");
  Client client(7701);
  std::string got(sent.size() + 1, '\0');
  std::size_t length = 0;
  const auto receive = [&](std::size_t most) {
    for (ssize_t more = 1; length < most && more > 0;) {
      more = ::recv(client.socket(), got.data() + length, most - length, 0);
      if (more > 0) length += static_cast<std::size_t>(more);
    }
  };
  ASSERT_GT(::send(client.socket(), "x", 1, 0), 0);
  receive(sent.size() / 4);

  Injected injected = inject("stream_delay: {service: proxied, delay: 20ms}");
  receive(sent.size() / 2);
  ASSERT_TRUE(agent_->revert(injected));
  receive(sent.size());

  ASSERT_EQ(length, sent.size());
  got.resize(length);
  EXPECT_TRUE(got == sent);
}

TEST_F(ServiceFault, AbortsTheRequestsThatAreMeantAndNoOthers) {
  const Server server(7710, [](const std::string&) { return page("hello"); });
  start_proxy();
  Injected injected =
      inject("http_abort: {service: proxied, status: 429, method: POST, path: /or}");
  Client client(7701);

  EXPECT_EQ(client.ask(kGet), page("hello"));
  EXPECT_TRUE(client.ask("POST /orders HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n")
                  .starts_with("HTTP/1.1 429 "));
  EXPECT_EQ(client.ask("POST /x HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n"), page("hello"));
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, TellsAWrongResultToTheReadersThatAreMeant) {
  const Server server(
      7710, [](const std::string&) { return page(R"({"jsonrpc":"2.0","id":1,"result":"0x5"})"); });
  start_proxy();
  const std::string call = post(R"({"jsonrpc":"2.0","id":1,"method":"balance"})");
  {
    Injected injected =
        inject("rpc_answer: {service: proxied, false_result: poor, readers: [127.0.0.0/8]}");
    Client client(7701);
    EXPECT_NE(client.ask(call).find(R"("result":"0x0")"), std::string::npos);
    EXPECT_NE(client.ask(post(R"({"id":1,"method":"other"})")).find("0x5"), std::string::npos);
    ASSERT_TRUE(agent_->revert(injected));
    EXPECT_NE(client.ask(call).find("0x5"), std::string::npos);
  }
  Injected injected =
      inject("rpc_answer: {service: proxied, false_result: poor, readers: [10.0.0.0/8]}");
  Client client(7701);
  EXPECT_NE(client.ask(call).find("0x5"), std::string::npos);
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, ResetsOpenConnectionsAndNewOnes) {
  const Server server(7710, repeat);
  start_proxy("");  // plain bytes
  Client open(7701);
  open.ask("x");

  Injected injected = inject("connection_reset: {service: proxied}");

  open.ask("x");
  EXPECT_EQ(open.error, ECONNRESET);
  Client fresh(7701);
  fresh.ask("x");
  EXPECT_EQ(fresh.error, ECONNRESET);
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, EndsInTheProxyWhenNobodyRenewsIt) {
  host_.use_lease(kShortTestLease);
  const Server server(7710, [](const std::string&) { return page("hello"); });
  start_proxy();
  Injected injected = inject("http_abort: {service: proxied}");
  Client client(7701);
  EXPECT_TRUE(client.ask(kGet).starts_with("HTTP/1.1 503 "));

  ::usleep(3'200'000);  // the lease is 2 s, and the proxy's a second longer

  EXPECT_EQ(client.ask(kGet), page("hello"));
  EXPECT_EQ(look(injected.undo), Seen::baseline);
  EXPECT_FALSE(agent_->renew(injected));
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, IsRefusedWhereNoProxyStands) {
  Agent agent = host_.agent();
  const v1::PrimitiveFault fault =
      fault_of("{duration: 1min, stream_delay: {service: proxied, delay: 80ms}}");

  const Result<Injected> injected = agent.inject(fault);

  ASSERT_FALSE(injected);
  EXPECT_EQ(injected.error().code, Code::not_found);
  EXPECT_NE(injected.error().hint.find("chokepoint-proxy"), std::string::npos);
}

TEST_F(ServiceFault, RedirectsNewConnectionsAndLeavesOpenOnesAlone) {
  const Server server(7700, repeat);
  Client open(7700);
  open.ask("x");

  Injected injected = inject("stream_delay: {service: direct, delay: 80ms, direction: both}");

  EXPECT_EQ(open.ask("x"), "x");
  EXPECT_LT(open.seconds, 0.08);
  Client fresh(7700);
  EXPECT_EQ(fresh.ask("x"), "x");
  EXPECT_GE(fresh.seconds, 0.16);
  ASSERT_TRUE(agent_->revert(injected));
  Client after(7700);
  EXPECT_EQ(after.ask("x"), "x");
  EXPECT_LT(after.seconds, 0.08);
  EXPECT_EQ(open.ask("x"), "x");
  EXPECT_EQ(fresh.ask("x"), "x");
  ::shutdown(fresh.socket(), SHUT_RDWR);  // the last connection of the proxy
  for (int i = 0; i < 200 && !host_.workers().empty(); ++i) ::usleep(10000);
  EXPECT_TRUE(host_.workers().empty());
}

TEST_F(ServiceFault, ResetsItsShareOfTheConnectionsThatWereOpenWithoutAProxy) {
  const Server server(7700, repeat);
  std::list<Client> pool;
  for (int i = 0; i < 40; ++i) pool.emplace_back(7700);

  Injected injected = inject("connection_reset: {service: direct, share: 50%}");

  std::uint64_t reset = 0;
  for (Client& client : pool) {
    ASSERT_TRUE(agent_->renew(injected));
    if (client.ask("x") != "x" && client.error == ECONNRESET) ++reset;
  }
  EXPECT_NEAR(static_cast<double>(reset), 20, 16);  // five deviations
  EXPECT_EQ(count_touched(injected.undo).value_or(v1::Touched()).count(), reset);
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, AsksHttpClientsToLeaveTheProxyAfterTheRevert) {
  const Server server(7702, [](const std::string&) { return page("hello"); });
  Injected injected = inject("http_abort: {service: pages}");
  Client pooled(7702);
  EXPECT_TRUE(pooled.ask(kGet).starts_with("HTTP/1.1 503 "));

  ASSERT_TRUE(agent_->revert(injected));

  const std::string answer = pooled.ask(kGet);
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 200 ")) << answer;
  EXPECT_NE(answer.find("Connection: close"), std::string::npos) << answer;
  EXPECT_TRUE(wait_until([&] { return host_.workers().empty(); }, 10));
}

TEST_F(ServiceFault, LetsRedirectedConnectionsComeToTheirEndWhenItIsTakenBack) {
  const Server server(7700, repeat);
  Injected injected = inject("stream_delay: {service: direct, delay: 300ms}");
  Client client(7700);
  std::string answer;
  std::thread asking([&] { answer = client.ask("x"); });
  EXPECT_TRUE(
      wait_until([&] { return count_touched(injected.undo).value_or(v1::Touched()).count() > 0; },
                 kHangSeconds));

  ASSERT_TRUE(agent_->revert(injected));

  asking.join();
  EXPECT_EQ(answer, "x");
}

TEST_F(ServiceFault, OfARedirectedServiceHealsByItselfWhenNobodyRenewsIt) {
  host_.use_lease(kShortTestLease);
  const Server server(7702, [](const std::string&) { return page("hello"); });
  Injected injected = inject("http_abort: {service: pages}");
  {
    Client client(7702);
    EXPECT_TRUE(client.ask(kGet).starts_with("HTTP/1.1 503 "));
  }

  ::usleep(3'500'000);

  Client client(7702);
  EXPECT_EQ(client.ask(kGet), page("hello"));
  EXPECT_TRUE(wait_until([&] { return host_.workers().empty(); }, 10));
  EXPECT_TRUE(agent_->revert(injected));
  EXPECT_EQ(look(injected.undo), Seen::baseline);
}

TEST_F(ServiceFault, LimitsWhatGoesThrough) {
  const std::size_t size = 200'000;
  const Server server(7700, [&](const std::string&) { return std::string(size, 'x'); });
  Injected injected = inject("stream_bandwidth: {service: direct, rate: 1MB/s}");
  Client client(7700);
  const auto begun = std::chrono::steady_clock::now();
  std::size_t got = client.ask("x").size();
  char piece[65536];
  while (got < size) {
    const ssize_t more = ::recv(client.socket(), piece, sizeof piece, 0);
    ASSERT_GT(more, 0);
    got += static_cast<std::size_t>(more);
  }
  const double took =
      std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();

  EXPECT_GE(took, 0.19);
  EXPECT_LT(took, 1.0);
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, AnswersForAResolver) {
  Injected injected = inject("dns_answer: {service: names, names: [example], answer: wrong}");
  const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const sockaddr_in to = loopback(7703);
  const timeval patience{.tv_sec = kHangSeconds, .tv_usec = 0};
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  ASSERT_EQ(::connect(socket, reinterpret_cast<const sockaddr*>(&to), sizeof to), 0);
  const proxy::Octets query = proxy::query_for(5, "api.example");
  ::send(socket, query.data(), query.size(), 0);
  proxy::Octets answer(512);
  const ssize_t got = ::recv(socket, answer.data(), answer.size(), 0);
  ::close(socket);

  ASSERT_GT(got, 0);
  const auto told = proxy::read_answer(std::span(answer).first(static_cast<std::size_t>(got)));
  ASSERT_TRUE(told);
  EXPECT_EQ(told->address, "192.0.2.7");
  EXPECT_TRUE(agent_->revert(injected));
}

// Whether a query from this network namespace is answered. An expected answer may take long.
bool is_answered(const char* address, std::uint16_t port, bool is_expected = false) {
  const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  sockaddr_in to = loopback(port);
  ::inet_pton(AF_INET, address, &to.sin_addr);
  const timeval patience{.tv_sec = is_expected ? kHangSeconds : 0, .tv_usec = 300'000};
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  const proxy::Octets query = proxy::query_for(5, "api.example");
  ::sendto(socket, query.data(), query.size(), 0, reinterpret_cast<sockaddr*>(&to), sizeof to);
  char byte = 0;
  const bool is_there = ::recv(socket, &byte, 1, 0) > 0;
  ::close(socket);
  return is_there;
}

// Another host: a process in a network namespace of its own, connected to this one.
class Neighbour {
 public:
  Neighbour() {
    process_ = ::fork();
    if (process_ == 0) {
      if (::unshare(CLONE_NEWNET) != 0) ::_exit(1);
      while (true) ::pause();
    }
    const std::string there = fmt::format("nsenter --net=/proc/{}/ns/net ip ", process_);
    const std::string commands = fmt::format(
        "until ip link add here type veth peer name there netns {0} 2>/dev/null && "
        "{1} link show there >/dev/null; do ip link del here 2>/dev/null; sleep 0.01; done; "
        "ip addr add 10.99.0.1/24 dev here && ip link set here up && "
        "{1} addr add 10.99.0.2/24 dev there && {1} link set there up",
        process_, there);
    is_connected_ = std::system(commands.c_str()) == 0;
  }
  ~Neighbour() {
    ::kill(process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
  }
  Neighbour(const Neighbour&) = delete;
  Neighbour& operator=(const Neighbour&) = delete;

  bool is_connected() const { return is_connected_; }
  bool reaches(std::uint16_t port, bool is_expected = false) const {
    const pid_t child = ::fork();
    if (child == 0) {
      const int there = ::open(fmt::format("/proc/{}/ns/net", process_).c_str(), O_RDONLY);
      if (::setns(there, CLONE_NEWNET) != 0) ::_exit(2);
      ::_exit(is_answered("10.99.0.1", port, is_expected) ? 1 : 0);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) < 2);
    return WEXITSTATUS(status) == 1;
  }

 private:
  pid_t process_;
  bool is_connected_ = false;
};

TEST_F(ServiceFault, OpensTheResolverToNobodyWhoDidNotReachItBefore) {
  const Neighbour neighbour;
  ASSERT_TRUE(neighbour.is_connected());
  const auto resolver_at = [](in_addr_t address) {
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    sockaddr_in at = loopback(7703);
    at.sin_addr.s_addr = htonl(address);
    EXPECT_EQ(::bind(socket, reinterpret_cast<sockaddr*>(&at), sizeof at), 0);
    return socket;
  };
  for (const bool is_open : {false, true}) {
    const int resolver = resolver_at(is_open ? INADDR_ANY : INADDR_LOOPBACK);
    Injected injected = inject("dns_answer: {service: names, answer: none}");
    const auto proxy = order(injected.undo.end_rule().control(), "status");
    ASSERT_TRUE(proxy);

    EXPECT_TRUE(is_answered("127.0.0.1", 7703, true));
    EXPECT_EQ(neighbour.reaches(7703, is_open), is_open);
    EXPECT_FALSE(neighbour.reaches(proxy->listen));
    EXPECT_FALSE(is_answered("127.0.0.1", proxy->listen));
    EXPECT_TRUE(agent_->revert(injected));
    ::close(resolver);
  }
}

TEST_F(ServiceFault, RunsTheProxyAsAUserOfItsOwn) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can become another user";
  Injected injected = inject("dns_answer: {service: names, answer: none}");
  int found = 0;
  for (const auto& entry : fs::directory_iterator("/proc")) {
    std::ifstream command(entry.path() / "cmdline");
    std::ostringstream words;
    words << command.rdbuf();
    if (words.str().find(injected.undo.end_rule().control()) == std::string::npos) continue;
    std::ifstream file(entry.path() / "status");
    std::ostringstream text;
    text << file.rdbuf();
    EXPECT_NE(text.str().find("Uid:\t1879100000\t1879100000"), std::string::npos);
    EXPECT_NE(text.str().find("CapEff:\t0000000000000000"), std::string::npos);
    ++found;
  }
  EXPECT_EQ(found, 1);
  EXPECT_TRUE(agent_->revert(injected));
}

TEST_F(ServiceFault, AnswersForAResolverInEachOfItsWays) {
  for (const char* const answer :
       {"answer: fail", "answer: none", "answer: empty", "answer: slow, delay: 50ms"}) {
    Injected injected = inject(std::string("dns_answer: {service: names, ") + answer + "}");
    EXPECT_TRUE(agent_->revert(injected)) << answer;
  }
}

}  // namespace
}  // namespace chokepoint::agents
