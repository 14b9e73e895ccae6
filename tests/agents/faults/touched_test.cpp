// What faults count: real traffic, and none of the agent's own.
#include "agents/faults/touched.h"

#include <sys/inotify.h>

#include "tests/agents/every_fault.h"

namespace chokepoint::agents {
namespace {

std::string count_of(const Injected& injected) {
  const std::optional<v1::Touched> touched = injected.driver->touched(injected.undo);
  return touched ? text_of(*touched) : "not counted";
}

class Touching : public MountingTest {
 protected:
  void SetUp() override {
    MountingTest::SetUp();
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
    config_ = host_.config();
    config_.set_lease(60);
  }
  void TearDown() override {
    if (agent_) {
      EXPECT_TRUE(agent_->revert_all());
    }
  }

  Injected inject(const std::string& text) {
    fault_ = fault_of("{duration: 1min, " + text + "}");
    agent_ = std::make_unique<Agent>(*Agent::open(config_));
    Result<Injected> injected = agent_->inject(fault_);
    if (!injected) throw std::runtime_error(text + ": " + injected.error().message);
    return *std::move(injected);
  }

  Host host_;
  v1::AgentConfig config_;
  v1::PrimitiveFault fault_;
  std::unique_ptr<Agent> agent_;
};

TEST_F(Touching, NobodyIsZeroHoweverOftenTheFaultIsVerified) {
  host_.let_sleeper_listen(7704);  // in this network
  for (const std::string& fault : every_fault()) {
    const bool has_traffic = fault.find("interface:") != std::string::npos ||
                             fault.find("service:") != std::string::npos ||
                             kind_of(fault) == "config_bloat";
    if (!has_traffic) continue;
    const Injected injected = inject(fault);
    EXPECT_EQ(look(injected.undo), Seen::injected) << fault;
    EXPECT_TRUE(count_of(injected).starts_with("0 ")) << fault << ": " << count_of(injected);
    ASSERT_TRUE(agent_->revert(injected)) << fault;
  }
}

TEST_F(Touching, PacketsCountsEachOne) {
  for (const std::string fault :
       {"packet_loss: {interface: loop}", "packet_reject: {interface: loop}",
        "packet_delay: {interface: loop, delay: 1ms}",
        "packet_bandwidth: {interface: loop, rate: 1MB/s}"}) {
    const Injected injected = inject(fault);
    const Descriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    for (const int port : {5000, 5001, 5002, 7000}) {  // the last one is left alone
      sockaddr_in to = loopback(static_cast<std::uint16_t>(port));
      ::inet_pton(AF_INET, "127.9.0.5", &to.sin_addr);
      ::sendto(socket.number(), "x", 1, 0, reinterpret_cast<sockaddr*>(&to), sizeof to);
    }
    EXPECT_EQ(count_of(injected), "3 packets") << fault;
    ASSERT_TRUE(agent_->revert(injected)) << fault;
  }
}

TEST_F(Touching, TheControllerNeverHappens) {
  const Server controller(7443, repeat);
  const Server other(7444, repeat);
  config_.mutable_controller()->set_address("localhost:7443");
  (*config_.mutable_interfaces())["loop"].add_peers("127.0.0.1");
  Client link(7443);

  const Injected injected = inject("packet_reject: {interface: loop}");

  EXPECT_EQ(link.ask("x"), "x");
  EXPECT_EQ(Client(7443).ask("x"), "x");
  EXPECT_EQ(count_of(injected), "0 packets");
  EXPECT_FALSE(Client(7444).is_connected());
}

TEST_F(Touching, RequestsCountsThoseThatGetTheError) {
  const Server server(7702, [](const std::string&) { return page("hello"); });
  const Injected injected = inject("http_abort: {service: pages, path: /orders}");
  Client client(7702);

  for (const char* const path : {"/orders/1", "/health", "/orders/2"}) {
    client.ask(fmt::format("GET {} HTTP/1.1\r\nHost: h\r\n\r\n", path));
  }

  EXPECT_EQ(count_of(injected), "2 requests");
}

TEST_F(Touching, AProcessCountsAttemptsToConnect) {
  host_.let_sleeper_listen(7800);
  {
    const Injected paused = inject("process_pause: {process: sleeper}");
    EXPECT_EQ(count_of(paused), "0 connections");
    EXPECT_TRUE(Client(7800).is_connected());
    EXPECT_FALSE(Client(7801).is_connected());
    EXPECT_EQ(count_of(paused), "1 connection");
    ASSERT_TRUE(agent_->revert(paused));
  }
  EXPECT_EQ(tables(), 0U);

  const Injected stopped = inject("process_stop: {process: sleeper}");
  EXPECT_FALSE(Client(7800).is_connected());
  EXPECT_FALSE(Client(7800).is_connected());
  EXPECT_EQ(count_of(stopped), "2 connections");
}

TEST_F(Touching, AProcessWithoutPortsCountsTheProcess) {
  EXPECT_EQ(count_of(inject("process_pause: {process: sleeper}")), "1 process");
}

TEST_F(Touching, AFileCountsItsReaders) {
  Injected injected = inject("config_bloat: {file: features, entries: 100, stages: 2}");
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(std::ifstream(host_.file()).is_open());
  ASSERT_TRUE(agent_->advance(injected));  // the second stage
  EXPECT_TRUE(std::ifstream(host_.file()).is_open());

  EXPECT_EQ(count_of(injected), "4 reads");
}

TEST_F(Touching, ADeniedFileClaimsNoZero) {
  EXPECT_EQ(count_of(inject("file_denied: {file: features}")), "not counted");
}

// Watches a file or a folder, as programs do that reload their configuration.
class Watcher {
 public:
  explicit Watcher(const fs::path& path) : events_(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC)) {
    ::inotify_add_watch(events_.number(), path.c_str(), IN_MODIFY | IN_CLOSE_WRITE);
  }

