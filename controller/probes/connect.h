#pragma once
// A new connection to a host, in bounded time.

#include <sys/socket.h>

#include <cstddef>
#include <functional>
#include <future>
#include <string>
#include <utility>
#include <vector>

#include "base/descriptor.h"
#include "base/result.h"
#include "controller/probes/address.h"
#include "controller/probes/deadline.h"

namespace chokepoint::controller {

// "connection refused": the text of an errno value, in lower case.
std::string system_reason(int error);

struct Endpoint {
  sockaddr_storage address{};
  socklen_t size = 0;
};

// Asks the system for the addresses of one host. The system's resolver cannot be told when to give
// up, so each lookup has a thread of its own, which is left to itself when it is too late. A lost
// query so fails one test, as it would fail one user. Above a limit, a lookup waits for the latest.
class Lookup {
 public:
  // Blocks for as long as it likes.
  using Resolver = std::function<Result<std::vector<Endpoint>>(const Address&)>;
  static constexpr std::size_t kMostUnanswered = 16;

  explicit Lookup(Address address);
  Lookup(Address address, Resolver resolver)
      : address_(std::move(address)), resolver_(std::move(resolver)) {}

  // Never empty. Errors: not_found; timed_out; unavailable when the resolver does not work. The
  // messages are whole texts for people.
  Result<std::vector<Endpoint>> endpoints(const Deadline& deadline);

  const Address& address() const { return address_; }

 private:
  using Answer = std::shared_future<Result<std::vector<Endpoint>>>;

  Address address_;
  Resolver resolver_;
  std::vector<Answer> asked_;  // oldest first
};

// Connects to the first of the host's addresses that lets it; none may take more than its share of
// the time that is left. The socket does not block. Errors: those of endpoints(); timed_out;
// unavailable with the last address's reason.
Result<Descriptor> connect_to(Lookup& lookup, const Deadline& deadline);

}  // namespace chokepoint::controller
