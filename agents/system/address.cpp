#include "agents/system/address.h"

#include <fmt/format.h>
#include <grp.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <nss.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstring>
#include <memory>
#include <sstream>
#include <string_view>

#include "agents/system/trial.h"
#include "base/descriptor.h"

namespace chokepoint::agents {
namespace {

constexpr uid_t kResolverUser = 1'879'100'002;  // no account has this number
constexpr std::string_view kResolved = "addresses:";

std::optional<Network> parse_host(const std::string& text) {
  const Result<Network> host = parse_network(text);
  if (!host || host->prefix != (host->is_v6 ? 128 : 32)) return std::nullopt;
  return *host;
}

// Runs in a child, which parses answers from the network and so gives up root first. In a
// container it uses only the resolvers built into libc, and loads no library from there.
std::string look_up(const std::string& name, unsigned seconds, std::int32_t container) {
  ::alarm(seconds);
  if (container != 0) {
    __nss_configure_lookup("hosts", "files dns");
    if (::chroot(fmt::format("/proc/{}/root", container).c_str()) != 0 || ::chdir("/") != 0) {
      return "cannot see the files of the container";
    }
  }
  // These fail for an ordinary user, and in a user namespace.
  (void)!::setgroups(0, nullptr);
  (void)!::setresgid(kResolverUser, kResolverUser, kResolverUser);
  (void)!::setresuid(kResolverUser, kResolverUser, kResolverUser);
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(name.c_str(), nullptr, &hints, &found); error != 0) {
    return ::gai_strerror(error);
  }
  std::string text(kResolved);
  for (const addrinfo* one = found; one != nullptr; one = one->ai_next) {
    if (const auto host = host_in(*one->ai_addr)) text += " " + host->some_host();
  }
  ::freeaddrinfo(found);
  return text;
}

}  // namespace

SocketAddress socket_address(const Network& host, std::uint16_t port) {
  SocketAddress address;
  if (host.is_v6) {
    auto& v6 = reinterpret_cast<sockaddr_in6&>(address.storage);
    v6.sin6_family = AF_INET6;
    v6.sin6_port = htons(port);
    std::memcpy(&v6.sin6_addr, host.address.data(), sizeof v6.sin6_addr);
    address.length = sizeof v6;
  } else {
    auto& v4 = reinterpret_cast<sockaddr_in&>(address.storage);
    v4.sin_family = AF_INET;
    v4.sin_port = htons(port);
    std::memcpy(&v4.sin_addr, host.address.data(), sizeof v4.sin_addr);
    address.length = sizeof v4;
  }
  return address;
}

std::optional<Network> host_in(const sockaddr& address) {
  Network host;
  if (address.sa_family == AF_INET) {
    host.prefix = 32;
    std::memcpy(host.address.data(), &reinterpret_cast<const sockaddr_in&>(address).sin_addr, 4);
    return host;
  }
  if (address.sa_family != AF_INET6) return std::nullopt;
  host.is_v6 = true;
  host.prefix = 128;
  std::memcpy(host.address.data(), &reinterpret_cast<const sockaddr_in6&>(address).sin6_addr, 16);
  return host;
}

std::optional<Network> source_for(const Network& host) {
  const SocketAddress to = socket_address(host, 1);
  const Descriptor socket(::socket(to.family(), SOCK_DGRAM | SOCK_CLOEXEC, 0));
  SocketAddress from{.storage = {}, .length = sizeof(sockaddr_storage)};
  if (::connect(socket.number(), to.get(), to.length) != 0 ||
      ::getsockname(socket.number(), reinterpret_cast<sockaddr*>(&from.storage), &from.length) !=
          0) {
    return std::nullopt;
  }
  return host_in(*from.get());
}

bool is_local_address(const Network& host) {
  const SocketAddress address = socket_address(host, 0);
  const Descriptor socket(::socket(address.family(), SOCK_STREAM | SOCK_CLOEXEC, 0));
  return ::bind(socket.number(), address.get(), address.length) == 0;
}

std::string interface_towards(const std::vector<Network>& networks) {
  const std::unique_ptr<struct if_nameindex, void (*)(struct if_nameindex*)> all(
      ::if_nameindex(), ::if_freenameindex);
  for (const Network& network : networks) {
    const std::optional<Network> source = source_for(*parse_network(likely_host({network})));
    for (const auto* one = all.get(); source && one != nullptr && one->if_index != 0; ++one) {
      if (std::ranges::contains(addresses_of(one->if_name), *source)) return one->if_name;
    }
  }
  return "";
}

std::vector<Network> addresses_of(const std::string& interface) {
  std::vector<Network> hosts;
  ifaddrs* all = nullptr;
  if (::getifaddrs(&all) != 0) return hosts;
  for (const ifaddrs* one = all; one != nullptr; one = one->ifa_next) {
    const std::string_view label = one->ifa_name;  // "eth0:1" for an alias
    if (one->ifa_addr == nullptr || label.substr(0, label.find(':')) != interface) continue;
    const std::optional<Network> host = host_in(*one->ifa_addr);
    if (host && !parse_network("fe80::/10")->contains(*host)) hosts.push_back(*host);
  }
  ::freeifaddrs(all);
  return hosts;
}

Result<std::vector<Network>> resolve(const std::string& host, unsigned seconds,
                                     std::int32_t container) {
  if (const auto address = parse_host(host)) return std::vector<Network>{*address};
  const std::string answer = in_a_child([&] { return look_up(host, seconds, container); });
  std::vector<Network> hosts;
  std::istringstream words(answer.starts_with(kResolved) ? answer.substr(kResolved.size()) : "");
  for (std::string word; words >> word;) {
    const auto address = parse_host(word);
    if (address && std::ranges::find(hosts, *address) == hosts.end()) hosts.push_back(*address);
  }
  if (!hosts.empty()) return hosts;
  return Error{.code = Code::not_found,
               .message = fmt::format("cannot resolve {}: {}", host,
                                      answer == kTrialDied ? "no answer in time" : answer),
               .hint = "check the name in the agent's configuration, or write an IP address"};
}

std::optional<HostAndPort> parse_grpc_target(std::string target) {
  constexpr std::uint16_t kDefaultPort = 443;
  if (target.starts_with("unix:") || target.starts_with("unix-abstract:")) return std::nullopt;
  target.erase(0, target.rfind('/') + 1);
  for (const std::string_view scheme : {"dns:", "ipv4:", "ipv6:"}) {
    if (target.starts_with(scheme) && target.find(':', scheme.size()) != std::string::npos) {
      target.erase(0, scheme.size());
    }
  }
  HostAndPort parsed{.host = target, .port = kDefaultPort};
  const std::size_t colon = target.rfind(':');
  if (colon != std::string::npos && !target.ends_with(']') && !parse_host(target)) {
    parsed.host = target.substr(0, colon);
    std::from_chars(target.data() + colon + 1, target.data() + target.size(), parsed.port);
  }
  std::erase_if(parsed.host, [](char letter) { return letter == '[' || letter == ']'; });
  return parsed;
}

}  // namespace chokepoint::agents
