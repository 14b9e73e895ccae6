// Packets that are refused, and those that are let through slowly.
#include "agents/system/queueing.h"
#include "tests/agents/host.h"
#include "tests/agents/server.h"

namespace chokepoint::agents {
namespace {

constexpr const char* kNarrow =
    "{duration: 1min, packet_bandwidth: {interface: loop, rate: 1MB/s}}";

class PacketShape : public testing::Test {
 protected:
  void SetUp() override {
    if (!enter_own_network()) GTEST_SKIP() << "no network namespace can be made here";
  }

  // A client that comes from an address of the network that may be touched.
  static int connect_to(const char* address, std::uint16_t port) {
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in to = loopback(port);
    ::inet_pton(AF_INET, address, &to.sin_addr);
    if (::connect(socket, reinterpret_cast<sockaddr*>(&to), sizeof to) == 0) return socket;
    const int why = errno;
    ::close(socket);
    return -why;
  }

  Host host_{kLongTestLease};
};

TEST_F(PacketShape, RefusesNewConnectionsAndResetsOpenOnes) {
  const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in any = loopback(7800);
  any.sin_addr.s_addr = INADDR_ANY;
  ASSERT_EQ(::bind(listener, reinterpret_cast<sockaddr*>(&any), sizeof any), 0);
  ::listen(listener, 10);
  const int open = connect_to("127.9.0.5", 7800);
  ASSERT_GE(open, 0);
  Agent agent = host_.agent();
  const v1::PrimitiveFault fault = fault_of("{duration: 1min, packet_reject: {interface: loop}}");

  Result<Injected> injected = agent.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_EQ(connect_to("127.9.0.5", 7800), -ECONNREFUSED);
  ::send(open, "x", 1, MSG_NOSIGNAL);
  char byte = 0;
  EXPECT_LT(::recv(open, &byte, 1, 0), 0);
  EXPECT_EQ(errno, ECONNRESET);
  ASSERT_TRUE(agent.revert(*injected));
  const int after = connect_to("127.9.0.5", 7800);
  EXPECT_GE(after, 0);
  ::close(after);
  ::close(open);
  ::close(listener);
}

TEST_F(PacketShape, LetsNoMoreThroughThanTheRate) {
  Agent agent = host_.agent();
  const v1::PrimitiveFault fault = fault_of(kNarrow);
  const Result<RootQueue> before = root_queue("lo");

  Result<Injected> injected = agent.inject(fault);

  if (!injected && injected.error().code == Code::unavailable) {
    GTEST_SKIP() << injected.error().message;
  }
  ASSERT_TRUE(injected) << injected.error().message;
  const int receiver = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  sockaddr_in any = loopback(7801);
  any.sin_addr.s_addr = INADDR_ANY;
  ASSERT_EQ(::bind(receiver, reinterpret_cast<sockaddr*>(&any), sizeof any), 0);
  const timeval patience{.tv_sec = 2, .tv_usec = 0};
  ::setsockopt(receiver, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  const int room = 1'000'000;  // for all packets, however late we read them
  if (::setsockopt(receiver, SOL_SOCKET, SO_RCVBUFFORCE, &room, sizeof room) != 0) {
    ::setsockopt(receiver, SOL_SOCKET, SO_RCVBUF, &room, sizeof room);  // as much as a user gets
  }
  const int sender = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  sockaddr_in to = loopback(7801);
  ::inet_pton(AF_INET, "127.9.0.5", &to.sin_addr);
  const std::string packet(1000, 'x');
  std::string got(2000, '\0');
  const auto begun = std::chrono::steady_clock::now();
  for (int i = 0; i < 150; ++i) {
    ::sendto(sender, packet.data(), packet.size(), 0, reinterpret_cast<sockaddr*>(&to), sizeof to);
  }
  for (int i = 0; i < 150; ++i) ASSERT_GT(::recv(receiver, got.data(), got.size(), 0), 0) << i;
  const double took =
      std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
  EXPECT_GE(took, 0.1);  // 150 kB less what may go at once
  EXPECT_LT(took, 1.0);
  ASSERT_TRUE(agent.revert(*injected));
  EXPECT_EQ(root_queue("lo")->kind, before->kind);
  ::close(sender);
  ::close(receiver);
}

TEST_F(PacketShape, GoesFromAnInterfaceThatWasRenamed) {
  Agent agent = host_.agent();
  const v1::PrimitiveFault fault = fault_of(kNarrow);
  Result<Injected> injected = agent.inject(fault);
  ASSERT_TRUE(injected) << injected.error().message;
  ASSERT_TRUE(agent.renew(*injected));
  const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  ifreq request{};
  std::string("lo").copy(request.ifr_name, IFNAMSIZ - 1);
  ASSERT_EQ(::ioctl(socket, SIOCSIFFLAGS, &request), 0);  // down
  std::string("other").copy(request.ifr_newname, IFNAMSIZ - 1);
  ASSERT_EQ(::ioctl(socket, SIOCSIFNAME, &request), 0);
  ::close(socket);

  EXPECT_FALSE(agent.renew(*injected)) << "it has no effect any more";
  EXPECT_TRUE(agent.revert(*injected));

  EXPECT_EQ(root_queue("other")->handle, 0U);
}

TEST_F(PacketShape, IsOverWhenItsInterfaceIsGoneOrHasAnotherQueue) {
  Agent agent = host_.agent();
  const v1::PrimitiveFault fault = fault_of(kNarrow);
  Result<Injected> injected = agent.inject(fault);
  ASSERT_TRUE(injected) << injected.error().message;
  ASSERT_TRUE(remove_root("lo", injected->undo.end_shaping().handle()));

  EXPECT_EQ(agent.renew(*injected).error().code, Code::conflict);
  EXPECT_TRUE(agent.revert(*injected));

  injected->undo.mutable_end_shaping()->set_interface(77);
  EXPECT_EQ(look(injected->undo), Seen::baseline);
}

TEST_F(PacketShape, TouchesIpv6Too) {
  Agent agent = host_.agent();
  for (const char* const text :
       {"packet_loss: {interface: loop6}", "packet_reject: {interface: loop6}",
        "packet_bandwidth: {interface: loop6, rate: 1MB/s}"}) {
    const v1::PrimitiveFault fault = fault_of(std::string("{duration: 1min, ") + text + "}");

    Result<Injected> injected = agent.inject(fault);  // which verifies it

    ASSERT_TRUE(injected) << text << ": " << injected.error().message;
    EXPECT_TRUE(agent.revert(*injected)) << text;
  }
}

TEST_F(PacketShape, IsLateByNetemOrRefusedWhereTheKernelHasNone) {
  Agent agent = host_.agent();
  const v1::PrimitiveFault fault =
      fault_of("{duration: 1min, packet_delay: {interface: loop, delay: 30ms, via: netem}}");
  const std::string before = host_.snapshot();

  Result<Injected> injected = agent.inject(fault);

  if (injected) {
    EXPECT_TRUE(agent.revert(*injected));
  } else {
    EXPECT_EQ(injected.error().code, Code::unavailable);
    EXPECT_NE(injected.error().message.find("no netem"), std::string::npos);
    EXPECT_NE(injected.error().hint.find("via: queue"), std::string::npos);
  }
  EXPECT_EQ(host_.snapshot(), before);
  EXPECT_EQ(root_queue("lo")->handle, 0U);
}

TEST_F(PacketShape, LeavesAQueueAloneThatSomebodyHasPutThere) {
  ASSERT_TRUE(add_shaped_root("lo", 0x77770000U, 1e6));
  Agent agent = host_.agent();

  const Result<Injected> injected = agent.inject(fault_of(kNarrow));

  ASSERT_FALSE(injected);
  EXPECT_EQ(injected.error().code, Code::conflict);
  EXPECT_EQ(root_queue("lo")->handle, 0x77770000U);
}

}  // namespace
}  // namespace chokepoint::agents
