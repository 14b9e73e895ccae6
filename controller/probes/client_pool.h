#pragma once
// Lets the tests of one probe overlap: each takes an idle client, or gets a new one.

#include <functional>
#include <memory>

#include "controller/probes/asker.h"

namespace chokepoint::controller {

using ClientFactory = std::function<Result<std::unique_ptr<Asker>>()>;

// Creates the first client at once, and returns its error. The client that was used last is taken
// first, so tests that do not overlap share one connection of `keep_alive`.
Result<std::unique_ptr<Asker>> make_client_pool(ClientFactory factory);

}  // namespace chokepoint::controller
