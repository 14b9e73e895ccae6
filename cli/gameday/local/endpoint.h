#pragma once
// The host and port of a controller.

#include <string>

#include "base/result.h"

namespace chokepoint::cli {

struct Endpoint {
  static constexpr int kDefaultPort = 7443;

  std::string host = "127.0.0.1";  // an IPv6 address has no brackets
  int port = kDefaultPort;

  bool is_ipv6() const { return host.contains(':'); }
  bool is_loopback() const;
  std::string text() const;
};

// HOST, HOST:PORT or [IPV6]:PORT. Errors: invalid_input.
Result<Endpoint> parse_endpoint(const std::string& text);

// Whether a TCP connection succeeds within two seconds.
bool accepts_connections(const Endpoint& endpoint);

// A port of the loopback interface that is free now. Errors: unavailable.
Result<Endpoint> free_loopback_endpoint();

}  // namespace chokepoint::cli
