#include <sys/socket.h>
#include <sys/un.h>

#include "base/descriptor.h"
#include "tests/agents/systemd.h"

namespace chokepoint::agents {
namespace {

constexpr std::string_view kStopUnit = "{duration: 1min, process_stop: {process: service}}";

class Unit : public testing::Test {
 protected:
  void SetUp() override {
    if (!systemd_.is_running()) GTEST_SKIP() << "no systemd can be started here";
  }

  const Systemd systemd_;
  const Host host_;
  Agent agent_ = host_.agent();
};

TEST_F(Unit, ThatAlwaysRestartsStaysDownUntilTheRevert) {
  const pid_t before = Systemd::main_process();
  ASSERT_GT(before, 0);
  const v1::PrimitiveFault fault = fault_of(kStopUnit);

  Result<Injected> injected = agent_.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  ::usleep(500'000);  // systemd would have restarted it after 100 ms
  EXPECT_EQ(Systemd::main_process(), 0);
  ASSERT_TRUE(agent_.revert(*injected));
  EXPECT_GT(Systemd::main_process(), 0);
  EXPECT_NE(Systemd::main_process(), before);
}

TEST_F(Unit, ThatSomebodyStartsEndsTheFault) {
  const v1::PrimitiveFault fault = fault_of(kStopUnit);
  Result<Injected> injected = agent_.inject(fault);
  ASSERT_TRUE(injected) << injected.error().message;
  ASSERT_TRUE(agent_.advance(*injected));
  ASSERT_TRUE(Systemd::systemctl({"start", "practice.service"}));

  const Result<double> next = agent_.advance(*injected);

  ASSERT_FALSE(next);
  EXPECT_NE(next.error().message.find("somebody started practice.service"), std::string::npos);
  EXPECT_TRUE(agent_.revert(*injected));
}

// Without a process, so that nothing outlives the test.
void write_unit(const std::string& name, const std::string& relation) {
  std::ofstream("/run/units/" + name + ".service")
      << "[Unit]\nDefaultDependencies=no\n"
      << relation
      << "\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/bin/test ! -e "
         "/run/broken\n";
}

TEST_F(Unit, ComesBackWithAllUnitsThatStoppedWithIt) {
  const std::vector<std::pair<std::string, std::string>> units = {
      {"web", "Requires=practice.service"},
      {"bound", "BindsTo=web.service"},
      {"a\\x2dpart", "PartOf=bound.service"},
      {"follower", "StopPropagatedFrom=practice.service"},
      {"early", "Requisite=practice.service web.service\nAfter=web.service"}};
  write_unit("idle", "Requires=practice.service");
  write_unit("bystander", "Wants=practice.service\nAfter=idle.service");
  for (const auto& [name, relation] : units) write_unit(name, relation);
  for (const auto& unit : units) ASSERT_TRUE(Systemd::systemctl({"start", unit.first}));
  ASSERT_TRUE(Systemd::systemctl({"start", "bystander"}));
  const v1::PrimitiveFault fault = fault_of(kStopUnit);

  Result<Injected> injected = agent_.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  for (const auto& unit : units)
    EXPECT_FALSE(Systemd::systemctl({"is-active", unit.first})) << unit.first;
  ASSERT_TRUE(agent_.revert(*injected));
  for (const auto& unit : units)
    EXPECT_TRUE(Systemd::systemctl({"is-active", unit.first})) << unit.first;
  EXPECT_FALSE(Systemd::systemctl({"is-active", "idle"}));
}

TEST_F(Unit, IsNotRevertedWhileADependentStaysDown) {
  write_unit("web", "Requires=practice.service");
  ASSERT_TRUE(Systemd::systemctl({"start", "web"}));
  const v1::PrimitiveFault fault = fault_of(kStopUnit);
  Result<Injected> injected = agent_.inject(fault);
  ASSERT_TRUE(injected) << injected.error().message;
  std::ofstream("/run/broken") << "";

  const auto reverted = agent_.revert(*injected);

  ASSERT_FALSE(reverted);
  EXPECT_NE(reverted.error().message.find("web.service"), std::string::npos);
  fs::remove("/run/broken");
}

TEST_F(Unit, IsRefusedIfADependentCouldNotBeStartedAgain) {
  write_unit("web", "Requires=practice.service\nRefuseManualStart=yes");
  write_unit("starter", "Wants=web.service\nAfter=web.service");
  ASSERT_TRUE(Systemd::systemctl({"start", "starter"}));
  const v1::PrimitiveFault fault = fault_of(kStopUnit);

  const Result<Injected> injected = agent_.inject(fault);

  ASSERT_FALSE(injected);
  EXPECT_EQ(injected.error().code, Code::denied);
  EXPECT_GT(Systemd::main_process(), 0);
}

class SocketUnit : public Unit {
 protected:
  void SetUp() override {
    Unit::SetUp();
    if (IsSkipped()) return;
    std::ofstream("/run/units/practice.socket")
        << "[Unit]\nDefaultDependencies=no\n[Socket]\nListenStream=" << kPath << "\n";
    ASSERT_TRUE(Systemd::systemctl({"stop", "practice.service"}));
    ASSERT_TRUE(Systemd::systemctl({"start", "practice.socket"}));
    ASSERT_TRUE(Systemd::systemctl({"start", "practice.service"}));
  }

  static bool accepts_connections() {
    const Descriptor client(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    kPath.copy(address.sun_path, kPath.size());
    return ::connect(client.number(), reinterpret_cast<sockaddr*>(&address), sizeof address) == 0;
  }

  static constexpr std::string_view kPath = "/run/practice.sock";
  const v1::PrimitiveFault fault_ = fault_of(kStopUnit);
};

TEST_F(SocketUnit, IsNotStartedByAConnection) {
  Result<Injected> injected = agent_.inject(fault_);

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_FALSE(accepts_connections());
  EXPECT_EQ(Systemd::main_process(), 0);
  ASSERT_TRUE(agent_.revert(*injected));
  EXPECT_TRUE(accepts_connections());
  EXPECT_GT(Systemd::main_process(), 0);
}

TEST_F(SocketUnit, GetsItsSocketBackAfterSomebodyStartedIt) {
  Result<Injected> injected = agent_.inject(fault_);
  ASSERT_TRUE(injected) << injected.error().message;
  ASSERT_TRUE(Systemd::systemctl({"start", "practice.service"}));

  ASSERT_TRUE(agent_.revert(*injected));

  EXPECT_TRUE(accepts_connections());
  EXPECT_GT(Systemd::main_process(), 0);
}

TEST_F(Unit, CanBePaused) {
  const v1::PrimitiveFault fault = fault_of("{duration: 1min, process_pause: {process: service}}");

  Result<Injected> injected = agent_.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  const v1::ProcessIdentity service = *identify_process(Systemd::main_process());
  EXPECT_EQ(state_of(service), ProcessState::stopped);
  ASSERT_TRUE(agent_.revert(*injected));
  EXPECT_EQ(state_of(service), ProcessState::running);
}

TEST_F(Unit, ThatDoesNotRunIsRefused) {
  ASSERT_TRUE(Systemd::systemctl({"stop", "practice.service"}));
  const v1::PrimitiveFault fault = fault_of(kStopUnit);

  const Result<Injected> injected = agent_.inject(fault);

  ASSERT_FALSE(injected);
  EXPECT_EQ(injected.error().code, Code::not_found);
}

}  // namespace
}  // namespace chokepoint::agents
