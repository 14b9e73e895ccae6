#pragma once
// Controllers on this host that have no certificate: identified by the user who runs them.

#include <string>

#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::agents {

// Connects to `address` ("127.0.0.1:7443", "[::1]:7443", "localhost:7443" or "unix:/path") and
// makes sure that root or our own user is on the other side. Errors: denied when another user is,
// or the address is not on this host; unavailable when nobody listens there or accepts in time.
Result<Descriptor> connect_to_local_peer(const std::string& address);

}  // namespace chokepoint::agents
