#pragma once
// Headers and certificates of the requests that the controller sends. No error contains the value
// of a header, or the content of a file.

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/controller.pb.h"

namespace chokepoint::controller {

using Header = std::pair<std::string, std::string>;  // name and value

struct ClientSettings {
  std::map<std::string, v1::HeaderValue> headers = {};
  v1::ClientTls tls = {};
};

// Of a message with the fields `headers` and `tls`.
template <class Message>
ClientSettings client_settings(const Message& message) {
  return {.headers = {message.headers().begin(), message.headers().end()}, .tls = message.tls()};
}

// Errors: invalid_input; denied for a file that other users can change; not_found for one that
// cannot be read.
Status check_settings(const ClientSettings& settings);

// With the present content of their files. Errors: invalid_input, not_found.
Result<std::vector<Header>> read_headers(const ClientSettings& settings);

// A regular file of at most 1 MiB. Errors: invalid_input, not_found.
Result<std::string> read_small_file(const std::string& path);

// The only line of a file, without the white space around it. Errors: invalid_input, not_found.
Result<std::string> read_secret_line(const std::string& path);

}  // namespace chokepoint::controller
