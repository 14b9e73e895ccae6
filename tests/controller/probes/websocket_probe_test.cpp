// The server writes the frames of RFC 6455 byte by byte.
#include <gmock/gmock.h>
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <array>
#include <future>
#include <string>

#include "controller/probes/deadline.h"
#include "tests/controller/probes/plain_server.h"
#include "tests/controller/probes/probe_text.h"
#include "tests/patience.h"

namespace chokepoint::controller {
namespace {

// Returns the request.
std::string accept_upgrade(const PlainServer::Connection& connection) {
  std::string request = connection.receive();
  const std::string field = "Sec-WebSocket-Key: ";
  const std::string key = request.substr(request.find(field) + field.size(), 24) +
                          "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
  std::array<unsigned char, SHA_DIGEST_LENGTH> hash{};
  std::array<unsigned char, 29> text{};
  EVP_Digest(key.data(), key.size(), hash.data(), nullptr, EVP_sha1(), nullptr);
  EVP_EncodeBlock(text.data(), hash.data(), hash.size());
  connection.send(
      "HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: " +
      std::string(text.begin(), text.end() - 1) + "\r\n\r\n");
  return request;
}

std::string text_frame(const std::string& text) {
  return std::string("\x81") + static_cast<char>(text.size()) + text;
}

// The text of the first test that fails, for a feed that sends `first` and then repeats `rest`.
std::string first_feed_failure(const std::string& first, const std::string& rest,
                               const std::string& max_age = "1min") {
  const PlainServer server([&](const PlainServer::Connection& connection) {
    accept_upgrade(connection);
    connection.send(first);
    while (connection.send(rest)) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  });
  const auto asker =
      asker_of({"websocket: {url: 'ws://" + server.address() + "', max_age: " + max_age + "}", 30});
  while (true) {
    if (const Answer answer = asker->ask(); !answer.is_good) return answer.text;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

TEST(WebSocketProbe, FailsWhenTheFeedFallsSilent) {
  EXPECT_EQ(first_feed_failure(text_frame("tick"), "", "200ms"), "no message for 200 ms");
}

TEST(WebSocketProbe, FailsAtAnErrorOfItsProtocol) {
  EXPECT_EQ(first_feed_failure(text_frame(R"({"jsonrpc":"2.0","id":1,"error":{"code":7}})"), ""),
            "JSON-RPC error 7");
}

// The next short text of the client. `unread` keeps the bytes after it.
std::string next_client_text(const PlainServer::Connection& connection, std::string& unread) {
  while (true) {
    while (unread.size() < 6 || unread.size() < 6U + (unread[1] & 127)) {
      const std::string piece = connection.receive();
      if (piece.empty()) return "";
      unread += piece;
    }
    std::string text = unread.substr(6, unread[1] & 127);
    for (std::size_t i = 0; i < text.size(); ++i)
      text[i] = static_cast<char>(text[i] ^ unread[2 + i % 4]);
    const bool is_text = unread[0] == '\x81';
    unread.erase(0, 6 + text.size());
    if (is_text) return text;
  }
}

TEST(WebSocketProbe, SendsItsOpeningMessagesInOrderWithOrWithoutReplies) {
  std::promise<std::string> heard;
  const PlainServer server([&](const PlainServer::Connection& connection) {
    EXPECT_THAT(accept_upgrade(connection), ::testing::HasSubstr("graphql-transport-ws"));
    std::string unread;
    std::string texts = next_client_text(connection, unread);
    connection.send(text_frame("ack"));
    for (int i = 0; i < 2; ++i) texts += next_client_text(connection, unread);
    heard.set_value(texts);
    connection.say_nothing();
  });
  const auto asker = asker_of({"websocket: {url: 'ws://" + server.address() +
                                   R"(', send: ['{"type":"connection_init"}', b, c]})",
                               30});
  ASSERT_TRUE(asker->ask().is_good);
  EXPECT_EQ(heard.get_future().get(), R"({"type":"connection_init"}bc)");
}

// The first two texts of a client with this heartbeat. The server greets it with `greeting`.
std::string texts_with_heartbeat(const std::string& heartbeat, const std::string& greeting) {
  std::promise<std::string> heard;
  const PlainServer server([&](const PlainServer::Connection& connection) {
    accept_upgrade(connection);
    std::string unread;
    const std::string opening = next_client_text(connection, unread);
    connection.send(greeting);
    heard.set_value(opening + " " + next_client_text(connection, unread));
    connection.say_nothing();
  });
  const auto asker = asker_of({"websocket: {url: 'ws://" + server.address() +
                                   "', send: ['40'], heartbeat: " + heartbeat + "}",
                               30});
  EXPECT_TRUE(asker->ask().is_good);
  return heard.get_future().get();
}

TEST(WebSocketProbe, AnswersOrSendsTheHeartbeatOfItsFeed) {
  EXPECT_EQ(
      texts_with_heartbeat("{receive: '2', send: '3'}", text_frame("42[2]") + text_frame("2")),
      "40 3");
  EXPECT_EQ(texts_with_heartbeat(R"({receive: '{"ping":*}', send: '{"pong":*}'})",
                                 text_frame(R"({"ping":17})")),
            R"(40 {"pong":17})");
  EXPECT_EQ(texts_with_heartbeat("{receive: pong, send: ping, every: 100ms}", ""), "40 ping");
}

TEST(WebSocketProbe, TakesNoHeartbeatForAMessage) {
  EXPECT_EQ(first_feed_failure(text_frame("tick"), text_frame("2"),
                               "200ms, heartbeat: {receive: '2', send: '3'}"),
            "no message for 200 ms");
}

TEST(WebSocketProbe, FailsAtHugeEndlessAndBrokenMessages) {
  using namespace std::string_literals;
  EXPECT_EQ(first_feed_failure("\x81\x7f\0\0\1\0\0\0\0\0"s, "x"), "a message is longer than 1 MiB");
  EXPECT_EQ(first_feed_failure("\1\0"s, "\0\x7e\x80\0"s + std::string(0x8000, 'x')),
            "a message is longer than 1 MiB");
  EXPECT_THAT(first_feed_failure("\x83\0"s, ""), ::testing::HasSubstr("opcode"));
  EXPECT_EQ(first_feed_failure("\x88\0"s, ""), "the server closed the connection");
}

TEST(WebSocketProbe, BreaksAnInvariantOnlyWhileItSendsOtherMessages) {
  const auto first_failure = [](const std::string& repeated) {
    const PlainServer server([&](const PlainServer::Connection& connection) {
      accept_upgrade(connection);
      while (connection.send(repeated)) std::this_thread::sleep_for(std::chrono::milliseconds(5));
    });
    const auto asker = asker_of(
        {"websocket: {url: 'ws://" + server.address() + "', contains: balanced, max_age: 1s}", 30});
    const Deadline patience(kHangSeconds);
    Answer answer = asker->ask();
    // The first failure comes before the connection is as old as `max_age`.
    while (!patience.is_over() &&
           (answer.is_good || (answer.is_missing && repeated == text_frame("uneven")))) {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
      answer = asker->ask();
    }
    return answer;
  };
  EXPECT_FALSE(first_failure(text_frame("uneven")).is_missing);
  EXPECT_TRUE(first_failure("").is_missing);
  EXPECT_TRUE(
      first_failure(text_frame(R"({"jsonrpc":"2.0","id":1,"error":{"code":7}})")).is_missing);

  const PlainServer closing(
      [](const PlainServer::Connection& connection) { connection.receive(); });
  EXPECT_TRUE(answer_to({"websocket: {url: 'ws://" + closing.address() + "'}"}).is_missing);
}

}  // namespace
}  // namespace chokepoint::controller
