// The core as the only owner of its host: it serves others while one fault takes its time, and
// nothing that a worker does outlives a revert.
#include <grp.h>
#include <sys/resource.h>
#include <sys/un.h>

#include "agents/core/worker.h"
#include "agents/system/wait.h"
#include "tests/agents/running_core.h"
#include "tests/agents/server.h"
#include "tests/patience.h"

namespace chokepoint::agents {
namespace {

ProcessState sleeper_state(const Host& host) {
  const auto sleeper = find_process((host.folder() / "pid").string(), "/usr/bin/sleep");
  return sleeper ? state_of(*sleeper) : ProcessState::gone;
}

std::vector<v1::StandingFault> look_at(Connection& agent) {
  v1::ToAgent command;
  command.mutable_look();
  const auto outcome = agent.ask(command);
  if (!outcome) return {};
  return {outcome->standing().begin(), outcome->standing().end()};
}

TEST(Core, InjectsVerifiesAndReverts) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();
  ASSERT_TRUE(agent);

  const auto injected = agent->ask(inject_command("a", kPause));

  ASSERT_TRUE(injected);
  EXPECT_EQ(injected->seen(), v1::SIGHT_INJECTED) << injected->message();
  EXPECT_EQ(sleeper_state(host), ProcessState::stopped);
  ASSERT_EQ(look_at(*agent).size(), 1U);
  EXPECT_EQ(look_at(*agent)[0].seen(), v1::SIGHT_INJECTED);
  const auto reverted = agent->ask(revert_command("a"));
  EXPECT_EQ(reverted->code(), v1::OUTCOME_CODE_DONE) << reverted->message();
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
  EXPECT_TRUE(look_at(*agent).empty());
}

TEST(Core, RefusesASecondFaultOnTheSameTarget) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();
  ASSERT_EQ(agent->ask(inject_command("a", kPause))->code(), v1::OUTCOME_CODE_DONE);

  const auto second = agent->ask(inject_command("b", kStop));

  EXPECT_EQ(second->code(), v1::OUTCOME_CODE_CONFLICT);
  EXPECT_NE(second->message().find("fault a"), std::string::npos) << second->message();
  EXPECT_EQ(look_at(*agent).size(), 1U);
}

TEST(Core, RevertsWhenTheCommandThatInjectedDies) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  {
    auto agent = core.connect();
    ASSERT_EQ(agent->ask(inject_command("a", kPause))->code(), v1::OUTCOME_CODE_DONE);
  }

  EXPECT_TRUE(
      wait_until([&] { return sleeper_state(host) == ProcessState::running; }, kHangSeconds));
}

TEST(Core, RevertsAFaultWhoseJournalSomebodyDeleted) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();
  ASSERT_TRUE(agent);
  ASSERT_TRUE(agent->ask(inject_command("one", kPause)));
  ASSERT_EQ(sleeper_state(host), ProcessState::stopped);
  fs::remove_all(host.folder() / "state");

  const auto reverted = agent->ask(revert_command("one"));

  ASSERT_TRUE(reverted);
  EXPECT_EQ(reverted->code(), v1::OUTCOME_CODE_DONE) << reverted->message();
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

TEST(Core, RevertsWhatNobodyRenews) {
  const Host host;
  const RunningCore core(host);
  auto agent = core.connect();
  ASSERT_EQ(agent->ask(inject_command("a", kPause))->code(), v1::OUTCOME_CODE_DONE);

  EXPECT_TRUE(wait_until([&] { return sleeper_state(host) == ProcessState::running; }, 3));

  std::optional<v1::OrderOutcome> ended;
  ASSERT_TRUE(wait_until([&] { return (ended = agent->next()).has_value(); }, 1));
  EXPECT_EQ(ended->code(), v1::OUTCOME_CODE_ENDED);
}

