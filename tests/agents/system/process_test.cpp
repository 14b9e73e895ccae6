#include "agents/system/process.h"

#include <sys/resource.h>

#include "agents/system/process_settings.h"
#include "agents/system/step.h"
#include "agents/system/wait.h"
#include "tests/agents/host.h"

namespace chokepoint::agents {
namespace {

std::string pid_file(const Host& host) { return (host.folder() / "pid").string(); }

TEST(Process, AProgramWhoseOutputWeReadEndsWithUs) {
  const Result<std::string> settings = output_of({"/usr/bin/setpriv", "--dump"});

  ASSERT_TRUE(settings);
  EXPECT_NE(settings->find("Parent death signal: KILL"), std::string::npos) << *settings;
}

TEST(Process, IsFoundByItsPidFileAndProgram) {
  const Host host;

  const auto found = find_process(pid_file(host), "/usr/bin/sleep");

  ASSERT_TRUE(found);
  EXPECT_EQ(found->pid(), host.sleeper());
  EXPECT_EQ(state_of(*found), ProcessState::running);
}

TEST(Process, OfAnotherProgramIsNotTheOne) {
  const Host host;

  const auto found = find_process(pid_file(host), "/usr/bin/env");

  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code, Code::conflict);
}

// The file could name any process of root that runs the same program.
TEST(Process, OfRootIsNotFoundThroughAPidFileThatAUserCanChange) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can give a folder away";
  const Host host;
  const fs::path link = host.folder() / "link";
  fs::create_symlink(host.folder(), link);
  ASSERT_TRUE(find_process(link / "pid", "/usr/bin/sleep"));

  ASSERT_EQ(::lchown(link.c_str(), 12'345, 12'345), 0);
  const auto behind_link = find_process(link / "pid", "/usr/bin/sleep");
  ASSERT_EQ(::chown(host.folder().c_str(), 12'345, 12'345), 0);
  const auto in_folder = find_process(pid_file(host), "/usr/bin/sleep");

  ASSERT_FALSE(behind_link);
  EXPECT_EQ(behind_link.error().code, Code::denied);
  ASSERT_FALSE(in_folder);
  EXPECT_EQ(in_folder.error().code, Code::denied);
}

