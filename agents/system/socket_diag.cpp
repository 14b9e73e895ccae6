#include "agents/system/socket_diag.h"

#include <netinet/in.h>
#include <sys/socket.h>
// The kernel's headers must follow those of the C library.
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <tuple>

#include "agents/system/failure.h"
#include "agents/system/netfilter_socket.h"
#include "base/descriptor.h"

namespace chokepoint::agents {
namespace {

// ESTABLISHED, SYN_SENT, FIN_WAIT1, FIN_WAIT2 and CLOSE_WAIT.
constexpr std::uint32_t kOpenStates = 1U << 1U | 1U << 2U | 1U << 4U | 1U << 5U | 1U << 8U;

// Places in the kernel's tcp_info. That of the C library ends before the last two.
constexpr std::size_t kLastDataSent = 44;
constexpr std::size_t kLastDataReceived = 52;
constexpr std::size_t kDataSegmentsIn = 152;
constexpr std::size_t kDataSegmentsOut = 156;

NetlinkAnswer ask_sock_diag(int type, int flags, const std::string& request,
                            const TakeMessage& take = {}) {
  const Descriptor socket(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
  if (!socket.is_open()) return {.messages = {}, .error = errno};
  nlmsghdr header{};
  header.nlmsg_len = static_cast<std::uint32_t>(sizeof header + request.size());
  header.nlmsg_type = static_cast<std::uint16_t>(type);
  header.nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | flags);
  return exchange_with_kernel(socket.number(), raw_bytes(header) + request, take);
}

Endpoint endpoint_in(int family, const void* address, std::uint16_t port) {
  Network host{.is_v6 = family == AF_INET6, .address = {}, .prefix = family == AF_INET6 ? 128 : 32};
  std::memcpy(host.address.data(), address, static_cast<std::size_t>(host.prefix / 8));
  return {.host = host.unmapped(), .port = ntohs(port)};
}

TcpConnection connection_in(std::string_view message, inet_diag_req_v2 request) {
  const auto row = from_raw_bytes<inet_diag_msg>(message);
  const std::string_view info =
      find_attribute(message.substr(std::min(sizeof row, message.size())), INET_DIAG_INFO);
  const auto number_at = [&](std::size_t offset) {
    return from_raw_bytes<std::uint32_t>(info.substr(std::min(offset, info.size())));
  };
  // With its cookie: by the addresses alone, the kernel finds the listener once it has ended.
  request.id = row.id;
  return {.socket = {.local = endpoint_in(row.idiag_family, row.id.idiag_src, row.id.idiag_sport),
                     .remote = endpoint_in(row.idiag_family, row.id.idiag_dst, row.id.idiag_dport),
                     .state = row.idiag_state,
                     .user = row.idiag_uid,
                     .inode = row.idiag_inode},
          .received = number_at(kDataSegmentsIn),
          .sent = number_at(kDataSegmentsOut),
          .received_ms_ago = number_at(kLastDataReceived),
          .sent_ms_ago = number_at(kLastDataSent),
          .has_queued_data = row.idiag_rqueue > 0 || row.idiag_wqueue > 0,
          .cookie = from_raw_bytes<std::uint64_t>(raw_bytes(row.id.idiag_cookie)),
          .handle = raw_bytes(request)};
}

Status each_socket(std::uint32_t states, const VisitConnection& visit) {
  for (const int family : {AF_INET, AF_INET6}) {
    inet_diag_req_v2 request{};
    request.sdiag_family = static_cast<std::uint8_t>(family);
    request.sdiag_protocol = IPPROTO_TCP;
    request.idiag_ext = 1U << (INET_DIAG_INFO - 1);
    request.idiag_states = states;
    const NetlinkAnswer answer =
        ask_sock_diag(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, raw_bytes(request),
                      [&](std::string_view row) { visit(connection_in(row, request)); });
    if (answer.error != 0) return system_error("cannot list the connections", answer.error);
  }
  return Ok{};
}

}  // namespace

Status each_tcp_connection(const VisitConnection& visit) { return each_socket(kOpenStates, visit); }

Status each_tcp_listener(const VisitConnection& visit) {
  return each_socket(1U << InetSocket::listening, visit);
}

Result<std::vector<TcpConnection>> tcp_connections() {
  std::vector<TcpConnection> connections;
  const Status listed =
      each_tcp_connection([&](const TcpConnection& one) { connections.push_back(one); });
  if (!listed) return listed.error();
  return connections;
}

EndedConnections::EndedConnections()
    : socket_(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG)) {
  constexpr int kBufferBytes = 2 << 20;
  ::setsockopt(socket_.number(), SOL_SOCKET, SO_RCVBUFFORCE, &kBufferBytes, sizeof kBufferBytes);
  ::setsockopt(socket_.number(), SOL_NETLINK, NETLINK_NO_ENOBUFS, &kBufferBytes,
               sizeof kBufferBytes);
  sockaddr_nl groups{};
  groups.nl_family = AF_NETLINK;
  groups.nl_groups = 1U << (SKNLGRP_INET_TCP_DESTROY - 1) | 1U << (SKNLGRP_INET6_TCP_DESTROY - 1);
  // Without the right to listen, the socket stays silent.
  std::ignore = ::bind(socket_.number(), reinterpret_cast<const sockaddr*>(&groups), sizeof groups);
}

// Each datagram has one socket.
void EndedConnections::read(const VisitConnection& visit) const {
  std::array<char, 1024> buffer{};
  ssize_t got = 0;
  while ((got = ::recv(socket_.number(), buffer.data(), buffer.size(), MSG_DONTWAIT)) >=
         NLMSG_HDRLEN)
    visit(connection_in(std::string_view(buffer.data(), got).substr(NLMSG_HDRLEN), {}));
}

std::vector<UnixServerSocket> unix_server_sockets() {
  unix_diag_req request{};
  request.sdiag_family = AF_UNIX;
  request.udiag_states = 1U << InetSocket::established | 1U << InetSocket::listening;
  request.udiag_show = UDIAG_SHOW_NAME | UDIAG_SHOW_PEER;
  std::vector<UnixServerSocket> sockets;
  ask_sock_diag(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, raw_bytes(request), [&](std::string_view message) {
    const auto row = from_raw_bytes<unix_diag_msg>(message);
    message.remove_prefix(std::min(sizeof row, message.size()));
    if (row.udiag_type != SOCK_STREAM || find_attribute(message, UNIX_DIAG_NAME).empty()) return;
    sockets.push_back(
        {.inode = row.udiag_ino,
         .client = from_raw_bytes<std::uint32_t>(find_attribute(message, UNIX_DIAG_PEER))});
  });
  return sockets;
}

bool reset_connection(const TcpConnection& connection) {
  return ask_sock_diag(SOCK_DESTROY, NLM_F_ACK, connection.handle).error == 0;
}

}  // namespace chokepoint::agents