TEST(Core, NoticesThatASupervisorRevivedTheProcess) {
  Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();
  ASSERT_EQ(agent->ask(inject_command("a", kStop))->code(), v1::OUTCOME_CODE_DONE);

  host.start_sleeper();

  std::optional<v1::OrderOutcome> ended;
  ASSERT_TRUE(wait_until([&] { return (ended = agent->next()).has_value(); }, kHangSeconds));
  EXPECT_EQ(ended->code(), v1::OUTCOME_CODE_ENDED);
  EXPECT_NE(ended->message().find("came back after"), std::string::npos) << ended->message();
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

// In clock ticks, of which there are a hundred in a second.
long processor_time(pid_t process) {
  std::ifstream file(fmt::format("/proc/{}/stat", process));
  std::string word;
  long user = 0;
  long system = 0;
  for (int field = 1; field < 14; ++field) file >> word;
  file >> user >> system;
  return user + system;
}

TEST(Core, SleepsWhileAFaultIsActive) {
  const Host host;
  const RunningCore core(host);
  auto agent = core.connect();
  ASSERT_EQ(agent->ask(inject_command("a", kPause))->code(), v1::OUTCOME_CODE_DONE);
  const long before = processor_time(core.pid());

  ::usleep(1'000'000);

  EXPECT_LE(processor_time(core.pid()) - before, 5);
}

// The lease is 2 s, and the delay is longer.
TEST(Core, ServesOthersAndKeepsTheLeaseWhileItVerifiesASlowFault) {
  if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  const Server pages(7702, [](const std::string& /*said*/) { return page("hello"); });
  const Host host;
  const RunningCore core(host);
  auto slow = core.connect();
  auto quick = core.connect();
  slow->send(inject_command("a", "{duration: 1min, http_delay: {service: pages, delay: 2500ms}}"));
  const auto begun = std::chrono::steady_clock::now();

  const auto paused = quick->ask(inject_command("b", kPause));

  EXPECT_EQ(paused->code(), v1::OUTCOME_CODE_DONE) << paused->message();
  EXPECT_LT(std::chrono::steady_clock::now() - begun, std::chrono::seconds(2));
  std::optional<v1::OrderOutcome> delayed;
  ASSERT_TRUE(wait_until([&] { return (delayed = slow->next()).has_value(); }, 10));
  EXPECT_EQ(delayed->code(), v1::OUTCOME_CODE_DONE) << delayed->message();
  EXPECT_GT(delayed->took(), 2.5);
}

TEST(Core, GoesOnWithAFaultThatItCannotRevert) {
  const Host host(kLongTestLease);
  (void)host.agent();
  host.write("state/fault-damaged", "what is this");
  const RunningCore core(host);
  auto agent = core.connect();

  EXPECT_EQ(agent->ask(revert_command("damaged"))->code(), v1::OUTCOME_CODE_NOT_REVERTED);

  EXPECT_EQ(agent->ask(inject_command("a", kPause))->code(), v1::OUTCOME_CODE_DONE);
  EXPECT_EQ(agent->ask(revert_command("a"))->code(), v1::OUTCOME_CODE_DONE);
  ASSERT_EQ(look_at(*agent).size(), 1U);
  EXPECT_EQ(look_at(*agent)[0].seen(), v1::SIGHT_UNKNOWN);
  fs::remove(host.folder() / "state/fault-damaged");
}

// The host's sleeper keeps the first network alive.
TEST(Core, RevertsAFaultOnPacketsInTheNetworkWhereItWasMade) {
  if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  const Descriptor first(::open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC));
  const Host host(kLongTestLease);
  {
    const RunningCore core(host);
    auto agent = core.connect();
    ASSERT_EQ(agent->ask(inject_command("a", kLoss))->code(), v1::OUTCOME_CODE_DONE);
    ::kill(core.pid(), SIGKILL);
  }
  ASSERT_NE(list_tables()->find("chokepoint_a"), std::string::npos);
  ASSERT_TRUE(enter_own_network());
  const RunningCore core(host);
  auto agent = core.connect();

  const auto reverted = agent->ask(revert_command("a"));

  EXPECT_EQ(reverted->code(), v1::OUTCOME_CODE_DONE) << reverted->message();
  ASSERT_EQ(::setns(first.number(), CLONE_NEWNET), 0);
  EXPECT_EQ(list_tables()->find("chokepoint_a"), std::string::npos);
}

TEST(Core, AnswersManyCommandsAndStartsFewWorkersAtOnce) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();
  constexpr int kMany = 100;
  v1::ToAgent command;
  *command.mutable_plan()->mutable_fault() = fault_of(kPause);

  for (int i = 0; i < kMany; ++i) agent->send(command);

  int answers = 0;
  std::size_t most = 0;
  EXPECT_TRUE(wait_until(
      [&] {
        most = std::max(most, family_of(*identify_process(core.pid())).size());
        while (agent->next()) ++answers;
        return answers == kMany;
      },
      kHangSeconds));
  EXPECT_LE(most, 1U + 32U);
}

