#include "agents/system/echo.h"

#include <arpa/inet.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <chrono>
#include <cstring>

#include "base/descriptor.h"

namespace chokepoint::agents {
namespace {

constexpr std::uint16_t kEchoes = 5;

// An echo request, without contents: type and code, check (RFC 1071), who asks, number.
using Echo = std::array<std::uint16_t, 4>;

// The kernel fills in the check of ICMPv6.
Echo echo_request(std::uint8_t type, std::uint16_t asker, std::uint16_t number) {
  Echo words = {htons(static_cast<std::uint16_t>(type << 8U)), 0, htons(asker), htons(number)};
  std::uint32_t sum = 0;
  for (const std::uint16_t word : words) sum += word;
  sum = (sum >> 16U) + (sum & 0xffffU);
  sum += sum >> 16U;
  words[1] = static_cast<std::uint16_t>(~sum);
  return words;
}

bool send_echo(const Descriptor& socket, const std::string& peer, const Echo& request) {
  sockaddr_in v4{};
  v4.sin_family = AF_INET;
  sockaddr_in6 v6{};
  v6.sin6_family = AF_INET6;
  const bool is_v4 = ::inet_pton(AF_INET, peer.c_str(), &v4.sin_addr) == 1;
  if (!is_v4 && ::inet_pton(AF_INET6, peer.c_str(), &v6.sin6_addr) != 1) return false;
  const sockaddr* const to =
      is_v4 ? reinterpret_cast<const sockaddr*>(&v4) : reinterpret_cast<const sockaddr*>(&v6);
  return ::sendto(socket.number(), request.data(), sizeof request, 0, to,
                  is_v4 ? sizeof v4 : sizeof v6) >= 0;
}

}  // namespace

std::optional<double> echo(const std::string& peer, std::uint16_t number, double patience) {
  using Clock = std::chrono::steady_clock;
  const bool is_v6 = peer.find(':') != std::string::npos;
  const Descriptor socket(::socket(is_v6 ? AF_INET6 : AF_INET, SOCK_RAW | SOCK_CLOEXEC,
                                   is_v6 ? int{IPPROTO_ICMPV6} : int{IPPROTO_ICMP}));
  const Echo request = echo_request(is_v6 ? ICMP6_ECHO_REQUEST : ICMP_ECHO,
                                    static_cast<std::uint16_t>(::getpid()), number);
  const int type = is_v6 ? ICMP6_ECHO_REPLY : ICMP_ECHOREPLY;
  const std::uint16_t reply = htons(static_cast<std::uint16_t>(type << 8U));
  const auto sent = Clock::now();
  if (!socket.is_open() || !send_echo(socket, peer, request)) return std::nullopt;
  while (true) {
    const double passed = std::chrono::duration<double>(Clock::now() - sent).count();
    if (passed >= patience) return std::nullopt;
    pollfd ready{.fd = socket.number(), .events = POLLIN, .revents = 0};
    if (::poll(&ready, 1, static_cast<int>((patience - passed) * 1000) + 1) <= 0) continue;
    std::array<char, 1500> packet{};
    const ssize_t got = ::recv(socket.number(), packet.data(), packet.size(), 0);
    // Only IPv4 packets come with their header.
    const std::size_t header = is_v6 ? 0 : static_cast<std::size_t>(packet[0] & 0xf) * 4;
    Echo answer{};
    if (got < static_cast<ssize_t>(header + sizeof answer)) continue;
    std::memcpy(answer.data(), packet.data() + header, sizeof answer);
    if (answer[0] == reply && answer[2] == request[2] && answer[3] == request[3]) {
      return std::chrono::duration<double>(Clock::now() - sent).count();
    }
  }
}

bool answers_late(const std::string& peer, double at_least) {
  for (std::uint16_t number = 0; number < kEchoes; ++number) {
    const std::optional<double> took = echo(peer, number, 1 + 4 * at_least);
    if (took) return *took >= at_least;
  }
  return false;
}

}  // namespace chokepoint::agents
