// Faults on a whole process: a block of all its ports, and a pause of one without a PID file.
#include <gmock/gmock.h>

#include <array>
#include <list>

#include "agents/system/address.h"
#include "agents/system/port_owner.h"
#include "agents/system/socket_diag.h"
#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/agents/server.h"

namespace chokepoint::agents {
namespace {

using testing::HasSubstr;

constexpr const char* kDown = "service_block: {service: app, action: reject, all_ports: true}";
constexpr const char* kCutOff = "service_block: {service: app, all_ports: true}";

SocketAddress address_of(const std::string& host, int port) {
  return socket_address(*parse_network(host), static_cast<std::uint16_t>(port));
}

Descriptor listening(const std::string& host, int port, int type = SOCK_STREAM) {
  const SocketAddress at = address_of(host, port);
  Descriptor socket(::socket(at.family(), type | SOCK_CLOEXEC, 0));
  EXPECT_EQ(::bind(socket.number(), at.get(), at.length), 0) << host << " " << port;
  if (type == SOCK_STREAM) ::listen(socket.number(), 16);
  return socket;
}

// Not open if it is refused, or gets no answer.
Descriptor connected(const std::string& host, int port, int type = SOCK_STREAM) {
  const SocketAddress to = address_of(host, port);
  Descriptor socket(::socket(to.family(), type | SOCK_CLOEXEC, 0));
  const timeval patience{.tv_sec = 0, .tv_usec = 300'000};
  ::setsockopt(socket.number(), SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
  if (::connect(socket.number(), to.get(), to.length) != 0) socket.reset();
  return socket;
}

bool accepts(const std::string& host, int port) { return connected(host, port).is_open(); }

bool has_event(const Descriptor& socket, int milliseconds) {
  pollfd one{.fd = socket.number(), .events = POLLIN, .revents = 0};
  return ::poll(&one, 1, milliseconds) > 0;
}

bool is_reset(const Descriptor& socket, int milliseconds = 2000) {
  char byte = 0;
  return has_event(socket, milliseconds) && ::recv(socket.number(), &byte, 1, 0) < 0 &&
         errno == ECONNRESET;
}

bool can_reset_connections() {
  const Descriptor server = listening("127.0.0.1", 7799);
  const Descriptor client = connected("127.0.0.1", 7799);
  const auto all = tcp_connections();
  return all && !all->empty() && reset_connection(all->front());
}

// A child process with sockets of its own. It runs each job when the test says so.
class Child {
 public:
  using Sockets = std::vector<Descriptor>;

  explicit Child(const std::vector<std::function<void(Sockets&)>>& jobs) {
    std::array<int, 2> ends{};
    ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data());
    pid_ = ::fork();
    if (pid_ == 0) {
      ::dup2(ends[1], 0);
      ::close_range(3, ~0U, 0);
      Sockets sockets;
      char word = 0;
      for (const auto& job : jobs) {
        if (::read(0, &word, 1) != 1) break;
        job(sockets);
        (void)!::write(0, &word, 1);
      }
      (void)!::read(0, &word, 1);
      ::_exit(0);
    }
    ::close(ends[1]);
    orders_ = Descriptor(ends[0]);
    run_next_job();
  }
  ~Child() {
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
  }
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  void run_next_job() const {
    char word = 0;
    EXPECT_EQ(::write(orders_.number(), &word, 1), 1);
    EXPECT_EQ(::read(orders_.number(), &word, 1), 1);
  }
  pid_t pid() const { return pid_; }

 private:
  pid_t pid_;
  Descriptor orders_;
};

void listen_on_7800(Child::Sockets& own) { own.push_back(listening("0.0.0.0", 7800)); }
void call_7900(Child::Sockets& own) { own.push_back(connected("127.0.0.1", 7900)); }

Descriptor accepted(const Descriptor& listener) {
  return Descriptor(::accept4(listener.number(), nullptr, nullptr, SOCK_CLOEXEC));
}

class AllPorts : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
    config_ = host_.config();
    config_.set_lease(60);
    v1::ProcessTarget& process = (*config_.mutable_processes())["app"];
    process.set_port(7800);
    process.set_executable(own_program());
    service().set_port(7800);
    service().set_process("app");
  }
  void TearDown() override {
    if (agent_) {
      EXPECT_TRUE(agent_->revert_all());
    }
  }

  v1::ServiceTarget& service() { return (*config_.mutable_services())["app"]; }

  Result<Injected> inject(const std::string& text) {
    if (!agent_) agent_ = std::make_unique<Agent>(*Agent::open(config_));
    return agent_->inject(faults_.emplace_back(fault_of("{duration: 1min, " + text + "}")));
  }

