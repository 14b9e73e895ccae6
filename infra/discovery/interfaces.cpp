#include "infra/discovery/interfaces.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <string_view>

namespace chokepoint::discovery {
namespace {

bool leads_to_containers(const std::string& name) {
  constexpr std::array<std::string_view, 10> kPrefixes = {
      "docker", "br-", "virbr", "lxcbr", "lxdbr", "podman", "cni", "flannel", "cali", "cilium"};
  return std::ranges::any_of(kPrefixes, [&](auto prefix) { return name.starts_with(prefix); });
}

// Empty for other families and for link-local addresses.
std::string address_text(const sockaddr& address) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (address.sa_family == AF_INET) {
    const in_addr& bytes = reinterpret_cast<const sockaddr_in&>(address).sin_addr;
    ::inet_ntop(AF_INET, &bytes, text.data(), text.size());
  } else if (address.sa_family == AF_INET6) {
    const in6_addr& bytes = reinterpret_cast<const sockaddr_in6&>(address).sin6_addr;
    if (!IN6_IS_ADDR_LINKLOCAL(&bytes)) ::inet_ntop(AF_INET6, &bytes, text.data(), text.size());
  }
  return text.data();
}

}  // namespace

std::vector<HostInterface> host_interfaces() {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return {};
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> list(first, ::freeifaddrs);
  std::map<std::string, HostInterface> by_name;
  for (const ifaddrs* entry = first; entry != nullptr; entry = entry->ifa_next) {
    if (entry->ifa_addr == nullptr || (entry->ifa_flags & (IFF_UP | IFF_LOOPBACK)) != IFF_UP) {
      continue;
    }
    const std::string address = address_text(*entry->ifa_addr);
    if (address.empty()) continue;
    const std::string label = entry->ifa_name;  // eth0:1 is a second address of eth0
    const std::string name = label.substr(0, label.find(':'));
    HostInterface& interface = by_name[name];
    interface.name = name;
    interface.addresses.push_back(address);
    interface.has_ipv6 = interface.has_ipv6 || entry->ifa_addr->sa_family == AF_INET6;
    interface.is_virtual = leads_to_containers(name);
  }
  std::vector<HostInterface> all;
  for (auto& [name, interface] : by_name) all.push_back(std::move(interface));
  return all;
}

}  // namespace chokepoint::discovery
