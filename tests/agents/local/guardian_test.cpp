// The programs as they are run: commands, the agent that they start, and its guardian.
#include <sstream>

#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/paths.h"
#include "tests/patience.h"

namespace chokepoint::agents {
namespace {

const std::string kAgent = built_program("chokepoint-agent");

int exit_of_child(pid_t child) {
  int status = 0;
  ::waitpid(child, &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

class GuardianTest : public testing::Test {
 protected:
  void SetUp() override {
    host_.write("agent.yaml", host_.config_text());
    host_.write("fault.yaml", kPause);
    host_.write("out", "");
    (void)host_.agent();  // makes the folder of the journal
    before_ = host_.snapshot();
  }
  void TearDown() override { EXPECT_TRUE(are_all_gone()); }

  void use_short_lease() {
    host_.use_lease(kShortTestLease);
    host_.write("agent.yaml", host_.config_text());
  }

  // Starts a command whose output goes to the file `out`.
  pid_t start(std::vector<std::string> words) const {
    const std::string out = (host_.folder() / "out").string();
    words.insert(words.begin(), "chokepoint-agent");
    words.insert(words.end(), {"--config", (host_.folder() / "agent.yaml").string()});
    std::vector<char*> pointers;
    for (std::string& word : words) pointers.push_back(word.data());
    pointers.push_back(nullptr);
    const pid_t child = ::fork();
    if (child == 0) {
      const int to = ::open(out.c_str(), O_WRONLY | O_APPEND);
      ::dup2(to, 1);
      ::dup2(to, 2);
      ::execv(kAgent.c_str(), pointers.data());
      ::_exit(127);
    }
    return child;
  }
  int run(const std::vector<std::string>& words) const { return exit_of_child(start(words)); }

  // Waits until the command says that the fault is active.
  pid_t apply(const std::string& fault = "fault.yaml") const {
    const pid_t child = start({"apply", (host_.folder() / fault).string()});
    EXPECT_TRUE(wait_until([this] { return said("injected and verified"); }, kHangSeconds))
        << output();
    return child;
  }

  std::string output() const {
    std::ifstream file(host_.folder() / "out");
    return {std::istreambuf_iterator<char>(file), {}};
  }
  bool said(const std::string& words) const { return output().find(words) != std::string::npos; }

  // Names of our processes that work for this host: guardian, core and commands.
  pid_t find(const std::string& words) const {
    for (const auto& [pid, command] : host_.programs()) {
      if (command.starts_with(words)) return pid;
    }
    return -1;
  }
  pid_t guardian() const { return find("chokepoint-guardian"); }
  pid_t core() const { return find("chokepoint-agent core"); }

  bool are_all_gone() const {
    return wait_until([this] { return host_.programs().empty(); }, kHangSeconds);
  }
  bool is_whole() const { return host_.snapshot() == before_; }
  bool is_whole_within(double seconds) const {
    return wait_until([this] { return is_whole(); }, seconds);
  }

  Host host_{kLongTestLease};
  std::string before_;
};

TEST_F(GuardianTest, RevertsWhenTheCommandIsKilled) {
  const pid_t command = apply();
  EXPECT_FALSE(is_whole());

  ::kill(command, SIGKILL);

  exit_of_child(command);
  EXPECT_TRUE(is_whole_within(kHangSeconds)) << host_.snapshot();
}

TEST_F(GuardianTest, RevertsWhenTheCommandStandsStill) {
  use_short_lease();
  const pid_t command = apply();

  ::kill(command, SIGSTOP);

  EXPECT_TRUE(is_whole_within(2 + 1)) << host_.snapshot();  // the lease, and slack
  ::kill(command, SIGCONT);
  EXPECT_EQ(exit_of_child(command), 3);
  EXPECT_TRUE(said("the lease expired")) << output();
}

TEST_F(GuardianTest, RevertsWhenTheCoreIsKilled) {
  const pid_t command = apply();

  ::kill(core(), SIGKILL);

  EXPECT_EQ(exit_of_child(command), 4);
  EXPECT_TRUE(is_whole_within(kHangSeconds)) << host_.snapshot();
}

TEST_F(GuardianTest, RevertsWhenTheCoreStandsStill) {
  use_short_lease();
  const pid_t command = apply();

  ::kill(core(), SIGSTOP);

  EXPECT_EQ(exit_of_child(command), 4);
  EXPECT_TRUE(is_whole_within(4)) << host_.snapshot();
}

TEST_F(GuardianTest, LeavesTheCoreToRevertWhenItIsKilled) {
  const pid_t command = apply();

  ::kill(guardian(), SIGKILL);

  EXPECT_EQ(exit_of_child(command), 3);
  EXPECT_TRUE(is_whole_within(kHangSeconds)) << host_.snapshot();
  EXPECT_TRUE(said("the guardian of the agent died")) << output();
}

TEST_F(GuardianTest, KilledWithTheCoreLeavesTheFaultToTheNextCommand) {
  const pid_t command = apply();
  const pid_t agent = core();
  ::kill(guardian(), SIGKILL);
  ::kill(agent, SIGKILL);
  exit_of_child(command);
  // The core may have been faster.
  EXPECT_TRUE(are_all_gone());

  EXPECT_EQ(run({"revert"}), 0) << output();

  EXPECT_TRUE(is_whole_within(kHangSeconds)) << host_.snapshot();
}

TEST_F(GuardianTest, StaysWhileTheCommandRenews) {
  use_short_lease();
  const pid_t command = apply();

  ::usleep(3'000'000);  // longer than the lease

  EXPECT_FALSE(is_whole());
  ::kill(command, SIGINT);
  EXPECT_EQ(exit_of_child(command), 130);
  EXPECT_TRUE(is_whole());
  EXPECT_TRUE(said("reverted and verified"));
}

TEST_F(GuardianTest, EndsWithTheFault) {
  host_.write("fault.yaml", "{duration: 300ms, process_pause: {process: sleeper}}");

  const pid_t command = apply();

  EXPECT_EQ(exit_of_child(command), 0);
  EXPECT_TRUE(are_all_gone());
}

TEST_F(GuardianTest, RevertsWhatAnotherCommandInjected) {
  const pid_t command = apply();

  EXPECT_EQ(run({"revert"}), 0);

  EXPECT_TRUE(is_whole());
  EXPECT_EQ(exit_of_child(command), 3);
  EXPECT_TRUE(said("another command reverted it")) << output();
}

// The folder that 'revert' knows is another one by then.
TEST_F(GuardianTest, RevertsWhatWasInjectedBeforeTheFolderInTheConfigurationChanged) {
  if (::geteuid() != 0) GTEST_SKIP() << "agents register in /run/chokepoint, which is root's";
  const pid_t command = apply();
  host_.write("agent.yaml", std::string(host_.config_text())
                                .replace(host_.config_text().find("/state"), 6, "/elsewhere"));

  EXPECT_EQ(run({"revert"}), 0) << output();

  EXPECT_TRUE(is_whole_within(kHangSeconds)) << host_.snapshot();
  EXPECT_EQ(exit_of_child(command), 3);
}

TEST_F(GuardianTest, InjectsOneAfterTheOtherAndRevertsAll) {
  host_.write("later", "{duration: 1min, after: 300ms, memory_load: {bytes: 1MB}}");
  before_ = host_.snapshot();
  const auto begun = std::chrono::steady_clock::now();
  const pid_t command = start(
      {"apply", (host_.folder() / "fault.yaml").string(), (host_.folder() / "later").string()});
  EXPECT_TRUE(wait_until([this] { return said("sleeper: injected"); }, kHangSeconds)) << output();
  EXPECT_TRUE(wait_until([this] { return said("memory: injected"); }, kHangSeconds)) << output();
  EXPECT_LT(output().find("sleeper: injected"), output().find("memory: injected"));
  EXPECT_GE(std::chrono::steady_clock::now() - begun, std::chrono::milliseconds(300));

  ::kill(command, SIGTERM);

  EXPECT_EQ(exit_of_child(command), 3);
  EXPECT_TRUE(is_whole()) << host_.snapshot();
}

TEST_F(GuardianTest, RefusesTwoFaultsOnOneTarget) {
  const std::string fault = (host_.folder() / "fault.yaml").string();

  EXPECT_EQ(run({"apply", fault, fault}), 2);

  EXPECT_TRUE(said("two of the faults are on")) << output();
  EXPECT_TRUE(is_whole());
}

TEST_F(GuardianTest, IsReplacedWithItsCoreWhenNeitherAnswers) {
  use_short_lease();
  const pid_t command = apply();
  const pid_t agent = core();
  ::kill(guardian(), SIGSTOP);
  ::kill(agent, SIGSTOP);

  EXPECT_EQ(run({"apply", (host_.folder() / "fault.yaml").string(), "--dry-run"}), 0) << output();

  EXPECT_TRUE(is_whole_within(kHangSeconds)) << host_.snapshot();
  // When the guardian dies, the kernel continues the orphaned core, which may revert and report
  // before it is killed too.
  const int code = exit_of_child(command);
  EXPECT_EQ(code, said("ended early") ? 3 : 4) << output();
}

// What has the rights speaks to no network.
TEST(Programs, OfTheCoreUseNeitherGrpcNorOpenSsl) {
  const auto contains = [](const std::string& program, const std::string& words) {
    std::ostringstream bytes;
    bytes << std::ifstream(program, std::ios::binary).rdbuf();
    return bytes.str().find(words) != std::string::npos;
  };
  const std::string link = built_program("chokepoint-link");
  // A namespace of gRPC, which is linked statically, and a shared library.
  for (const char* const words : {"grpc_core", "libssl.so"}) {
    EXPECT_FALSE(contains(kAgent, words)) << words;
    EXPECT_TRUE(contains(link, words)) << words;
  }
}

}  // namespace
}  // namespace chokepoint::agents
