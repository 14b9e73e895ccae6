#include "agents/link/local_peer.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <optional>

#include "agents/system/socket_path.h"
#include "agents/system/wait.h"
#include "infra/rpc/socket_owner.h"

namespace chokepoint::agents {
namespace {

constexpr double kToAccept = 5;  // seconds

struct Address {
  sockaddr_storage bytes{};
  socklen_t length = 0;
  std::string path;  // of a Unix socket
};

std::optional<Address> read_address(const std::string& text) {
  Address address;
  if (text.starts_with("unix:")) {
    address.bytes.ss_family = AF_UNIX;
    address.path = text.substr(5);
    return address;
  }
  const std::size_t colon = text.rfind(':');
  if (colon == std::string::npos) return std::nullopt;
  std::string host = text.substr(0, colon);
  const auto port = htons(static_cast<std::uint16_t>(std::atoi(text.c_str() + colon + 1)));
  if (host == "localhost") host = "127.0.0.1";
  if (host == "[::1]") {
    auto& local = reinterpret_cast<sockaddr_in6&>(address.bytes);
    local.sin6_family = AF_INET6;
    local.sin6_port = port;
    local.sin6_addr = in6addr_loopback;
    address.length = sizeof local;
    return address;
  }
  auto& local = reinterpret_cast<sockaddr_in&>(address.bytes);
  local.sin_family = AF_INET;
  local.sin_port = port;
  address.length = sizeof local;
  if (!host.starts_with("127.") || ::inet_pton(AF_INET, host.c_str(), &local.sin_addr) != 1) {
    return std::nullopt;
  }
  return address;
}

// Waits until somebody has accepted the connection.
std::optional<uid_t> user_of(int socket, sa_family_t family) {
  if (family == AF_UNIX) {
    ucred peer{};
    socklen_t length = sizeof peer;
    if (::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &length) != 0) return std::nullopt;
    return peer.uid;
  }
  std::optional<uid_t> user;
  wait_until([&] { return (user = user_of_peer(socket)).has_value(); }, kToAccept);
  return user;
}

}  // namespace

Result<Descriptor> connect_to_local_peer(const std::string& text) {
  const std::optional<Address> address = read_address(text);
  if (!address) {
    return Error{
        .code = Code::denied,
        .message = fmt::format("{} is not on this host, and there is no certificate", text),
        .hint = "set 'authority', 'certificate' and 'key'"};
  }
  const Error silent{.code = Code::unavailable,
                     .message = fmt::format("no controller answers at {}", text)};
  Descriptor socket(::socket(address->bytes.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const int failed =
      address->bytes.ss_family == AF_UNIX
          ? SocketPath(address->path).connect(socket.number())
          : ::connect(socket.number(), reinterpret_cast<const sockaddr*>(&address->bytes),
                      address->length);
  if (failed != 0) return silent;
  const std::optional<uid_t> user = user_of(socket.number(), address->bytes.ss_family);
  if (!user) return silent;
  if (*user == 0 || *user == ::geteuid()) return socket;
  return Error{
      .code = Code::denied,
      .message = fmt::format("user {} listens at {}, not a controller of root", *user, text),
      .hint = "use certificates, or run the controller as root or as the agent's user"};
}

}  // namespace chokepoint::agents
