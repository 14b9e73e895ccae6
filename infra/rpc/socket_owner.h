#pragma once
// Who is at the other end of a connection within this host. Certificates are for other hosts.

#include <sys/types.h>

#include <optional>
#include <string>

namespace chokepoint {

// The user who has the other end of a TCP connection. Nothing if that is on another host, or
// closed.
std::optional<uid_t> user_of_peer(int socket);

struct SocketEnd {
  std::string address;  // IPv4 or IPv6, as numbers
  int port = 0;
};

// The same for a server that knows only the two ends of a connection.
std::optional<uid_t> user_of_peer(const SocketEnd& ours, const SocketEnd& theirs);

}  // namespace chokepoint
