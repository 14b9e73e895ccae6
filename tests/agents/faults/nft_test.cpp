// What may go wrong with the program nft, and the tables that the agent makes without it.
#include <netinet/tcp.h>
#include <sys/mount.h>

#include "agents/system/nftables.h"
#include "agents/system/owned_table.h"
#include "agents/system/step.h"
#include "agents/system/trial.h"
#include "tests/agents/every_fault.h"

namespace chokepoint::agents {
namespace {

constexpr const char* kNftPath = "/usr/sbin/nft";

// While it lives, this process finds another file in the place of nft.
class ReplacedNft {
 public:
  explicit ReplacedNft(const fs::path& file) {
    EXPECT_EQ(::mount(file.c_str(), kNftPath, nullptr, MS_BIND, nullptr), 0);
  }
  ~ReplacedNft() { ::umount2(kNftPath, MNT_DETACH); }
  ReplacedNft(const ReplacedNft&) = delete;
  ReplacedNft& operator=(const ReplacedNft&) = delete;
};

class Nft : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network() || ::unshare(CLONE_NEWNS) != 0 ||
        ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
      GTEST_SKIP() << "no namespaces can be made here";
    }
    host_.let_sleeper_listen(7704);  // in this network
  }
  void TearDown() override { on_step(nullptr); }

  fs::path script(const std::string& commands) const {
    host_.write("nft", "#!/bin/sh\n" + commands + "\n");
    fs::permissions(host_.folder() / "nft", fs::perms::owner_all);
    return host_.folder() / "nft";
  }

  static std::vector<std::string> faults_with_rules() {
    std::vector<std::string> faults;
    for (const std::string& fault : every_fault()) {
      if (fault.find("{interface:") == std::string::npos &&
          fault.find("{service:") == std::string::npos) {
        continue;
      }
      faults.push_back("{duration: 1min, " + fault + "}");
    }
    EXPECT_GE(faults.size(), 13U);
    return faults;
  }

  Host host_{kLongTestLease};
};

TEST_F(Nft, IsMissedBeforeAnythingChanges) {
  const ReplacedNft missing("/dev/null");
  for (const std::string& fault : faults_with_rules()) {
    const Result<Draft> planned = host_.agent().plan(fault_of(fault), "a");

    ASSERT_FALSE(planned) << fault;
    EXPECT_NE(planned.error().message.find(kNftPath), std::string::npos) << fault;
    EXPECT_NE(planned.error().hint.find("install the package nftables"), std::string::npos);
  }
}

TEST_F(Nft, IsNotNeededToRevert) {
  const Targets targets("");
  Agent agent = host_.agent();
  for (const std::string& text : faults_with_rules()) {
    const v1::PrimitiveFault fault = fault_of(text);
    const Result<Injected> injected = agent.inject(fault);
    ASSERT_TRUE(injected) << text << injected.error().message;
    {
      const ReplacedNft missing("/dev/null");
      EXPECT_TRUE(agent.revert(*injected)) << text;
    }
    EXPECT_TRUE(agent.standing()->empty()) << text;
    EXPECT_EQ(tables(), 0U) << text;
  }
}

// As if the worker had died, and another one had reverted before nft reached the kernel.
TEST_F(Nft, AddsNothingAfterTheRevert) {
  static int changes = 0;
  on_step([](std::string_view what) {
    if (what == "packet filter: change" && ++changes == 2) {
      EXPECT_TRUE(delete_table(kInet, "late"));
    }
  });

  const Status added = add_table(kInet, "late", "chain rules {\n drop\n}\n");

  ASSERT_FALSE(added);
  EXPECT_EQ(added.error().code, Code::not_found) << added.error().message;
  EXPECT_EQ(*list_tables(), "");
}

TEST_F(Nft, DiesWithItsWorker) {
  const fs::path mark = host_.folder() / "nft.pid";
  const ReplacedNft hanging(script(fmt::format("echo $$ > {}\nexec sleep 600", mark.string())));
  const pid_t worker = ::fork();
  if (worker == 0) ::_exit(run_nft("") ? 0 : 1);
  pid_t pid = 0;
  ASSERT_TRUE(wait_until([&] { return static_cast<bool>(std::ifstream(mark) >> pid); }, 20));
  const auto nft = identify_process(pid);
  if (!nft) FAIL() << "nft has not started";

  ::kill(worker, SIGKILL);
  ::waitpid(worker, nullptr, 0);

  EXPECT_TRUE(wait_for(*nft, ProcessState::gone, 20));
}

