#pragma once
// A connection to a container runtime on this host, through its Unix socket. Thread rule: one
// thread.

#include <chrono>
#include <string>
#include <string_view>

#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::agents {

class RuntimeSocket {
 public:
  // Everything together takes at most five seconds. Errors: denied, timed_out, unavailable; the
  // same for the functions below.
  static Result<RuntimeSocket> connect(const std::string& path);

  Status send(std::string_view bytes);
  // The next bytes; empty at the end.
  Result<std::string> receive();

 private:
  using Clock = std::chrono::steady_clock;
  RuntimeSocket(Descriptor socket, std::string path)
      : socket_(std::move(socket)), path_(std::move(path)) {}
  Status wait(short events);

  Descriptor socket_;
  std::string path_;
  Clock::time_point deadline_ = Clock::now() + std::chrono::seconds(5);
};

}  // namespace chokepoint::agents