TEST(Process, ThatIsStartedEntersNoFolderThatItsUserMayNotEnter) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can start it as another user";
  const Host host;
  const std::string mark = (host.folder() / "mark").string();
  fs::create_directories(host.folder() / "closed/open");
  fs::permissions(host.folder() / "closed", fs::perms::owner_all);
  v1::ProcessSettings settings = *settings_of(*identify_process(host.sleeper()));
  settings.set_user(12'345);
  settings.set_folder(host.folder() / "closed/open");

  ASSERT_TRUE(start_program({"/usr/bin/sleep", "600"}, mark, settings));

  const auto started = read_mark(mark);
  ASSERT_TRUE(started);
  EXPECT_EQ(settings_of(*started)->folder(), "/");
  EXPECT_EQ(user_of(started->pid()), 12'345U);
  EXPECT_TRUE(kill_process(*started));
}

// Otherwise it could begin one as it is looked at, and would be restarted as root.
TEST(Process, BelongsToItsUserAlsoInASetuidProgram) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can have two users";
  const pid_t child = ::fork();
  if (child == 0) {
    ::_exit(::setresuid(12'345, 0, 0) == 0 && user_of(::getpid()) == 12'345 ? 0 : 1);
  }
  int status = 0;
  ::waitpid(child, &status, 0);

  EXPECT_EQ(status, 0);
}

TEST(Process, ThatIsGoneIsNotFound) {
  const Host host;
  ::kill(host.sleeper(), SIGKILL);
  while (find_process(pid_file(host), "/usr/bin/sleep")) ::usleep(1000);

  EXPECT_EQ(find_process(pid_file(host), "/usr/bin/sleep").error().code, Code::not_found);
}

TEST(Process, WithTheSameNumberIsNotTakenForAnother) {
  const Host host;
  v1::ProcessIdentity earlier = *find_process(pid_file(host), "/usr/bin/sleep");
  earlier.set_started(earlier.started() - 1);

  EXPECT_EQ(state_of(earlier), ProcessState::gone);
  EXPECT_FALSE(send_signal(earlier, SIGKILL));
  EXPECT_TRUE(find_process(pid_file(host), "/usr/bin/sleep"));
}

TEST(Process, OfAnotherBootIsGone) {
  const Host host;
  v1::ProcessIdentity earlier = *find_process(pid_file(host), "/usr/bin/sleep");
  earlier.set_boot("before");

  EXPECT_EQ(state_of(earlier), ProcessState::gone);
}

TEST(Process, ThatCannotBeStartedSaysWhy) {
  const Host host;
  const Status started = start_program({"/nowhere/program"}, (host.folder() / "mark").string(), {});

  ASSERT_FALSE(started);
  EXPECT_NE(started.error().message.find("/nowhere/program"), std::string::npos);
}

// In a child whose end is at the step; a program that had begun would leave a file.
TEST(Process, WhoseStarterDiesBeforeItBeginsNeverBegins) {
  const Host host;
  const fs::path begun = host.folder() / "begun";
  const std::string mark = (host.folder() / "mark").string();
  const pid_t child = ::fork();
  if (child == 0) {
    on_step([](std::string_view what) {
      if (what == "program: marked") ::kill(::getpid(), SIGKILL);
    });
    (void)start_program({"/usr/bin/touch", begun.string()}, mark, {});
    ::_exit(1);
  }
  int status = 0;
  ::waitpid(child, &status, 0);

  ASSERT_TRUE(WIFSIGNALED(status));
  const auto starter = read_mark(mark);
  ASSERT_TRUE(starter);
  EXPECT_TRUE(wait_for(*starter, ProcessState::gone, 5));
  EXPECT_FALSE(fs::exists(begun));
}

TEST(Process, ThatIsStartedHasItsSettingsAndListensToSignalsThatWeDoNot) {
  const Host host;
  const std::string mark = (host.folder() / "mark").string();
  const pid_t child = ::fork();
  if (child == 0) {
    ::signal(SIGTERM, SIG_IGN);
    sigset_t interrupt;
    ::sigemptyset(&interrupt);
    ::sigaddset(&interrupt, SIGINT);
    ::sigprocmask(SIG_BLOCK, &interrupt, nullptr);
    v1::ProcessSettings settings = *settings_of(*identify_process(::getpid()));
    settings.set_folder("/usr");
    settings.set_limits(2 * RLIMIT_NOFILE, 77);
    settings.set_oom_score(500);
    const Status started = start_program({"/usr/bin/sleep", "600"}, mark, settings);
    ::_exit(started ? 0 : 1);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  const auto started = read_mark(mark);
  ASSERT_TRUE(started);
  wait_until([&] { return settings_of(*started)->folder() == "/usr"; }, 5);
  const auto settings = settings_of(*started);

  EXPECT_EQ(settings->folder(), "/usr");
  EXPECT_EQ(settings->limits(2 * RLIMIT_NOFILE), 77U);
  EXPECT_EQ(settings->oom_score(), 500);
  std::ifstream file(fmt::format("/proc/{}/status", started->pid()));
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("SigBlk:") || line.starts_with("SigIgn:")) {
      EXPECT_EQ(std::stoull(line.substr(7), nullptr, 16) &
                    ((1ULL << (SIGTERM - 1)) | (1ULL << (SIGINT - 1))),
                0U)
          << line;
    }
  }
  EXPECT_TRUE(kill_process(*started));
  EXPECT_EQ(state_of(*started), ProcessState::gone);
}

}  // namespace
}  // namespace chokepoint::agents
