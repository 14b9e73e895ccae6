#include "agents/targets/grpc_call.h"

#include <fmt/format.h>

#include <cstdint>

#include "base/assert.h"

namespace chokepoint::agents {
namespace {

enum FrameType : std::uint8_t {
  kData = 0,
  kHeaders = 1,
  kReset = 3,
  kSettings = 4,
  kPing = 6,
  kGoAway = 7,
  kWindowUpdate = 8
};
constexpr std::uint8_t kAck = 1;
constexpr std::uint8_t kEndStream = 1;
constexpr std::uint8_t kEndHeaders = 4;
constexpr std::uint32_t kWindow = 16 << 20;  // bytes that the server may send at once
constexpr std::size_t kHead = 9;             // bytes before the content of a frame
constexpr std::size_t kMessageHead = 5;      // bytes before a message of gRPC

std::string number(std::uint32_t value, int bytes) {
  std::string text;
  for (int i = bytes - 1; i >= 0; --i) text += static_cast<char>(value >> (8 * i));
  return text;
}

std::uint32_t number_in(std::string_view text) {
  std::uint32_t value = 0;
  for (const char c : text) value = value << 8 | static_cast<std::uint8_t>(c);
  return value;
}

std::string frame(std::uint8_t type, std::uint8_t flags, std::uint32_t stream,
                  const std::string& content) {
  return number(static_cast<std::uint32_t>(content.size()), 3) + static_cast<char>(type) +
         static_cast<char>(flags) + number(stream, 4) + content;
}

std::string text(const std::string& value) {
  CHOKEPOINT_ASSERT(value.size() < 127, "a longer text needs another length");
  return static_cast<char>(value.size()) + value;
}

// Names by their number in the static table of RFC 7541, or written out after a zero.
std::string headers(const std::string& path) {
  return "\x83\x86"  // :method POST, :scheme http
         "\x04" +
         text(path) + "\x01" + text("localhost") +  // :path, :authority
         "\x0f\x10" + text("application/grpc") +    // content-type
         std::string(1, '\0') + text("te") + text("trailers");
}

}  // namespace

Result<std::string> grpc_call(RuntimeSocket& socket, const std::string& path,
                              const std::string& request) {
  const std::string message =
      std::string(1, '\0') + number(static_cast<std::uint32_t>(request.size()), 4) + request;
  const std::string call = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" +
                           frame(kSettings, 0, 0, number(4, 2) + number(kWindow, 4)) +
                           frame(kWindowUpdate, 0, 0, number(kWindow, 4)) +
                           frame(kHeaders, kEndHeaders, 1, headers(path)) +
                           frame(kData, kEndStream, 1, message);
  if (Status sent = socket.send(call); !sent) return sent.error();
  std::string unread;
  std::string answer;
  while (true) {
    while (unread.size() < kHead || unread.size() < kHead + number_in(unread.substr(0, 3))) {
      const Result<std::string> more = socket.receive();
      if (!more) return more.error();
      if (more->empty() || unread.size() > kWindow) {
        return Error{.code = Code::unavailable,
                     .message = fmt::format("the container runtime ended the call {}", path)};
      }
      unread += *more;
    }
    const std::size_t size = number_in(unread.substr(0, 3));
    const auto type = static_cast<std::uint8_t>(unread[3]);
    const auto flags = static_cast<std::uint8_t>(unread[4]);
    const std::string content = unread.substr(kHead, size);
    unread.erase(0, kHead + size);
    if ((type == kSettings || type == kPing) && (flags & kAck) == 0) {
      const std::string reply = frame(type, kAck, 0, type == kPing ? content : "");
      if (Status sent = socket.send(reply); !sent) return sent.error();
    }
    if (type == kData) answer += content;
    const bool is_end = (type == kData || type == kHeaders) && (flags & kEndStream) != 0;
    if (!is_end && type != kReset && type != kGoAway) continue;
    // A call that fails has no message.
    if (answer.size() >= kMessageHead) return answer.substr(kMessageHead);
    return Error{.code = Code::unavailable,
                 .message = fmt::format("the container runtime refuses the call {}", path)};
  }
}

}  // namespace chokepoint::agents
