#pragma once
// Who is at the other end of a connection within this host. Certificates are for other hosts.

#include <sys/types.h>

#include <optional>

namespace chokepoint {

// The user who has the other end of a TCP connection. Nothing if that is on another host, or
// closed.
std::optional<uid_t> user_of_peer(int socket);

}  // namespace chokepoint
