// False success: somebody, or a mistake of ours, makes a fault not happen or not go away although
// every call succeeded. Each must be reported; none may pass for a success.
#include <sys/mount.h>

#include <functional>
#include <regex>

#include "agents/faults/cover.h"
#include "agents/system/step.h"
#include "agents/system/wait.h"
#include "tests/agents/host.h"

namespace chokepoint::agents {
namespace {

// Others for each test that runs at the same time.
const std::string kId = fmt::format("mutant{}", ::getpid());

// What the fault adds to the host bears this name.
std::string unique_name(const Host& host) {
  const auto entry = Journal::open(host.folder() / "state")->find(kId);
  const std::string undo = entry ? entry->undo().ShortDebugString() : "";
  std::smatch found;
  std::regex_search(undo, found, std::regex(kId + "_[0-9a-f]+"));
  return found.str();
}
std::string table_of(const Host& host) { return "chokepoint_" + unique_name(host); }

// What spoils the work, and the step behind which it does so each time.
std::string spoil_at;
std::function<void()> spoil;

// The folder is opened once, because another mount namespace may have another /proc.
ino_t mount_namespace() {
  static const Descriptor self(::open("/proc/self", O_PATH | O_DIRECTORY | O_CLOEXEC));
  struct stat status = {};
  EXPECT_EQ(::fstatat(self.number(), "ns/mnt", &status, 0), 0);
  return status.st_ino;
}
ino_t own_mounts = 0;

// A mount namespace that is made during the fault gets a copy of the cover, and the revert enters
// it to remove that too. Those steps change nothing on this host, so they are not spoilt.
void on_each_step(std::string_view what) {
  if (what != spoil_at || !spoil || mount_namespace() != own_mounts) return;
  const auto now = std::exchange(spoil, nullptr);  // which takes steps itself
  now();
  spoil = now;
}

void spoil_behind(const char* step, std::function<void()> with) {
  spoil_at = step;
  spoil = std::move(with);
}

struct Mutation {
  const char* fault;
  const char* step;                   // the last change of injecting
  std::function<void(Host&)> undone;  // as if injecting had changed nothing
  const char* last_step;              // the last change of reverting
  std::function<void(Host&)> back;    // as if reverting had changed nothing
};

// What it names may not be there yet.
void nft(const std::string& commands) { (void)run_nft(commands); }

std::string a_table(const std::string& family, const std::string& table) {
  return fmt::format(
      "add table {0} {1}\nadd set {0} {1} armed4 {{ type ipv4_addr; flags interval, timeout; }}\n",
      family, table);
}

v1::ProcessIdentity sleeper_of(const Host& host) { return *identify_process(host.sleeper()); }

// A cover that somebody else mounts under the name of ours.
void cover_again(Host& host) {
  const Result<Descriptor> original = open_original(host.file());
  ASSERT_TRUE(original) << original.error().message;
  (void)cover(*original, {.source = "chokepoint-" + unique_name(host)}, [](int) { return Ok{}; });
}

std::vector<Mutation> mutations() {
  const auto flush = [](const std::string& family) {
    return [family](Host& host) {
      nft(fmt::format("flush set {} {} armed4\n", family, table_of(host)));
    };
  };
  const auto table = [](const std::string& family) {
    return [family](Host& host) { nft(a_table(family, table_of(host))); };
  };
  const auto unmount = [](Host& host) { ::umount2(host.file().c_str(), MNT_DETACH); };
  return {
      {"process_pause: {process: sleeper}", "signal: sent",
       [](Host& host) {
         ::kill(host.sleeper(), SIGCONT);
         wait_for(sleeper_of(host), ProcessState::running, 2);
       },
       "signal: sent",
       [](Host& host) {
         ::kill(host.sleeper(), SIGSTOP);
         wait_for(sleeper_of(host), ProcessState::stopped, 2);
       }},
      {"config_bloat: {file: features, entries: 9}", "file: covered", unmount, "file: uncovered",
       cover_again},
      {"file_denied: {file: features}", "file: covered", unmount, "file: uncovered", cover_again},
      {"packet_loss: {interface: loop}", "packet filter: changed", flush("netdev"),
       "packet filter: changed", table("netdev")},
      {"packet_reject: {interface: loop}", "packet filter: changed", flush("inet"),
       "packet filter: changed", table("inet")},
      {"packet_delay: {interface: loop, delay: 10ms, via: queue}", "packet filter: changed",
       flush("inet"), "packet filter: changed", table("inet")},
      {"service_delay: {service: direct, delay: 5s}", "packet filter: changed",
       [](Host& host) { nft(fmt::format("flush chain inet {} act\n", table_of(host))); },
       "packet filter: changed", table("inet")},
      {"service_block: {service: direct}", "packet filter: changed",
       [](Host& host) { nft(fmt::format("flush chain inet {} act\n", table_of(host))); },
       "packet filter: changed", table("inet")},
      {"packet_bandwidth: {interface: loop, rate: 1MB/s}", "packet filter: changed", flush("inet"),
       "queue: changed", table("inet")},
      {"stream_delay: {service: direct, delay: 20ms}", "packet filter: changed",
       [](Host& host) { nft(fmt::format("flush set inet {} armed\n", table_of(host))); },
       "packet filter: changed",
       [](Host& host) {
         nft(fmt::format("add table inet {0}\nadd set inet {0} armed {{ type inet_service; }}\n",
                         table_of(host)));
       }},
      {"memory_load: {bytes: 1MB}", "companion: started",
       [](Host& host) {
         std::ifstream mark(host.folder() / "state" / ("load-" + unique_name(host)));
         pid_t pid = 0;
         mark >> pid;
         ::kill(pid, SIGKILL);
         wait_until([&] { return !identify_process(pid); }, 2);
       },
       "file: removed",
       [](Host& host) { host.write("state/load-" + unique_name(host), "1 1 another-boot\n"); }},
  };
}

class Mutations : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
    own_mounts = mount_namespace();
    on_step(on_each_step);
  }
  void TearDown() override { on_step(nullptr); }
};