TEST(Core, NeverInjectsWhatWasRevertedBeforeItsTurn) {
  const Host host(kLongTestLease);
  (void)host.agent();
  {
    const RunningCore core(host);
    auto agent = core.connect();
    ASSERT_EQ(agent->ask(inject_command("old", kStop))->code(), v1::OUTCOME_CODE_DONE);
    ::kill(core.pid(), SIGKILL);
  }
  const RunningCore core(host);  // reverts the old one first, which takes a moment
  auto agent = core.connect();
  agent->send(inject_command("a", kPause));

  const auto reverted = agent->ask(revert_command("a"));

  EXPECT_EQ(reverted->code(), v1::OUTCOME_CODE_DONE) << reverted->message();
  ASSERT_TRUE(wait_until([&] { return look_at(*agent).empty(); }, kHangSeconds));
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

TEST(Core, RefusesAFaultWithUnknownFields) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();
  v1::ToAgent command = inject_command("a", kPause);
  v1::PrimitiveFault& fault = *command.mutable_inject()->mutable_fault();
  fault.GetReflection()->MutableUnknownFields(&fault)->AddVarint(1000, 1);

  const auto refused = agent->ask(command);

  EXPECT_EQ(refused->code(), v1::OUTCOME_CODE_INVALID_INPUT);
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

TEST(Core, RefusesAFaultWhoseIdIsAPath) {
  const Host host(kLongTestLease);
  const RunningCore core(host);
  auto agent = core.connect();

  const auto refused = agent->ask(inject_command("../../a", kPause));

  EXPECT_EQ(refused->code(), v1::OUTCOME_CODE_INVALID_INPUT);
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

// Also one who can reach the socket.
TEST(Core, ObeysNoOtherUser) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can become another user";
  const Host host(kLongTestLease);
  const RunningCore core(host);
  ASSERT_TRUE(core.connect());
  for (const char* const name : {"", "state"}) ::chmod((host.folder() / name).c_str(), 0755);
  ::chmod((host.folder() / "state/socket").c_str(), 0777);
  const pid_t other = ::fork();
  if (other == 0) {
    constexpr uid_t kNobody = 12'345;
    if (::setgroups(0, nullptr) != 0 || ::setresuid(kNobody, kNobody, kNobody) != 0) ::_exit(2);
    const Descriptor socket(::socket(AF_UNIX, SOCK_SEQPACKET, 0));
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    (host.folder() / "state/socket").string().copy(address.sun_path, sizeof address.sun_path - 1);
    if (::connect(socket.number(), reinterpret_cast<sockaddr*>(&address), sizeof address) != 0) {
      ::_exit(3);
    }
    const std::string command = inject_command("a", kPause).SerializeAsString();
    (void)!::send(socket.number(), command.data(), command.size(), MSG_NOSIGNAL);
    char answer = 0;
    ::_exit(::recv(socket.number(), &answer, 1, 0) > 0 ? 1 : 0);
  }
  int status = 0;
  ::waitpid(other, &status, 0);

  EXPECT_EQ(status, 0);
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

void stand_still(std::string_view step) {
  if (step == "journal: on disk") ::kill(::getpid(), SIGSTOP);
}

// One that counts as dead and is not could revert at the same time as the next one.
TEST(Worker, IsKnownAlsoWhenItTakesTheLastDescriptors) {
  const int next = ::dup(0);
  ::close(next);
  const rlim_t most = static_cast<rlim_t>(next) + 2;
  const rlimit limit{.rlim_cur = most, .rlim_max = most};
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &limit), 0);

  const Worker worker({}, [](MessageSocket& core) { (void)core.receive(60); });

  EXPECT_FALSE(worker.is_dead());
}

TEST(Core, LeavesNobodyWhoCouldStillInjectAfterARevert) {
  const Host host(kLongTestLease);
  const RunningCore core(host, stand_still);
  auto agent = core.connect();
  agent->send(inject_command("a", kStop));
  ASSERT_TRUE(
      wait_until([&] { return fs::exists(host.folder() / "state/fault-a"); }, kHangSeconds));

  const auto reverted = agent->ask(revert_command("a"));

  EXPECT_EQ(reverted->code(), v1::OUTCOME_CODE_DONE) << reverted->message();
  EXPECT_FALSE(fs::exists(host.folder() / "state/fault-a"));
  // The reverting worker may still be ending; the injecting one would stand still for ever.
  EXPECT_TRUE(wait_until([&] { return family_of(*identify_process(core.pid())).size() == 1; },
                         kHangSeconds))
      << "a worker lives";
  EXPECT_EQ(sleeper_state(host), ProcessState::running);
}

}  // namespace
}  // namespace chokepoint::agents
