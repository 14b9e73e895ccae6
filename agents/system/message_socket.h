#pragma once
// One end of a Unix socket that keeps messages apart. Thread rule: one thread.

#include <google/protobuf/message_lite.h>
#include <poll.h>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::agents {

class MessageSocket {
 public:
  MessageSocket() = default;
  explicit MessageSocket(Descriptor socket) : socket_(std::move(socket)) {}
  // Two connected ends. Errors: unavailable.
  static Result<std::pair<MessageSocket, MessageSocket>> pair();

  // Waits for at most `seconds` until there is room. False when the other side is gone or does not
  // read; then it counts as closed.
  bool send(std::string_view message, double seconds = 0);
  bool send(const google::protobuf::MessageLite& message) {
    return send(message.SerializeAsString());
  }

  // The next message, or nothing. Never waits.
  std::optional<std::string> receive();
  // The same, waiting for at most `seconds`.
  std::optional<std::string> receive(double seconds);

  // Whether nothing more will come: the other side is gone, or sent more than the limit at once.
  bool is_closed() const { return is_closed_; }

  // Whether root or our own user is on the other side.
  bool is_trusted() const;

  int number() const { return socket_.number(); }
  // Readable when receive() has something to say.
  pollfd event() const { return {.fd = socket_.number(), .events = POLLIN, .revents = 0}; }

 private:
  Descriptor socket_;
  bool is_closed_ = false;
};

}  // namespace chokepoint::agents
