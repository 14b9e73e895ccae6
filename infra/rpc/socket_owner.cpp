#include "infra/rpc/socket_owner.h"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstring>

namespace chokepoint {
namespace {

struct Question {
  nlmsghdr head;
  inet_diag_req_v2 body;
};

// Writes one end of a connection as the kernel's tables have it.
void write_end(const sockaddr_storage& end, __be16& port, __be32 (&address)[4]) {
  if (end.ss_family == AF_INET6) {
    const auto& v6 = reinterpret_cast<const sockaddr_in6&>(end);
    port = v6.sin6_port;
    std::memcpy(address, &v6.sin6_addr, sizeof v6.sin6_addr);
  } else {
    const auto& v4 = reinterpret_cast<const sockaddr_in&>(end);
    port = v4.sin_port;
    address[0] = v4.sin_addr.s_addr;
  }
}

// An IPv4 connection to a listener for both versions; the caller's end is one of IPv4.
void unmap(sockaddr_storage& end) {
  const sockaddr_in6 v6 = reinterpret_cast<const sockaddr_in6&>(end);
  if (end.ss_family != AF_INET6 || !IN6_IS_ADDR_V4MAPPED(&v6.sin6_addr)) return;
  end = {};
  auto& v4 = reinterpret_cast<sockaddr_in&>(end);
  v4.sin_family = AF_INET;
  v4.sin_port = v6.sin6_port;
  std::memcpy(&v4.sin_addr, v6.sin6_addr.s6_addr + 12, sizeof v4.sin_addr);
}

// Of the family AF_UNSPEC if the address is invalid.
sockaddr_storage socket_address_of(const SocketEnd& end) {
  sockaddr_storage address{};
  auto& v4 = reinterpret_cast<sockaddr_in&>(address);
  auto& v6 = reinterpret_cast<sockaddr_in6&>(address);
  const in_port_t port = htons(static_cast<in_port_t>(end.port));
  if (::inet_pton(AF_INET, end.address.c_str(), &v4.sin_addr) == 1) {
    v4.sin_family = AF_INET;
    v4.sin_port = port;
  } else if (::inet_pton(AF_INET6, end.address.c_str(), &v6.sin6_addr) == 1) {
    v6.sin6_family = AF_INET6;
    v6.sin6_port = port;
  }
  return address;
}

std::optional<uid_t> user_of_other_end(sockaddr_storage ours, sockaddr_storage theirs) {
  if (theirs.ss_family != AF_INET && theirs.ss_family != AF_INET6) return std::nullopt;
  unmap(ours);
  unmap(theirs);

  Question question{};
  question.head.nlmsg_len = sizeof question;
  question.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  question.head.nlmsg_flags = NLM_F_REQUEST;
  question.body.sdiag_family = static_cast<__u8>(theirs.ss_family);
  question.body.sdiag_protocol = IPPROTO_TCP;
  question.body.idiag_states = ~0U;
  inet_diag_sockid& id = question.body.id;
  write_end(theirs, id.idiag_sport, id.idiag_src);
  write_end(ours, id.idiag_dport, id.idiag_dst);
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;

  const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (kernel < 0) return std::nullopt;
  alignas(nlmsghdr) std::array<char, 8192> answer{};
  ssize_t length = ::send(kernel, &question, sizeof question, 0);
  if (length > 0) length = ::recv(kernel, answer.data(), answer.size(), 0);
  ::close(kernel);
  const auto* head = reinterpret_cast<const nlmsghdr*>(answer.data());
  if (length < static_cast<ssize_t>(NLMSG_LENGTH(sizeof(inet_diag_msg))) ||
      head->nlmsg_type != SOCK_DIAG_BY_FAMILY) {
    return std::nullopt;
  }
  const auto* found = reinterpret_cast<const inet_diag_msg*>(NLMSG_DATA(head));
  if (found->idiag_inode == 0) return std::nullopt;  // nobody has it any more
  // Without such a connection, the kernel answers with a listener on that port.
  if (found->idiag_state == TCP_LISTEN) return std::nullopt;
  return found->idiag_uid;
}

}  // namespace

std::optional<uid_t> user_of_peer(int socket) {
  sockaddr_storage ours{};
  sockaddr_storage theirs{};
  socklen_t size = sizeof ours;
  if (::getsockname(socket, reinterpret_cast<sockaddr*>(&ours), &size) != 0) return std::nullopt;
  size = sizeof theirs;
  if (::getpeername(socket, reinterpret_cast<sockaddr*>(&theirs), &size) != 0) return std::nullopt;
  return user_of_other_end(ours, theirs);
}

std::optional<uid_t> user_of_peer(const SocketEnd& ours, const SocketEnd& theirs) {
  return user_of_other_end(socket_address_of(ours), socket_address_of(theirs));
}

}  // namespace chokepoint
