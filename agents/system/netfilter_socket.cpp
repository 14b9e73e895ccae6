#include "agents/system/netfilter_socket.h"

#include <endian.h>
#include <netinet/in.h>
#include <sys/socket.h>
// The kernel's headers must follow those of the C library.
#include <linux/netfilter.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "agents/system/failure.h"
#include "agents/system/step.h"

namespace chokepoint::agents {
namespace {

std::size_t netlink_aligned(std::size_t size) { return NLMSG_ALIGN(size); }

std::string netfilter_message(int type, int flags, const nfgenmsg& subject,
                              const std::string& attributes) {
  nlmsghdr header{};
  header.nlmsg_len = static_cast<std::uint32_t>(sizeof header + sizeof subject + attributes.size());
  header.nlmsg_type = static_cast<std::uint16_t>(type);
  header.nlmsg_flags = static_cast<std::uint16_t>(NLM_F_REQUEST | flags);
  return raw_bytes(header) + raw_bytes(subject) + attributes;
}

std::string request_message(std::string_view family, const NetfilterRequest& request) {
  nfgenmsg subject{};
  subject.nfgen_family = family == kNetdev ? NFPROTO_NETDEV : NFPROTO_INET;
  return netfilter_message((NFNL_SUBSYS_NFTABLES << 8) | request.type, request.flags, subject,
                           request.attributes.encoded());
}

std::string batch_message(int type) {
  nfgenmsg subject{};
  subject.res_id = htobe16(NFNL_SUBSYS_NFTABLES);
  return netfilter_message(type, 0, subject, "");
}

void add_datagram(std::string_view datagram, const TakeMessage& take, NetlinkAnswer& answer) {
  while (true) {
    const auto header = from_raw_bytes<nlmsghdr>(datagram);
    if (header.nlmsg_len < sizeof header || header.nlmsg_len > datagram.size()) return;
    const std::string_view body = datagram.substr(sizeof header, header.nlmsg_len - sizeof header);
    if ((header.nlmsg_flags & NLM_F_DUMP_INTR) != 0) answer.is_interrupted = true;
    if (header.nlmsg_type == NLMSG_ERROR || header.nlmsg_type == NLMSG_DONE) {
      if (answer.error == 0) answer.error = -from_raw_bytes<int>(body);
    } else if (take) {
      take(body);
    } else {
      answer.messages.emplace_back(body);
    }
    datagram.remove_prefix(std::min(netlink_aligned(header.nlmsg_len), datagram.size()));
  }
}

}  // namespace

// The kernel answers during send(), and continues a dump during recv(). So nothing has to wait,
// and a transaction without an answer has succeeded.
NetlinkAnswer exchange_with_kernel(int socket, const std::string& messages,
                                   const TakeMessage& take) {
  constexpr std::size_t kLargestDatagram = 65'536;
  NetlinkAnswer answer;
  if (messages.size() > kLargestDatagram) {
    const int size = static_cast<int>(messages.size());
    if (::setsockopt(socket, SOL_SOCKET, SO_SNDBUFFORCE, &size, sizeof size) != 0) {
      ::setsockopt(socket, SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
    }
  }
  if (::send(socket, messages.data(), messages.size(), 0) < 0) {
    answer.error = errno;
    return answer;
  }
  std::string buffer(kLargestDatagram, '\0');
  ssize_t got = 0;
  while ((got = ::recv(socket, buffer.data(), buffer.size(), MSG_DONTWAIT)) > 0) {
    add_datagram({buffer.data(), static_cast<std::size_t>(got)}, take, answer);
  }
  if (got < 0 && errno != EAGAIN && answer.error == 0) answer.error = errno;
  return answer;
}

NetlinkAttributes& NetlinkAttributes::bytes(int type, std::string_view value) {
  const nlattr header{.nla_len = static_cast<std::uint16_t>(sizeof(nlattr) + value.size()),
                      .nla_type = static_cast<std::uint16_t>(type)};
  encoded_.append(raw_bytes(header)).append(value);
  encoded_.resize(netlink_aligned(encoded_.size()));
  return *this;
}

NetlinkAttributes& NetlinkAttributes::text(int type, std::string_view value) {
  return bytes(type, std::string(value) + '\0');
}

NetlinkAttributes& NetlinkAttributes::u16(int type, std::uint16_t value) {
  return bytes(type, raw_bytes<std::uint16_t>(htobe16(value)));
}

NetlinkAttributes& NetlinkAttributes::u32(int type, std::uint32_t value) {
  return bytes(type, raw_bytes<std::uint32_t>(htobe32(value)));
}

NetlinkAttributes& NetlinkAttributes::u64(int type, std::uint64_t value) {
  return bytes(type, raw_bytes<std::uint64_t>(htobe64(value)));
}

NetlinkAttributes& NetlinkAttributes::nested(int type, const NetlinkAttributes& value) {
  return bytes(type | NLA_F_NESTED, value.encoded());
}

std::vector<std::string_view> find_attributes(std::string_view list, int type) {
  std::vector<std::string_view> values;
  while (true) {
    const auto header = from_raw_bytes<nlattr>(list);
    if (header.nla_len < sizeof header || header.nla_len > list.size()) return values;
    if ((header.nla_type & NLA_TYPE_MASK) == type) {
      values.push_back(list.substr(sizeof header, header.nla_len - sizeof header));
    }
    list.remove_prefix(std::min(netlink_aligned(header.nla_len), list.size()));
  }
}

std::string_view find_attribute(std::string_view list, int type) {
  const std::vector<std::string_view> values = find_attributes(list, type);
  return values.empty() ? std::string_view() : values.front();
}

std::string_view find_text_attribute(std::string_view list, int type) {
  const std::string_view value = find_attribute(list, type);
  return value.substr(0, value.find('\0'));
}

std::uint64_t find_u64_attribute(std::string_view list, int type) {
  return be64toh(from_raw_bytes<std::uint64_t>(find_attribute(list, type)));
}

Error netfilter_error(int number) {
  Error error = system_error("packet filter", number);
  if (number == ENOENT) error.code = Code::not_found;
  if (number == EPERM) error.hint = "packet filters need CAP_NET_ADMIN in this network namespace";
  return error;
}

NetfilterSocket::NetfilterSocket()
    : socket_(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_NETFILTER)),
      open_error_(errno) {}

Status NetfilterSocket::change(std::string_view family,
                               const std::vector<NetfilterRequest>& requests) const {
  if (!socket_.is_open()) return netfilter_error(open_error_);
  std::string batch = batch_message(NFNL_MSG_BATCH_BEGIN);
  for (const NetfilterRequest& request : requests) batch += request_message(family, request);
  batch += batch_message(NFNL_MSG_BATCH_END);
  step("packet filter: change");
  const int error = exchange_with_kernel(number(), batch).error;
  if (error != 0) return netfilter_error(error);
  step("packet filter: changed");
  return Ok{};
}

Result<std::vector<std::string>> NetfilterSocket::read(std::string_view family,
                                                       const NetfilterRequest& request) const {
  constexpr int kAttempts = 20;
  if (!socket_.is_open()) return netfilter_error(open_error_);
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    NetlinkAnswer answer = exchange_with_kernel(number(), request_message(family, request));
    if (answer.error != 0) return netfilter_error(answer.error);
    if (answer.is_interrupted) continue;
    for (std::string& message : answer.messages) message.erase(0, sizeof(nfgenmsg));
    return std::move(answer.messages);
  }
  return netfilter_error(EINTR);
}

}  // namespace chokepoint::agents
