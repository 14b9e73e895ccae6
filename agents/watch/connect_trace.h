#pragma once
// Reports each TCP connection and DNS query that a process begins, however short it is. It reads
// tracepoints of the kernel, which have addresses but no payload. Thread rule: one thread.

#include <poll.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "agents/system/sockets.h"
#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::agents {

class ConnectTrace {
 public:
  // Covers all network namespaces. Errors: denied without CAP_SYS_ADMIN; unavailable in a kernel
  // without tracepoints.
  static Result<ConnectTrace> open();

  // Something to poll for.
  void watch(std::vector<pollfd>& events) const;

  // Passes on what has happened since the last call. Never waits. Under a flood, some are lost.
  void read(const std::function<void(std::int32_t pid, const Endpoint& server)>& take);

 private:
  // Where a tracepoint's record has the server.
  struct Layout {
    std::size_t port = 0;
    std::size_t address = 0;
    std::size_t address_size = 0;
  };
  struct Unmap {
    void operator()(void* memory) const;
  };
  // The records of one processor.
  struct Ring {
    int event = -1;
    std::unique_ptr<void, Unmap> memory;
  };

  Status add(const Descriptor& tracefs, const char* name, const char* address, const char* filter);

  std::map<std::uint16_t, Layout> layouts_;  // by the ID of the tracepoint
  std::vector<Descriptor> events_;
  std::map<int, Ring> rings_;  // by processor
};

}  // namespace chokepoint::agents
