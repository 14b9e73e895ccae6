#pragma once
// Finds where an HTTP/1 message ends (RFC 9112), and edits the header of one that a rule hits.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace chokepoint::proxy {

// What the proxy needs to know of a message.
struct HttpMessage {
  enum class Part : std::uint8_t { header, body, done, invalid };
  Part part = Part::header;  // that the next byte belongs to
  std::string method;
  std::string target;
  std::string audience;  // the host and credentials of a request, on which its answer may depend
  unsigned status = 0;
  bool is_http10 = false;
  bool keeps_alive = false;
  bool expects_continue = false;
  bool asks_for_upgrade = false;
  bool accepts_compression = false;
  bool ends_with_connection = false;
  std::optional<std::uint64_t> content_length;
  bool keeps_body = false;  // set by the caller
  std::string body;         // without the framing of chunks; grows while `keeps_body`
};

class HttpReader {
 public:
  static std::unique_ptr<HttpReader> of_request();
  // A response to HEAD has no body, regardless of its headers.
  static std::unique_ptr<HttpReader> of_answer(bool is_to_head);
  virtual ~HttpReader() = default;

  // Returns how many of these next bytes it read: all, unless the header or the message ends
  // before them. Not to be called once the message is done or invalid.
  virtual std::size_t read(std::string_view bytes) = 0;

  HttpMessage message;
};

// These take a message whose header is complete and valid, and change no other byte.

// Returns the removed lines.
std::string remove_field(std::string& message, std::string_view name);
void set_field(std::string& message, std::string_view name, std::string_view value);
// The header lines that identify the body, such as its ETag.
std::string validators_of(const std::string& message);
// Replaces the validators too: under the true ones, a cache would keep a false body for good.
void set_body(std::string& message, std::string_view body, std::string_view validators = {});

// An answer without a body.
std::string empty_answer(unsigned status, bool is_http10, bool keeps_alive);

}  // namespace chokepoint::proxy
