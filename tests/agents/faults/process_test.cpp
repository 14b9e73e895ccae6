#include <sys/mount.h>

#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/patience.h"

namespace chokepoint::agents {
namespace {

v1::ProcessIdentity sleeper(const Host& host) {
  return *find_process((host.folder() / "pid").string(), "/usr/bin/sleep");
}

TEST(ProcessPause, StopsTheProcessAndLetsItRunOn) {
  const Host host;
  Agent agent = host.agent();
  const v1::PrimitiveFault fault = fault_of(kPause);

  Result<Injected> injected = agent.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_EQ(state_of(sleeper(host)), ProcessState::stopped);
  ASSERT_TRUE(agent.revert(*injected));
  EXPECT_EQ(state_of(sleeper(host)), ProcessState::running);
}

TEST(ProcessPause, StopsWhatTheProcessStartedToo) {
  const Host host;
  const fs::path pid = host.folder() / "shell.pid";
  const pid_t shell = ::fork();
  if (shell == 0) {
    ::execl("/bin/sh", "sh", "-c", "/usr/bin/sleep 600 & /usr/bin/sleep 600", nullptr);
    ::_exit(127);
  }
  std::ofstream(pid) << shell;
  v1::AgentConfig config = host.config();
  v1::ProcessTarget& target = (*config.mutable_processes())["shell"];
  target.set_pid_file(pid.string());
  target.set_executable("/bin/sh");
  while (!find_process(pid.string(), "/bin/sh") ||
         family_of(*find_process(pid.string(), "/bin/sh")).size() < 3) {
    ::usleep(1000);
  }
  const auto family = family_of(*find_process(pid.string(), "/bin/sh"));
  Agent agent = *Agent::open(config);
  const v1::PrimitiveFault fault = fault_of("{duration: 1min, process_pause: {process: shell}}");

  Result<Injected> injected = agent.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  for (const auto& process : family) EXPECT_EQ(state_of(process), ProcessState::stopped);
  ASSERT_TRUE(agent.revert(*injected));
  for (const auto& process : family) {
    EXPECT_EQ(state_of(process), ProcessState::running);
    ::kill(process.pid(), SIGKILL);
  }
  ::waitpid(shell, nullptr, 0);
}

TEST(ProcessPause, RefusesAProcessThatSomebodyElseStopped) {
  const Host host;
  ::kill(host.sleeper(), SIGSTOP);
  ASSERT_TRUE(wait_for(sleeper(host), ProcessState::stopped, kHangSeconds));
  Agent agent = host.agent();
  const v1::PrimitiveFault fault = fault_of(kPause);

  const Result<Injected> injected = agent.inject(fault);

  ASSERT_FALSE(injected);
  EXPECT_EQ(injected.error().code, Code::conflict);
  EXPECT_EQ(state_of(sleeper(host)), ProcessState::stopped);
}

TEST(ProcessPause, IsOverWhenTheProcessEndedMeanwhile) {
  const Host host;
  Agent agent = host.agent();
  const v1::PrimitiveFault fault = fault_of(kPause);
  Result<Injected> injected = agent.inject(fault);
  ASSERT_TRUE(injected);
  ::kill(host.sleeper(), SIGKILL);
  ::waitpid(host.sleeper(), nullptr, 0);

  EXPECT_TRUE(agent.revert(*injected));
}

TEST(ProcessStop, KillsTheProcessAndStartsItAgain) {
  const Host host;
  Agent agent = host.agent();
  const v1::ProcessIdentity before = sleeper(host);
  const v1::PrimitiveFault fault = fault_of(kStop);

  Result<Injected> injected = agent.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_EQ(state_of(before), ProcessState::gone);
  ASSERT_TRUE(agent.revert(*injected));
  EXPECT_NE(sleeper(host).pid(), before.pid());
  EXPECT_EQ(state_of(sleeper(host)), ProcessState::running);
}

TEST(ProcessStop, StartsTheProcessAgainWhenTheDiskOfTheJournalIsFull) {
  const Host host;
  const std::string state = (host.folder() / "state").string();
  fs::create_directory(state);
  if (::unshare(CLONE_NEWNS) != 0 ||
      ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::mount("practice", state.c_str(), "tmpfs", 0, "size=64k,mode=0700") != 0) {
    GTEST_SKIP() << "no file system can be mounted here";
  }
  Agent agent = host.agent();
  const v1::PrimitiveFault fault = fault_of(kStop);
  Result<Injected> injected = agent.inject(fault);
  ASSERT_TRUE(injected) << injected.error().message;
  host.write("state/other", std::string(100'000, 'x'));

  const Status reverted = agent.revert(*injected);

  EXPECT_TRUE(reverted) << reverted.error().message;
  EXPECT_EQ(state_of(sleeper(host)), ProcessState::running);
  ::umount(state.c_str());
}

TEST(ProcessStop, WaitsForAProcessThatDiesOnlyWhenItIsThawed) {
  const Cgroup group("freezer");
  if (!group.has("freezer.state")) GTEST_SKIP() << "no freezer of version 1 here";
  const Host host;
  const v1::PrimitiveFault fault = fault_of(kStop);
  const Result<Draft> drafted = host.agent().plan(fault, "one");
  ASSERT_TRUE(drafted) << drafted.error().message;
  std::ofstream(group.path() + "/cgroup.procs") << host.sleeper();
  std::ofstream(group.path() + "/freezer.state") << "FROZEN";
  ::kill(host.sleeper(), SIGKILL);

  EXPECT_FALSE(revert(drafted->entry.undo()));

  std::ofstream(group.path() + "/freezer.state") << "THAWED";
  EXPECT_TRUE(revert(drafted->entry.undo()));
  EXPECT_NE(sleeper(host).pid(), host.sleeper());
}

TEST(ProcessStop, StartsNoSecondCopyAfterACommandThatDiedBeforeItWroteThePid) {
  const Host host;
  const Result<Draft> drafted = host.agent().plan(fault_of(kStop), "one");
  ASSERT_TRUE(drafted) << drafted.error().message;
  const v1::StartProcess& undo = drafted->entry.undo().start_process();
  const std::string before = host.snapshot();
  ASSERT_TRUE(kill_process(sleeper(host)));
  ASSERT_TRUE(start_program({"/bin/sh", "-c", "/usr/bin/sleep 600 & kill -9 $$"}, undo.mark(),
                            undo.settings()));
  ASSERT_TRUE(wait_until([&] { return host.snapshot().ends_with("gone, of 1"); }, 15));

  ASSERT_TRUE(revert(drafted->entry.undo()));

  EXPECT_EQ(host.snapshot(), before);
}

TEST(ProcessStop, StartsNothingWhenSomebodyElseDid) {
  Host host;
  Agent agent = host.agent();
  const v1::PrimitiveFault fault = fault_of(kStop);
  Result<Injected> injected = agent.inject(fault);
  ASSERT_TRUE(injected);
  host.start_sleeper();

  ASSERT_TRUE(agent.revert(*injected));

  EXPECT_EQ(sleeper(host).pid(), host.sleeper());
}

}  // namespace
}  // namespace chokepoint::agents
