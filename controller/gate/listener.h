#pragma once
// Accepts connections, and keeps a place free for the next caller whatever the others do.
//
// A caller must make its first request within ten seconds. When there are too many connections, the
// oldest one without a request makes room. A process without free file descriptors accepts again as
// soon as it has some.

#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "controller/gate/connection.h"
#include "controller/gate/server_tls.h"

namespace chokepoint::controller {

struct ListenerOptions {
  std::string address;          // host and port; port 0 is any free one
  ServerTls* tls = nullptr;     // must outlive the listener; null for plain TCP
  const char* protocol = "h2";  // for TLS; see ServerTls
  std::size_t most = 256;       // connections at the same time
};

class Listener {
 public:
  // Callers can connect when it returns. Errors (unavailable): the address is in use, or unknown.
  static Result<std::unique_ptr<Listener>> open(const ListenerOptions& options);
  ~Listener();
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  int port() const;

  // Starts the thread of the listener. It gives away each connection after its handshake, and
  // closes it unless somebody keeps it. Call this once.
  void serve(std::function<void(const std::shared_ptr<Connection>&)> arrived);

  // Accepts nothing more, gives connections a second to end, and ends the thread. The destructor
  // does this, too, and then all connections must be gone from other threads.
  void stop();

 private:
  struct Parts;
  explicit Listener(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace chokepoint::controller
