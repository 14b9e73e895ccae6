#pragma once
// Serves the studio of one scenario on this machine: the page, simulations of the text as it is
// typed, and the file itself.
//
// Only connections of the studio's own user and of root are served.
//
// A browser also sends requests for pages of strangers, even under a host name that a stranger has
// pointed here. So each request must name this server as its host and come from its own page, and
// each POST must carry the token that only this page knows.

#include <memory>
#include <string>

#include "base/result.h"
#include "cli/studio/file.h"
#include "cli/studio/workers.h"

namespace chokepoint::cli {

class StudioServer {
 public:
  // Listens on 127.0.0.1; port 0 takes a free one. Errors: not_found (built without pages),
  // unavailable (the port is in use).
  static Result<StudioServer> start(const StudioSource& source, int port, Workers workers);

  StudioServer(StudioServer&&) noexcept;
  StudioServer& operator=(StudioServer&&) = delete;
  ~StudioServer();

  std::string address() const;  // http://127.0.0.1:PORT/
  void serve();                 // in a thread of its own, until the server is destroyed

 private:
  struct Parts;
  explicit StudioServer(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace chokepoint::cli
