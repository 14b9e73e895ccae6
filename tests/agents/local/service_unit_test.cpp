// The agent as systemd starts it: its unit leaves it few rights, and every fault works with them.
#include <regex>

#include "agents/system/output.h"
#include "agents/system/wait.h"
#include "tests/agents/every_fault.h"
#include "tests/agents/systemd.h"
#include "tests/paths.h"
#include "tests/patience.h"

namespace chokepoint::agents {
namespace {

const std::string kUnitProgram = built_program("chokepoint-agent");

std::string packaged_unit(const char* template_file) {
  std::ifstream file(source_path(template_file));
  const std::string unit{std::istreambuf_iterator<char>(file), {}};
  // No other unit is there to depend on.
  return std::regex_replace(unit, std::regex("(After|Wants)=.*"), "DefaultDependencies=no");
}

// The unit that is installed, with the program and the configuration of the test.
std::string unit_for(const fs::path& config) {
  std::string unit = packaged_unit("agents/systemd/chokepoint-agent.service.in");
  unit = std::regex_replace(unit, std::regex("=\\S*/chokepoint-agent "),
                            std::string("=") + kUnitProgram + " ");
  return std::regex_replace(unit, std::regex("/etc/chokepoint/agent.yaml"), config.string());
}

// Process 1 decides what the files of the host are: here, this test in a namespace of its own.
TEST(ServiceUnit, LeavesTheAgentTheRightsThatEveryFaultNeeds) {
  if (::getpid() != 1) {
    if (::geteuid() != 0) GTEST_SKIP() << "only root can start an agent as a service";
    ::execl("/usr/bin/unshare", "unshare", "--mount", "--pid", "--fork", "--kill-child",
            "--mount-proc", own_program().c_str(), "--gtest_filter=ServiceUnit.*", nullptr);
    FAIL() << "unshare did not start";
  }
  ASSERT_TRUE(enter_own_network());
  Host host;
  const Disk disk(host);
  const Systemd systemd;
  if (!systemd.is_running()) GTEST_SKIP() << "no systemd can be started here";
  const Targets targets("cpu_limit");
  const bool has_group = targets.group.has("cpu.cfs_quota_us");
  if (has_group) host.use_group(targets.group.path());
  const fs::path config = host.folder() / "agent.yaml";
  host.write("agent.yaml", host.config_text() + "controller: {address: 'unix:/run/nobody'}\n");
  (void)host.agent();  // makes the folder of the journal
  const std::string before = host.snapshot();
  std::ofstream("/run/units/chokepoint-agent.service") << unit_for(config);
  ASSERT_TRUE(Systemd::systemctl({"daemon-reload"}));
  ASSERT_TRUE(Systemd::systemctl({"start", "chokepoint-agent.service"}));
  ASSERT_TRUE(wait_until([&] { return fs::exists(host.folder() / "state/socket"); }, kHangSeconds));

  std::vector<std::string> faults = every_fault();
  faults.emplace_back("process_stop: {process: service}");
  int worked = 0;
  for (const std::string& fault : faults) {
    const bool is_possible = kind_of(fault) == "cpu_limit" && has_group;
    if (fault.find("cgroup") != std::string::npos && !is_possible) continue;
    host.write("fault.yaml", "{duration: 100ms, " + fault + "}");

    const Result<std::string> applied =
        output_of({kUnitProgram, "apply", (host.folder() / "fault.yaml").string(), "--config",
                   config.string()});

    EXPECT_TRUE(applied) << fault << ": " << applied.error().message;
    if (applied) ++worked;
  }

  std::printf("%d faults worked\n", worked);
  EXPECT_TRUE(Systemd::systemctl({"stop", "chokepoint-agent.service"}));
  fs::remove(host.folder() / "fault.yaml");
  EXPECT_EQ(host.snapshot(), before);
}

// Both compile to machine code while they run. Commands of faults inherit the restrictions of the
// agent's unit, and those of probes and load inherit the controller's.
TEST(ServiceUnit, LetsCommandsBeNodeAndJavaPrograms) {
  if (!fs::exists("/usr/bin/node") || !fs::exists("/usr/bin/java"))
    GTEST_SKIP() << "Node or Java is not installed";
  const Systemd systemd;
  if (!systemd.is_running()) GTEST_SKIP() << "no systemd can be started here";
  std::ofstream("/run/hot.js") << "let sum = 0; for (let i = 0; i < 1e7; i++) sum += i;\n"
                                  "require('child_process').execSync('true');\n"
                                  "require('os').networkInterfaces();\n"
                                  "require('dns').promises.lookup('localhost');\n";
  for (const char* file : {"agents/systemd/chokepoint-agent.service.in",
                           "controller/systemd/chokepoint-controller.service.in"}) {
    for (const std::string command :
         {"/usr/bin/node /run/hot.js", "/usr/bin/java -Xcomp -version"}) {
      std::ofstream("/run/units/command.service")
          << std::regex_replace(packaged_unit(file), std::regex("\n(Exec|Restart|Condition).*"), "")
          << "[Service]\nType=oneshot\nExecStart=" << command << "\n";
      ASSERT_TRUE(Systemd::systemctl({"daemon-reload"}));
      EXPECT_TRUE(Systemd::systemctl({"start", "command.service"})) << file << ": " << command;
    }
  }
}

}  // namespace
}  // namespace chokepoint::agents