  Host host_;
  v1::AgentConfig config_;
  std::list<v1::PrimitiveFault> faults_;
  std::unique_ptr<Agent> agent_;
};

TEST_F(AllPorts, RefusesEachPortOfTheProcessAndNoOther) {
  const Child app({[](Child::Sockets& own) {
    own.push_back(listening("127.0.0.2", 7800));
    own.push_back(listening("127.0.0.2", 7801));
    own.push_back(listening("::", 7802));
    own.push_back(listening("0.0.0.0", 7803, SOCK_DGRAM));
  }});
  const Descriptor replica = listening("127.0.0.3", 7801);
  const Descriptor other = listening("0.0.0.0", 7900);

  const Result<Injected> injected = inject(kDown);

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_FALSE(accepts("127.0.0.2", 7800));
  EXPECT_FALSE(accepts("127.0.0.2", 7801));
  EXPECT_FALSE(accepts("127.0.0.1", 7802));
  EXPECT_FALSE(accepts("::1", 7802));
  const Descriptor datagrams = connected("127.0.0.1", 7803, SOCK_DGRAM);
  ::send(datagrams.number(), "x", 1, 0);
  EXPECT_TRUE(has_event(datagrams, 2000)) << "an error from the port";
  EXPECT_TRUE(accepts("127.0.0.3", 7801));
  EXPECT_TRUE(accepts("127.0.0.1", 7900));
  ASSERT_TRUE(agent_->revert(*injected));
  EXPECT_TRUE(accepts("127.0.0.2", 7800));
  EXPECT_TRUE(accepts("127.0.0.2", 7801));
}

TEST_F(AllPorts, SparesAReplicaWithTheSamePortAtAnotherAddress) {
  (*config_.mutable_processes())["app"].set_port(7801);
  const Child app({[](Child::Sockets& own) {
    for (const int port : {7800, 7801}) own.push_back(listening("127.0.0.2", port));
  }});
  const Descriptor replica = listening("127.0.0.3", 7800);

  ASSERT_TRUE(inject(kDown));

  EXPECT_FALSE(accepts("127.0.0.2", 7800));
  EXPECT_TRUE(accepts("127.0.0.3", 7800));
}

TEST_F(AllPorts, ResetsSilentConnectionsAtOnceAlsoThoseOpenedJustBeforeThePause) {
  if (!can_reset_connections()) GTEST_SKIP() << "this kernel cannot destroy sockets";
  const Descriptor peer = listening("127.0.0.1", 7900);
  const Child app({listen_on_7800, call_7900, call_7900});
  app.run_next_job();
  const Descriptor outgoing = accepted(peer);
  const Descriptor incoming = connected("127.0.0.1", 7800);
  const Descriptor unrelated = connected("127.0.0.1", 7900);
  const Descriptor unrelated_end = accepted(peer);

  Result<Injected> block = inject(kDown);

  ASSERT_TRUE(block) << block.error().message;
  EXPECT_TRUE(is_reset(outgoing));
  EXPECT_TRUE(is_reset(incoming));
  app.run_next_job();
  const Descriptor late = accepted(peer);
  const Result<Injected> pause = inject("process_pause: {process: app}");
  ASSERT_TRUE(pause) << pause.error().message;
  ASSERT_TRUE(agent_->advance(*block));
  EXPECT_TRUE(is_reset(late));
  EXPECT_FALSE(has_event(unrelated, 0));
  EXPECT_EQ(block->driver->touched(block->undo).value_or(v1::Touched()).count(), 3U);
  ASSERT_TRUE(agent_->revert_all());
  EXPECT_TRUE(accepts("127.0.0.1", 7800));
}

TEST_F(AllPorts, SilencesOutgoingConnectionsUntilTheRevert) {
  const Descriptor peer = listening("127.0.0.1", 7900);
  const auto speak = [](Child::Sockets& own) {
    for (std::size_t i = 1; i < own.size(); ++i) ::send(own[i].number(), "x", 1, 0);
  };
  const Child app({listen_on_7800, call_7900, call_7900, speak});
  app.run_next_job();
  const Descriptor early = accepted(peer);
  Result<Injected> injected = inject(kCutOff);
  ASSERT_TRUE(injected) << injected.error().message;
  app.run_next_job();
  const Descriptor late = accepted(peer);
  ASSERT_TRUE(agent_->advance(*injected));

  app.run_next_job();

  EXPECT_FALSE(has_event(early, 100));
  EXPECT_FALSE(has_event(late, 0));
  EXPECT_FALSE(accepts("127.0.0.1", 7800));
  EXPECT_TRUE(accepts("127.0.0.1", 7900));
  EXPECT_EQ(look(injected->undo), Seen::injected);
  ASSERT_TRUE(agent_->revert(*injected));
  for (const Descriptor* socket : {&early, &late}) {
    char byte = 0;
    EXPECT_TRUE(has_event(*socket, 10'000) && ::recv(socket->number(), &byte, 1, 0) == 1);
  }
}

TEST_F(AllPorts, NeverTouchesSshDnsTheControllerOrAPortLeftAlone) {
  config_.mutable_controller()->set_address("127.0.0.1:7900");
  const Descriptor controller = listening("127.0.0.1", 7900);
  const Descriptor resolver = listening("127.0.0.1", 53);
  const Child app({[](Child::Sockets& own) {
    for (const int port : {7800, 22, 7000}) own.push_back(listening("0.0.0.0", port));
    for (const int port : {7900, 53}) own.push_back(connected("127.0.0.1", port));
  }});
  std::vector<Descriptor> spared;
  spared.push_back(accepted(controller));
  spared.push_back(accepted(resolver));
  spared.push_back(connected("127.0.0.1", 22));

  const Result<Injected> injected = inject(kDown);

  ASSERT_TRUE(injected) << injected.error().message;
  for (const Descriptor& socket : spared) {
    ::send(socket.number(), "x", 1, MSG_NOSIGNAL);
    EXPECT_FALSE(has_event(socket, 50));
  }
  EXPECT_TRUE(accepts("127.0.0.1", 22));
  EXPECT_TRUE(accepts("127.0.0.1", 7000));
  EXPECT_FALSE(accepts("127.0.0.1", 7800));
}

TEST_F(AllPorts, EndsByItselfWhenNobodyRenewsIt) {
  config_.set_lease(2);
  const Child app({[](Child::Sockets& own) {
    for (const int port : {7800, 7801}) own.push_back(listening("0.0.0.0", port));
  }});
  ASSERT_TRUE(inject(kDown));

  EXPECT_TRUE(wait_until([] { return accepts("127.0.0.1", 7801); }, 10));
}

TEST_F(AllPorts, NeedsTheConsentOfTheHost) {
  const Child app({listen_on_7800});
  service().clear_process();
  EXPECT_EQ(inject(kDown).error().code, Code::denied);

  service().set_process("nobody");
  EXPECT_THAT(Agent::open(config_).error().message, HasSubstr("there is no process 'nobody'"));
  service().set_process("app");
  service().set_address("localhost");
  EXPECT_FALSE(Agent::open(config_));
}

using ProcessAtAPort = AllPorts;

TEST_F(ProcessAtAPort, IsTheTopOfItsFamilyAndCanOnlyBePaused) {
  const Child app({[](Child::Sockets& own) {
    listen_on_7800(own);
    if (::fork() != 0) return;
    char word = 0;
    while (::recv(0, &word, 1, MSG_PEEK) != 0) ::usleep(1000);  // until the test ends
    ::_exit(0);
  }});

  const Result<Injected> injected = inject("process_pause: {process: app}");

  ASSERT_TRUE(injected) << injected.error().message;
  const auto& paused = injected->undo.continue_process().processes();
  ASSERT_EQ(paused.size(), 2);
  EXPECT_EQ(paused[0].pid(), app.pid());
  EXPECT_EQ(state_of(paused[1]), ProcessState::stopped);
  ASSERT_TRUE(agent_->revert(*injected));
  EXPECT_EQ(inject("process_stop: {process: app}").error().code, Code::denied);
}

TEST_F(ProcessAtAPort, MustBeThereRunItsProgramAndBeTheOnlyOne) {
  EXPECT_EQ(find_port_owner(7800, own_program()).error().code, Code::not_found);
  const Child one({[](Child::Sockets& own) { own.push_back(listening("127.0.0.2", 7800)); }});
  EXPECT_THAT(find_port_owner(7800, "/usr/bin/sleep").error().message,
              HasSubstr("not /usr/bin/sleep"));
  const Child two({[](Child::Sockets& own) { own.push_back(listening("127.0.0.3", 7800)); }});
  EXPECT_THAT(find_port_owner(7800, own_program()).error().message, HasSubstr("both listen"));
}

TEST_F(ProcessAtAPort, IsNeverTheAgentOrItsAncestor) {
  const Descriptor own = listening("0.0.0.0", 7800);
  const Result<Agent> agent = Agent::open(config_);
  const auto is_refused = [&] {
    return std::ranges::all_of(std::array{"process_pause: {process: app}", kDown}, [&](auto text) {
      const auto planned = agent->plan(fault_of(fmt::format("{{duration: 1min, {}}}", text)), "a");
      return !planned && planned.error().code == Code::denied;
    });
  };
  EXPECT_TRUE(is_refused());
  const pid_t child = ::fork();
  if (child == 0) ::_exit(is_refused() ? 0 : 1);
  int status = 1;
  ::waitpid(child, &status, 0);
  EXPECT_EQ(status, 0);
}

TEST_F(ProcessAtAPort, HasNoPidFileNoRestartAndNoReload) {
  const auto is_valid = [&](const auto& change) {
    v1::AgentConfig config = config_;
    change((*config.mutable_processes())["app"], config);
    return static_cast<bool>(check_config(config));
  };
  EXPECT_TRUE(is_valid([](auto&, auto&) {}));
  EXPECT_FALSE(is_valid([](auto& process, auto&) { process.clear_port(); }));
  EXPECT_FALSE(is_valid([](auto& process, auto&) { process.set_pid_file("/run/a.pid"); }));
  EXPECT_FALSE(is_valid([](auto& process, auto&) { process.add_restart("/usr/bin/true"); }));
  EXPECT_FALSE(is_valid(
      [](auto&, auto& config) { (*config.mutable_files())["features"].set_reload("app"); }));
}

}  // namespace
}  // namespace chokepoint::agents