TEST_F(Nft, IsKilledWhenItHangs) {
  const ReplacedNft hanging(script("exec sleep 600"));

  const Status ran = run_nft("", 0.1);

  ASSERT_FALSE(ran);
  EXPECT_EQ(ran.error().message, "packet filter: nft did not end within 0.1 s");
}

TEST_F(Nft, InheritsNoVariableAndNoDescriptor) {
  const Descriptor inheritable(::fcntl(STDERR_FILENO, F_DUPFD, 50));
  const ReplacedNft prying(script(
      fmt::format("test -z \"${}\" && test ! -e /proc/self/fd/{}", kHost, inheritable.number())));

  EXPECT_TRUE(run_nft(""));
}

TEST_F(Nft, LeavesNoTableWhenItCrashes) {
  Agent agent = host_.agent();
  {
    const ReplacedNft crashing(script("kill -KILL $$"));
    const Result<Injected> injected = agent.inject(fault_of(kLoss));
    ASSERT_FALSE(injected);
    EXPECT_EQ(injected.error().message, "packet filter: nft was ended by signal 9");
  }
  EXPECT_TRUE(agent.standing()->empty());
  EXPECT_EQ(*list_tables(), "");
}

TEST_F(Nft, WorksInAUserNamespaceWithoutRoot) {
  const std::string why = in_a_child([]() -> std::string {
    if (::unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0) return "no namespace";
    const Status ran = run_nft("add table inet trial");
    return ran ? "" : ran.error().message;
  });
  if (why == "no namespace") GTEST_SKIP() << "no user namespace can be made here";

  EXPECT_EQ(why, "");
}

TEST_F(Nft, ListsAnOwnedTableLikeOneOfItsOwn) {
  const auto listing = [] {
    const std::string text = *output_of({kNftPath, "list", "table", "inet", "same"});
    return text.substr(text.find("set waiting4"));  // after the owner
  };
  ASSERT_TRUE(run_nft(R"(table inet same {
 set waiting4 { type ipv4_addr . inet_service; flags dynamic,timeout; timeout 30s; size 99; }
 set waiting6 { type ipv6_addr . inet_service; flags dynamic,timeout; timeout 30s; size 99; }
 chain next {
  update @waiting4 { ip saddr . tcp sport }
  delete @waiting6 { ip6 daddr . tcp dport }
 }
 chain first {
  type filter hook output priority -150; policy accept;
  ip daddr 127.9.0.1 tcp dport 80 tcp flags & (syn | ack) == syn counter accept
  ip6 saddr ::1 tcp sport 443 goto next
  ip length 52 tcp doff 8 accept
  ip6 length 32 tcp doff 8 accept
  ip6 saddr . tcp sport @waiting6 goto next
  ct status & dnat == dnat accept
 }
})"));
  const std::string expected = listing();
  ASSERT_TRUE(delete_table(kInet, "same"));
  constexpr PacketEnd kFrom = PacketEnd::source;
  constexpr PacketEnd kTo = PacketEnd::destination;
  {
    OwnedTable table("same");
    table.add_endpoint_set("waiting4", false, std::chrono::seconds(30), 99);
    table.add_endpoint_set("waiting6", true, std::chrono::seconds(30), 99);
    table.add_chain("next");
    table.add_rule("next", FilterRule().add_endpoint("waiting4", false, kFrom));
    table.add_rule("next", FilterRule().delete_endpoint("waiting6", true, kTo));
    table.add_base_chain("first", "filter", ChainHook::output, -150);
    table.add_rule("first", FilterRule()
                                .address(kTo, *parse_network("127.9.0.1"))
                                .tcp_port(kTo, 80)
                                .tcp_flags(TH_SYN | TH_ACK, TH_SYN)
                                .counter()
                                .accept());
    table.add_rule(
        "first",
        FilterRule().address(kFrom, *parse_network("::1")).tcp_port(kFrom, 443).go_to("next"));
    table.add_rule("first", FilterRule().tcp_lengths(false, 52, 8).accept());
    table.add_rule("first", FilterRule().tcp_lengths(true, 32, 8).accept());
    table.add_rule("first", FilterRule().endpoint_in("waiting6", true, kFrom).go_to("next"));
    table.add_rule("first", FilterRule().is_redirected().accept());
    const Status created = table.create();

    ASSERT_TRUE(created) << created.error().message;
    EXPECT_EQ(listing(), expected);
  }
  EXPECT_EQ(*list_tables(), "");
}

}  // namespace
}  // namespace chokepoint::agents
