// Connections that do nothing, or too much, and the ones that come after them.
#include "controller/gate/listener.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <vector>

namespace chokepoint::controller {
namespace {

// Without the destructor, nobody hangs up.
class Client {
 public:
  explicit Client(int port) : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const timeval patience{.tv_sec = 60, .tv_usec = 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(static_cast<std::uint16_t>(port));
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(socket_, reinterpret_cast<sockaddr*>(&to), sizeof to), 0);
  }
  ~Client() { ::close(socket_); }
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  void say(const std::string& text) const {
    (void)!::send(socket_, text.data(), text.size(), MSG_NOSIGNAL);
  }
  // What comes back; empty if the other side hangs up.
  std::string answer() const {
    std::string text(100, '\0');
    const ssize_t size = ::recv(socket_, text.data(), text.size(), 0);
    return text.substr(0, size > 0 ? static_cast<std::size_t>(size) : 0);
  }

 private:
  int socket_;
};

// Sends back what comes; keeps those who say "keep".
void echo(const std::shared_ptr<Connection>& connection) {
  connection->receive([connection](std::string_view text) {
    if (text.empty()) return connection->close();
    if (text == "keep") connection->keep();
    connection->send(text, [connection](bool is_sent) {
      if (is_sent) echo(connection);
    });
  });
}

std::unique_ptr<Listener> listener_for(std::size_t most) {
  auto listener = Listener::open({.address = "127.0.0.1:0", .most = most});
  EXPECT_TRUE(listener) << listener.error().message;
  (*listener)->serve(echo);
  return *std::move(listener);
}

TEST(ListenerForStrangers, ClosesTheOldestToMakeRoom) {
  const auto listener = listener_for(10);
  const Client kept(listener->port());
  kept.say("keep");
  ASSERT_EQ(kept.answer(), "keep");
  std::vector<std::unique_ptr<Client>> silent;
  for (int i = 0; i < 100; ++i) silent.push_back(std::make_unique<Client>(listener->port()));

  const Client late(listener->port());
  late.say("hello");
  EXPECT_EQ(late.answer(), "hello");
  EXPECT_EQ(silent.front()->answer(), "") << "it was closed";
  kept.say("still");
  EXPECT_EQ(kept.answer(), "still");
}

TEST(ListenerForStrangers, ClosesWhoeverSaysNothingForTenSeconds) {
  const auto listener = listener_for(10);
  const auto begun = std::chrono::steady_clock::now();
  const Client silent(listener->port());
  EXPECT_EQ(silent.answer(), "");
  EXPECT_GE(std::chrono::steady_clock::now() - begun, std::chrono::seconds(9));
}

TEST(ListenerForStrangers, AcceptsAgainAfterItHadNoFilesLeft) {
  const auto listener = listener_for(1000);
  std::vector<int> files;
  {
    const Client first(listener->port());  // whatever is opened once is open now
    first.say("a");
    ASSERT_EQ(first.answer(), "a");
  }
  const rlimit few{.rlim_cur = 64, .rlim_max = 4096};
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &few), 0);
  const Client waiting(listener->port());
  while (true) {
    const int file = ::dup(0);
    if (file < 0) break;
    files.push_back(file);
  }
  waiting.say("b");
  ::usleep(200'000);  // meanwhile nobody can be accepted
  for (const int file : files) ::close(file);

  EXPECT_EQ(waiting.answer(), "b");
  const Client next(listener->port());
  next.say("c");
  EXPECT_EQ(next.answer(), "c");
}

TEST(Listener, SaysWhyItCannotListen) {
  const auto first = listener_for(1);
  const std::string taken = "127.0.0.1:" + std::to_string(first->port());
  for (const std::string& address : {taken, std::string("no-such-host.invalid:1"),
                                     std::string("127.0.0.1"), std::string("127.0.0.1:x")}) {
    const auto listener = Listener::open({.address = address});
    ASSERT_FALSE(listener) << address;
    EXPECT_EQ(listener.error().code, Code::unavailable);
    EXPECT_NE(listener.error().message.find(address), std::string::npos);
  }
}

}  // namespace
}  // namespace chokepoint::controller
