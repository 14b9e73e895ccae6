// The programs as they run, with a fault of each kind. Any process is killed at any time: commands,
// guardians, cores, workers, and what these start. The next command must leave nothing.
#include <random>

#include "agents/system/wait.h"
#include "tests/agents/every_fault.h"
#include "tests/paths.h"

namespace chokepoint::agents {
namespace {

const std::string kKilledAgent = built_program("chokepoint-agent");
constexpr int kLives = 8;

TEST(EveryFault, HasEachKindOfTheSchema) {
  const auto* kinds = v1::PrimitiveFault::descriptor()->oneof_decl(0);
  for (int i = 0; i < kinds->field_count(); ++i) {
    EXPECT_TRUE(std::any_of(every_fault().begin(), every_fault().end(), [&](const auto& fault) {
      return kind_of(fault) == kinds->field(i)->name();
    })) << kinds->field(i)->name();
  }
}

class EveryProcess : public testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  }

  static pid_t start(const Host& host, const char* command, const char* fault) {
    const std::string config = (host.folder() / "agent.yaml").string();
    const pid_t child = ::fork();
    if (child != 0) return child;
    const int out = ::open((host.folder() / "out").c_str(), O_WRONLY | O_APPEND);
    ::dup2(out, 1);
    ::dup2(out, 2);
    ::execl(kKilledAgent.c_str(), "chokepoint-agent", command, "--config", config.c_str(), fault,
            nullptr);
    ::_exit(127);
  }

  // Those of the agent, and what they started.
  static std::vector<pid_t> processes(const Host& host) {
    std::vector<pid_t> found;
    for (const auto& [pid, words] : host.programs()) {
      const auto process = identify_process(pid);
      if (!process) continue;
      for (const auto& member : family_of(*process)) found.push_back(member.pid());
    }
    return found;
  }

  // Gives the number of kills.
  int live(const Host& host, int kills) {
    const pid_t command = start(host, "apply", (host.folder() / "fault.yaml").c_str());
    int done = 0;
    wait_until([&] { return !processes(host).empty(); }, 15);  // on a busy machine, it starts late
    for (; done < kills; ++done) {
      ::usleep(static_cast<useconds_t>(random_() % 120'000));
      const std::vector<pid_t> alive = processes(host);
      if (alive.empty()) break;
      ::kill(alive[random_() % alive.size()], SIGKILL);
    }
    ::kill(command, SIGTERM);
    ::waitpid(command, nullptr, 0);
    return done;
  }

  std::mt19937 random_{1};
};

TEST_P(EveryProcess, MayBeKilledAtAnyTime) {
  const std::string kind = kind_of(GetParam());
  const Targets targets(kind);
  if (targets.group.path().empty() && GetParam().find("cgroup") != std::string::npos) {
    GTEST_SKIP() << "no control group can be made here";
  }
  int kills = 0;
  for (int life = 0; life < kLives; ++life) {
    Host host;
    const std::optional<Disk> disk = kind == "disk_fill" ? std::optional<Disk>(host) : std::nullopt;
    host.use_group(targets.group.path());
    host.write("agent.yaml", host.config_text());
    host.write("fault.yaml", "{duration: 1min, " + GetParam() + "}");
    host.write("out", "");
    (void)host.agent();  // makes the folder of the journal
    const std::string before = host.snapshot();

    kills += live(host, 1 + life % 3);

    EXPECT_TRUE(wait_until([&] { return host.programs().empty(); }, 15))
        << testing::PrintToString(host.programs());
    int status = 0;
    ::waitpid(start(host, "revert", nullptr), &status, 0);
    std::ifstream out(host.folder() / "out");
    const std::string said{std::istreambuf_iterator<char>(out), {}};
    ASSERT_EQ(status, 0) << said;
    ASSERT_EQ(host.snapshot(), before) << said;
    ASSERT_EQ(tables(), 0U);
  }
  std::printf("%s: %d kills in %d lives, nothing left\n", kind.c_str(), kills, kLives);
  RecordProperty("kills", kills);
  EXPECT_GE(kills, kLives);
}

INSTANTIATE_TEST_SUITE_P(Faults, EveryProcess, testing::ValuesIn(every_fault()), name_of_fault);

}  // namespace
}  // namespace chokepoint::agents
