// The agent as a daemon, and a controller that speaks to it as the real one does.
#include "tests/agents/link/attend.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <atomic>
#include <thread>

#include "agents/system/wait.h"
#include "tests/agents/server.h"
#include "tests/paths.h"
#include "tests/patience.h"

namespace chokepoint::agents {
namespace {

TEST_F(Attend, SaysWhoItIsAndWhatItMayTouch) {
  controller_.emplace("127.0.0.1:0", grpc::InsecureServerCredentials());
  start_agent(fmt::format("controller: {{address: '127.0.0.1:{}'}}\nplaces: [hall-1]\n",
                          controller_->port()));

  const auto hello = controller_->hello();

  ASSERT_TRUE(hello);
  EXPECT_EQ(hello->agent(), "practice");
  EXPECT_EQ(hello->places(0), "hall-1");
  EXPECT_EQ(hello->lease(), kLongTestLease);
  EXPECT_NE(hello->ShortDebugString().find("file features"), std::string::npos);
  EXPECT_GT(hello->capabilities_size(), 3);
}

TEST_F(Attend, InjectsAndRevertsAsItIsTold) {
  start_controller();

  ASSERT_TRUE(controller_->inject("1", "a", kBloat));

  const auto injected = controller_->outcome("1");
  ASSERT_TRUE(injected);
  EXPECT_EQ(injected->code(), v1::OUTCOME_CODE_DONE) << injected->message();
  EXPECT_EQ(injected->seen(), v1::SIGHT_INJECTED);
  EXPECT_NE(file_text(), before_);
  ASSERT_TRUE(controller_->revert("2", "a"));
  const auto reverted = controller_->outcome("2");
  ASSERT_TRUE(reverted);
  EXPECT_EQ(reverted->code(), v1::OUTCOME_CODE_DONE) << reverted->message();
  EXPECT_EQ(reverted->seen(), v1::SIGHT_BASELINE);
  EXPECT_EQ(file_text(), before_);
}

TEST_F(Attend, SaysWhatItWouldDoAndTouchesNothing) {
  start_controller();
  v1::ToAgent order;
  order.set_order("1");
  *order.mutable_plan()->mutable_fault() = fault_of(kBloat);

  ASSERT_TRUE(controller_->order(order));

  const auto planned = controller_->outcome("1");
  ASSERT_TRUE(planned);
  EXPECT_GE(planned->plan_size(), 1);
  EXPECT_EQ(file_text(), before_);
}

TEST_F(Attend, RefusesWhatItsConfigurationDoesNotAllowAndWhatIsNoFault) {
  start_controller();
  controller_->inject("1", "a", "{duration: 1min, process_pause: {process: database}}");
  v1::ToAgent endless;
  endless.set_order("2");
  endless.mutable_inject()->set_id("b");
  *endless.mutable_inject()->mutable_fault() = fault_of(kPause);
  endless.mutable_inject()->mutable_fault()->set_duration(0);
  controller_->order(endless);
  controller_->inject("3", "../c", kBloat);

  EXPECT_EQ(controller_->outcome("1")->code(), v1::OUTCOME_CODE_DENIED);
  const auto wrong = controller_->outcome("2");
  EXPECT_EQ(wrong->code(), v1::OUTCOME_CODE_INVALID_INPUT);
  EXPECT_NE(wrong->message().find("duration"), std::string::npos) << wrong->message();
  EXPECT_EQ(controller_->outcome("3")->code(), v1::OUTCOME_CODE_INVALID_INPUT);
  EXPECT_EQ(file_text(), before_);
}

TEST_F(Attend, CarriesOutAnOrderOnce) {
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));
  controller_->revert("2", "a");
  ASSERT_TRUE(controller_->outcome("2"));

  controller_->inject("1", "a", kBloat);

  const auto again = controller_->outcome("1");
  ASSERT_TRUE(again);
  EXPECT_EQ(again->code(), v1::OUTCOME_CODE_DONE);
  EXPECT_EQ(file_text(), before_);
}

