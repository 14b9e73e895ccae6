#pragma once
// Requests to the kernel's packet filter, in the netlink messages of linux/netfilter/nf_tables.h.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::agents {

// Families of tables: what hosts send and take, and what an interface does.
inline constexpr std::string_view kInet = "inet";
inline constexpr std::string_view kNetdev = "netdev";

// The bytes of a value, as they are in memory.
template <class Value>
std::string raw_bytes(const Value& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

// Zero if there are too few bytes.
template <class Value>
Value from_raw_bytes(std::string_view bytes) {
  Value value{};
  if (bytes.size() >= sizeof value) bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

struct NetlinkAnswer {
  std::vector<std::string> messages;  // without their netlink headers
  int error = 0;                      // the first errno
  bool is_interrupted = false;        // a dump, by a change
};

// Sends the messages on a netlink socket, and reads the whole answer. With `take`, that gets each
// message of the answer, and none is kept.
using TakeMessage = std::function<void(std::string_view)>;
NetlinkAnswer exchange_with_kernel(int socket, const std::string& messages,
                                   const TakeMessage& take = {});

// Writes a list of netlink attributes. Numbers get network byte order.
class NetlinkAttributes {
 public:
  NetlinkAttributes& bytes(int type, std::string_view value);
  NetlinkAttributes& text(int type, std::string_view value);
  NetlinkAttributes& u16(int type, std::uint16_t value);
  NetlinkAttributes& u32(int type, std::uint32_t value);
  NetlinkAttributes& u64(int type, std::uint64_t value);
  NetlinkAttributes& nested(int type, const NetlinkAttributes& value);

  const std::string& encoded() const { return encoded_; }

 private:
  std::string encoded_;
};

// The values of all attributes of this type in a list.
std::vector<std::string_view> find_attributes(std::string_view list, int type);
// The first such value. These three give an empty value or 0 if there is none.
std::string_view find_attribute(std::string_view list, int type);
std::string_view find_text_attribute(std::string_view list, int type);
std::uint64_t find_u64_attribute(std::string_view list, int type);

struct NetfilterRequest {
  int type = 0;   // NFT_MSG_...
  int flags = 0;  // NLM_F_...
  NetlinkAttributes attributes;
};

// The error for an errno of the packet filter: denied, not_found (a table, a set, a kind of
// expression) or unavailable.
Error netfilter_error(int number);

// Belongs to the network namespace in which it was made. Starts no process.
class NetfilterSocket {
 public:
  NetfilterSocket();

  // One transaction: all requests take effect, or none.
  Status change(std::string_view family, const std::vector<NetfilterRequest>& requests) const;

  // The attribute list of each message of the answer.
  Result<std::vector<std::string>> read(std::string_view family,
                                        const NetfilterRequest& request) const;

  int number() const { return socket_.number(); }

 private:
  Descriptor socket_;
  int open_error_;
};

}  // namespace chokepoint::agents
