#include "base/address.h"

#include <arpa/inet.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <optional>

namespace chokepoint {
namespace {

// The number of bits behind the prefix; nothing if the text is no network.
std::optional<int> host_bits(const std::string& text) {
  const std::size_t slash = text.find('/');
  const std::string address = text.substr(0, slash);
  const bool is_v6 = address.contains(':');
  in6_addr bytes{};
  if (::inet_pton(is_v6 ? AF_INET6 : AF_INET, address.c_str(), &bytes) != 1) return std::nullopt;
  if (slash == std::string::npos) return 0;
  const int bits = is_v6 ? 128 : 32;
  int prefix = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, failure] = std::from_chars(text.data() + slash + 1, end, prefix);
  if (failure != std::errc{} || stop != end || prefix < 0 || prefix > bits) return std::nullopt;
  return bits - prefix;
}

}  // namespace

bool is_network(const std::string& text) { return host_bits(text).has_value(); }

bool is_ip_address(const std::string& text) { return host_bits(text) == 0; }

bool is_host(const std::string& text) {
  constexpr std::size_t kLongestName = 253;
  if (is_ip_address(text)) return true;
  const auto is_allowed = [](unsigned char letter) {
    return std::isalnum(letter) != 0 || letter == '-' || letter == '_' || letter == '.';
  };
  // Digits and dots alone are a mistyped address.
  return text.size() <= kLongestName && std::ranges::all_of(text, is_allowed) &&
         text.find_first_not_of("0123456789.") != std::string::npos && !text.starts_with('.') &&
         !text.contains("..");
}

bool is_loopback(const std::string& address) {
  return address.starts_with("127.") || address.starts_with("localhost:") ||
         address.starts_with("[::1]:") || address.starts_with("unix:");
}

}  // namespace chokepoint