TEST_F(Mutations, AFaultThatDoesNotHappenIsNeverTakenForOneThatDoes) {
  int reported = 0;
  for (const Mutation& mutation : mutations()) {
    Host host;
    Agent agent = host.agent();
    const v1::PrimitiveFault fault =
        fault_of(std::string("{duration: 1min, ") + mutation.fault + "}");
    spoil_behind(mutation.step, [&] { mutation.undone(host); });

    const Result<Injected> injected = agent.inject(fault, kId);

    EXPECT_FALSE(injected) << mutation.fault;
    spoil_behind("", nullptr);
    if (!injected) ++reported;
    (void)agent.revert_all();
    nft("flush ruleset\n");
  }
  std::printf("%d of %zu faults that did not happen were reported\n", reported, mutations().size());
  RecordProperty("reported", reported);
}

TEST_F(Mutations, AFaultThatDoesNotGoAwayIsNeverTakenForOneThatDoes) {
  int reported = 0;
  for (const Mutation& mutation : mutations()) {
    Host host;
    Agent agent = host.agent();
    const v1::PrimitiveFault fault =
        fault_of(std::string("{duration: 1min, ") + mutation.fault + "}");
    {
      Result<Injected> injected = agent.inject(fault, kId);
      ASSERT_TRUE(injected) << mutation.fault << ": " << injected.error().message;
      spoil_behind(mutation.last_step, [&] { mutation.back(host); });

      const Status reverted = agent.revert(*injected);

      EXPECT_FALSE(reverted) << mutation.fault;
      if (!reverted) {
        EXPECT_EQ(reverted.error().code, Code::not_reverted);
        EXPECT_EQ(agent.standing()->size(), 1U) << mutation.fault;
        ++reported;
      }
    }
    spoil_behind("", nullptr);
    nft("flush ruleset\n");
    (void)agent.revert_all();
    ::kill(host.sleeper(), SIGCONT);
  }
  std::printf("%d of %zu faults that did not go away were reported\n", reported,
              mutations().size());
  RecordProperty("reported", reported);
}

}  // namespace
}  // namespace chokepoint::agents