TEST_F(Attend, RevertsWhatNobodyRenews) {
  host_.use_lease(kShortTestLease);
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));
  for (int i = 0; i < 5; ++i) {
    ::usleep(600'000);
    controller_->renew("a");
  }
  EXPECT_NE(file_text(), before_) << text_of("out");

  EXPECT_TRUE(is_whole_within(3));  // the lease is 2 s

  const auto ended = controller_->hear([](const v1::FromAgent& one) {
    return one.has_outcome() && one.outcome().code() == v1::OUTCOME_CODE_ENDED;
  });
  ASSERT_TRUE(ended);
  EXPECT_EQ(ended->outcome().id(), "a");
}

TEST_F(Attend, RevertsWhenTheControllerIsGone) {
  host_.use_lease(kShortTestLease);
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));

  controller_->stop();

  EXPECT_TRUE(is_whole_within(3));
}

TEST_F(Attend, RevertsAtOnceWhenTheGuardianIsKilled) {
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));

  ::kill(agent_, SIGKILL);

  EXPECT_TRUE(is_whole_within(kHangSeconds));
}

TEST_F(Attend, RevertsAtOnceWhenTheCoreIsKilledAndConnectsAgain) {
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));

  ::kill(core(), SIGKILL);

  EXPECT_TRUE(is_whole_within(kHangSeconds));
  EXPECT_TRUE(controller_->hello());
}

TEST_F(Attend, RevertsWhenTheCoreStandsStill) {
  host_.use_lease(kShortTestLease);
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));

  ::kill(core(), SIGSTOP);

  EXPECT_TRUE(is_whole_within(5));  // it is taken for dead after 2 s
}

TEST_F(Attend, GivesTheLinkNoRights) {
  start_controller();
  std::string link;
  for (const v1::ProcessIdentity& process : family_of(*identify_process(agent_))) {
    std::ifstream file(fmt::format("/proc/{}/status", process.pid()));
    std::ostringstream text;
    text << file.rdbuf();
    if (text.str().find("chokepoint-link") != std::string::npos) link = text.str();
  }

  ASSERT_NE(link, "");
  EXPECT_NE(link.find("CapEff:\t0000000000000000"), std::string::npos) << link;
  EXPECT_NE(link.find("NoNewPrivs:\t1"), std::string::npos) << link;
  if (::geteuid() == 0) {
    EXPECT_NE(link.find("Uid:\t1879100001"), std::string::npos)
        << link;  // whom no account belongs to
  }
}

TEST_F(Attend, ObeysNoControllerOfAnotherUser) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can become another user";
  const pid_t other = ::fork();
  if (other == 0) {
    constexpr uid_t kUser = 12'345;
    if (::setresuid(kUser, kUser, kUser) != 0) ::_exit(2);
    const int listener = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    at.sin_port = htons(kPortOfAnotherUser);
    ::bind(listener, reinterpret_cast<const sockaddr*>(&at), sizeof at);
    ::listen(listener, 1);
    while (::accept(listener, nullptr, nullptr) >= 0) {
    }
    ::_exit(0);
  }

  start_agent(fmt::format("controller: {{address: '127.0.0.1:{}'}}\n", kPortOfAnotherUser));

  EXPECT_TRUE(wait_until(
      [&] { return text_of("out").find("user 12345 listens at") != std::string::npos; }, 10))
      << text_of("out");
  ::kill(other, SIGKILL);
  ::waitpid(other, nullptr, 0);
}

TEST_F(Attend, ListensOnNoPort) {
  if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));

  int listeners = 0;
  for (const char* const table : {"tcp", "tcp6", "udp", "udp6"}) {
    std::ifstream file(std::string("/proc/self/net/") + table);
    std::string line;
    for (std::getline(file, line); std::getline(file, line);) {
      const bool is_listener = line.find(" 0A ") != std::string::npos || table[0] == 'u';
      if (is_listener) ++listeners;
    }
  }
  EXPECT_EQ(listeners, 1) << "only the controller";
}

TEST_F(Attend, RevertsEverythingWhenItIsEnded) {
  start_controller();
  controller_->inject("1", "a", kBloat);
  controller_->inject("2", "b", kPause);
  ASSERT_TRUE(controller_->outcome("1"));
  ASSERT_TRUE(controller_->outcome("2"));

  ::kill(agent_, SIGTERM);

  EXPECT_EQ(agent_exit(), 0);
  EXPECT_EQ(file_text(), before_);
  EXPECT_TRUE(host_.agent().standing()->empty());
}

