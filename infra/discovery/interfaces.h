#pragma once
// The network interfaces of this host.

#include <string>
#include <vector>

namespace chokepoint::discovery {

struct HostInterface {
  std::string name;
  std::vector<std::string> addresses;  // IPv4 first; no link-local ones
  bool has_ipv6 = false;
  bool is_virtual = false;  // it leads to containers or guests of this host
};

// Those that are up and have an address, except loopback. Sorted by name.
std::vector<HostInterface> host_interfaces();

}  // namespace chokepoint::discovery
