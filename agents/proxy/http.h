#pragma once
// Delays or refuses the HTTP/1 requests that the rule in force names, or falsifies or loses their
// answers. Everything else passes byte for byte, and so does the rest of a connection that is not
// valid HTTP/1.
//
// The exceptions for traffic that a rule spares:
// - During a rule on HTTP, each request's header waits until it is complete, or until the client
//   has been silent for 1 s.
// - During rpc_answer, a JSON request that accepts compression waits until it is complete, up to
//   16 MiB.
// - If the service refuses the connection, HTTP requests get status 502. Plain TCP connections are
//   reset.
// - After the revert, the agent's own proxy sets `Connection: close` in the next answer, so that
//   the client leaves it.
// Rules miss the rest of a connection after an accepted upgrade or CONNECT, an invalid message, or
// a header above 1 MiB.

#include <memory>

#include "agents/proxy/connection.h"
#include "agents/proxy/filter.h"

namespace chokepoint::proxy {

// The connection outlives the filter.
std::unique_ptr<Filter> http_filter(Connection& connection);

}  // namespace chokepoint::proxy