  // The kinds of events for this name since the last call. A watched file has no name.
  std::uint32_t events(const std::string& name = "") const {
    alignas(inotify_event) char bytes[4096];
    const ssize_t got = ::read(events_.number(), bytes, sizeof bytes);
    std::uint32_t mask = 0;
    for (ssize_t at = 0; at < got;) {
      const auto* event = reinterpret_cast<const inotify_event*>(bytes + at);
      if (name == (event->len > 0 ? event->name : "")) mask |= event->mask;
      at += static_cast<ssize_t>(sizeof *event + event->len);
    }
    return mask & (IN_MODIFY | IN_CLOSE_WRITE);
  }

 private:
  Descriptor events_;
};

constexpr std::uint32_t kWritten = IN_MODIFY | IN_CLOSE_WRITE;

TEST_F(Touching, AFileWakesItsWatchersAtTheInjectionAndAtTheRevert) {
  const std::string before = host_.snapshot();
  const Watcher of_file(host_.file());
  const Watcher of_folder(host_.folder());

  const Injected injected = inject("config_bloat: {file: features, entries: 100}");

  EXPECT_EQ(of_file.events(), kWritten);
  EXPECT_EQ(of_folder.events("features.map"), kWritten);
  const Watcher of_cover(host_.file());
  ASSERT_TRUE(agent_->revert(injected));
  EXPECT_EQ(of_file.events(), kWritten);
  EXPECT_EQ(of_folder.events("features.map"), kWritten);
  EXPECT_EQ(of_cover.events(), kWritten);
  const std::string after = host_.snapshot();
  EXPECT_EQ(after.substr(after.find('\n')), before.substr(before.find('\n')));
}

// As Kubernetes mounts a ConfigMap: links in a read-only mount.
TEST_F(Touching, AFileBehindLinksInAReadOnlyMountWakesItsWatchers) {
  const fs::path volume = host_.folder() / "volume";
  fs::create_directories(volume / "..2026");
  host_.write("volume/..2026/features", "a\n");
  fs::create_directory_symlink("..2026", volume / "..data");
  fs::create_symlink("..data/features", volume / "features");
  ASSERT_EQ(::mount(volume.c_str(), volume.c_str(), nullptr, MS_BIND, nullptr), 0);
  mount_attr read_only{};
  read_only.attr_set = MOUNT_ATTR_RDONLY;
  EXPECT_EQ(::mount_setattr(AT_FDCWD, volume.c_str(), 0, &read_only, sizeof read_only), 0);
  (*config_.mutable_files())["features"].set_path(volume / "features");
  const Watcher of_volume(volume);
  const Watcher of_file(volume / "features");

  const Injected injected = inject("config_bloat: {file: features, entries: 100}");

  EXPECT_EQ(of_volume.events("features"), std::uint32_t{IN_MODIFY});
  EXPECT_EQ(of_file.events(), kWritten);
  EXPECT_TRUE(agent_->revert(injected));
  EXPECT_EQ(of_volume.events("features"), std::uint32_t{IN_MODIFY});
  EXPECT_EQ(of_file.events(), kWritten);
  EXPECT_FALSE(std::ofstream(volume / "features").is_open()) << "it is still read-only";
  EXPECT_EQ(::umount2(volume.c_str(), MNT_DETACH), 0);
}

}  // namespace
}  // namespace chokepoint::agents