TEST_F(Attend, ComesBackToAControllerThatWasAway) {
  start_controller();
  const int port = controller_->port();
  controller_->stop();
  ::usleep(300'000);

  controller_.emplace(fmt::format("127.0.0.1:{}", port), grpc::InsecureServerCredentials());

  EXPECT_TRUE(controller_->hello());
}

TEST_F(Attend, ReportsWhatAFaultTouchedWhileItIsActiveAndWhenItEnds) {
  host_.use_lease(kShortTestLease);
  start_controller();
  controller_->inject("1", "a", "{duration: 1500ms, config_bloat: {file: features, entries: 9}}");
  EXPECT_EQ(controller_->outcome("1")->touched().ShortDebugString(), R"(unit: "reads")");
  controller_->renew("a");

  EXPECT_NE(file_text(), before_);

  EXPECT_TRUE(controller_->hear([](const v1::FromAgent& said) {
    return said.heartbeat().standing_size() == 1 && said.heartbeat().standing(0).has_touched();
  }));
  EXPECT_EQ(controller_->outcome("")->touched().count(), 1U);
  controller_->revert("2", "a");
  EXPECT_EQ(controller_->outcome("2")->touched().count(), 1U);
}

TEST_F(Attend, ReportsConnectionsThatAProxySpares) {
  host_.use_lease(kLeaseForHeartbeats);
  if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  const Server server(7700, repeat);
  Client pooled(7700);
  start_controller();
  controller_->inject("1", "a", "{duration: 1min, stream_delay: {service: direct, delay: 1ms}}");
  ASSERT_EQ(controller_->outcome("1")->seen(), v1::SIGHT_INJECTED);

  std::atomic<bool> is_heard = false;
  std::thread user([&] {
    for (; !is_heard; pooled.ask("x")) controller_->renew("a");
  });

  EXPECT_TRUE(controller_->hear([](const v1::FromAgent& said) {
    return said.heartbeat().standing_size() == 1 &&
           said.heartbeat().standing(0).touched().spared_connections() == 1;
  }));

  is_heard = true;
  user.join();
  controller_->revert("2", "a");
  EXPECT_EQ(controller_->outcome("2")->touched().spared_connections(), 1U);
}

TEST_F(Attend, EndsAtOnceWhileItDialsAControllerThatSaysNothing) {
  const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in at{};
  at.sin_family = AF_INET;
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof at;
  ASSERT_EQ(::bind(listener, reinterpret_cast<const sockaddr*>(&at), size), 0);
  ASSERT_EQ(::listen(listener, 1), 0);
  ::getsockname(listener, reinterpret_cast<sockaddr*>(&at), &size);
  start_agent(fmt::format("controller: {{address: '127.0.0.1:{}'}}\n", ntohs(at.sin_port)));
  const int call = ::accept(listener, nullptr, nullptr);
  const auto begun = std::chrono::steady_clock::now();

  ::kill(agent_, SIGTERM);

  EXPECT_EQ(agent_exit(), 0);
  EXPECT_LT(std::chrono::steady_clock::now() - begun, std::chrono::seconds(3));
  ::close(call);
  ::close(listener);
}

TEST_F(Attend, WritesFiguresAndLogsAsJson) {
  host_.use_lease(kLeaseForHeartbeats);
  start_controller();
  controller_->inject("1", "a", kBloat);
  ASSERT_TRUE(controller_->outcome("1"));
  for (int i = 0; i < 100 * kHangSeconds &&
                  text_of("metrics.prom").find("inject_seconds_count 1") == std::string::npos;
       ++i) {
    ::usleep(10'000);
    if (i % 50 == 0) controller_->renew("a");
  }

  EXPECT_NE(text_of("metrics.prom").find("chokepoint_agent_faults_active 1"), std::string::npos);
  EXPECT_NE(text_of("metrics.prom").find("chokepoint_agent_inject_seconds_count 1"),
            std::string::npos);
  EXPECT_NE(text_of("out").find(R"("level":"info","program":"chokepoint-agent","message":")"),
            std::string::npos);
}

// Certificates of an authority that the test makes.
class AttendWithCertificates : public Attend {
 protected:
  void SetUp() override {
    run("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=ca -keyout "
        "ca.key -out ca.pem");
    issue("controller", "-days 1");
    issue("agent", "-days 1");
  }

  void run(const std::string& arguments) const {
    const std::string command =
        fmt::format("cd {} && openssl {} 2>/dev/null", host_.folder().string(), arguments);
    ASSERT_EQ(std::system(command.c_str()), 0) << command;
  }
  void issue(const std::string& name, const std::string& validity,
             const std::string& more_names = "") const {
    host_.write("ext", "subjectAltName=IP:127.0.0.1" + more_names);
    run(
        fmt::format("req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={0} -keyout "
                    "{0}.key -out {0}.csr",
                    name));
    run(fmt::format(
        "x509 -req -in {0}.csr -CA ca.pem -CAkey ca.key -CAcreateserial -extfile ext {1} "
        "-out {0}.pem",
        name, validity));
  }
  void start_secure_controller() {
    grpc::SslServerCredentialsOptions options(
        GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY);
    options.pem_root_certs = text_of("ca.pem");
    options.pem_key_cert_pairs.push_back({text_of("controller.key"), text_of("controller.pem")});
    controller_.emplace("127.0.0.1:0", grpc::SslServerCredentials(options));
  }
  std::string config(const std::string& name, const std::string& authority = "ca") const {
    return fmt::format(
        "controller: {{address: '127.0.0.1:{0}', authority: {1}/{3}.pem, certificate: {1}/{2}.pem, "
        "key: {1}/{2}.key}}\n",
        controller_->port(), host_.folder().string(), name, authority);
  }
};

TEST_F(AttendWithCertificates, SpeaksToAControllerThatItBelieves) {
  start_secure_controller();

  start_agent(config("agent"));

  EXPECT_TRUE(controller_->hello());
}

TEST_F(AttendWithCertificates, FindsThemBesideItsFile) {
  start_secure_controller();

  start_agent(fmt::format(
      "controller: {{address: '127.0.0.1:{}', authority: ca.pem, certificate: agent.pem, "
      "key: ./agent.key}}\n",
      controller_->port()));

  EXPECT_TRUE(controller_->hello());
}

TEST_F(AttendWithCertificates, RefusesToStartWithOneThatExpired) {
  start_secure_controller();
  issue("late", "-days -1");

  start_agent(config("late"));

  EXPECT_EQ(agent_exit(), 2);
  EXPECT_NE(text_of("out").find("late.pem expired on "), std::string::npos) << text_of("out");
}

TEST_F(AttendWithCertificates, RefusesToStartWithAnothersKey) {
  start_secure_controller();
  fs::copy_file(host_.folder() / "agent.pem", host_.folder() / "mixed.pem");
  fs::copy_file(host_.folder() / "controller.key", host_.folder() / "mixed.key");

  start_agent(config("mixed"));

  EXPECT_EQ(agent_exit(), 2);
  EXPECT_NE(text_of("out").find("another key"), std::string::npos) << text_of("out");
}

TEST_F(AttendWithCertificates, SaysNothingToAControllerOfAnotherAuthority) {
  start_secure_controller();
  run("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=other "
      "-keyout "
      "other.key -out other.pem");

  start_agent(config("agent", "other"));

  for (int i = 0; i < 1000 && text_of("out").find("no controller answers") == std::string::npos;
       ++i) {
    ::usleep(10'000);
  }
  EXPECT_NE(text_of("out").find("no controller answers"), std::string::npos) << text_of("out");
}

TEST_F(AttendWithCertificates, ObeysNoOperatorWhoPosesAsAController) {
  issue("controller", "-days 1", ",URI:spiffe://example/chokepoint/operator/mallory");
  start_secure_controller();
  start_agent(config("agent"));
  ASSERT_TRUE(controller_->hello());
  before_ = file_text();

  controller_->inject("1", "a", kBloat);

  const std::string says = "must have the role 'controller'";
  wait_until([&] { return text_of("out").find(says) != std::string::npos; }, 10);
  EXPECT_NE(text_of("out").find(says), std::string::npos) << text_of("out");
  EXPECT_EQ(file_text(), before_);
}

TEST_F(AttendWithCertificates, WantsThemBeyondThisHost) {
  start_agent("controller: {address: 'controller.example:7443'}\n");

  EXPECT_EQ(agent_exit(), 2);
  EXPECT_NE(text_of("out").find("there is no certificate"), std::string::npos) << text_of("out");
}

}  // namespace
}  // namespace chokepoint::agents
