#include "import/control/accounts.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cmath>
#include <cstddef>
#include <cstdlib>
#include <map>
#include <utility>

namespace chokepoint::import::control {
namespace {

constexpr std::string_view kHexDigits = "0123456789abcdef";
constexpr std::size_t kAddressLength = 42;

bool is_hexadecimal(std::string_view address) {
  return address.size() > 2 && (address.starts_with("0x") || address.starts_with("0X")) &&
         address.find_first_not_of("0123456789abcdefABCDEF", 2) == std::string_view::npos;
}

}  // namespace

std::string short_chain_name(std::string_view chain) {
  // ERC-3770; other chains use their whole name.
  static const std::map<std::string_view, std::string_view> kShortNames = {
      {"ethereum", "eth"},
      {"arbitrum", "arb1"},
      {"optimism", "oeth"},
      {"nova", "arb-nova"},
      {"arbitrumnova", "arb-nova"},
      {"polygonpos", "matic"},
      {"polygon", "matic"},
      {"scroll", "scr"},
      {"bsc", "bnb"},
      {"gnosis", "gno"},
      {"zksync2", "zksync"}};
  const auto found = kShortNames.find(chain);
  return std::string(found == kShortNames.end() ? chain : found->second);
}

std::string normal_address(std::string_view address) {
  std::string normal(address);
  if (!is_hexadecimal(address)) return normal;
  boost::to_lower(normal);
  return normal;
}

std::optional<Account> account_of(std::string_view written, const std::string& chain) {
  const std::size_t colon = written.find(':');
  const bool has_chain = colon != std::string_view::npos;
  const std::string_view address = has_chain ? written.substr(colon + 1) : written;
  if (address.size() != kAddressLength || !is_hexadecimal(address)) return std::nullopt;
  return Account{has_chain ? short_chain_name(written.substr(0, colon)) : chain,
                 normal_address(address)};
}

std::vector<Account> accounts_of(const Json& value, const std::string& chain) {
  std::vector<Account> accounts;
  if (value.is_object()) return accounts;
  for (const Json& item : value) {  // a scalar is its own only item
    if (std::optional<Account> account = account_of(text(item), chain))
      accounts.push_back(*std::move(account));
  }
  return accounts;
}

bool is_burn_address(std::string_view address) {
  if (!is_hexadecimal(address)) return false;
  address.remove_prefix(std::min(address.find_first_not_of('0', 2), address.size()));
  return address.empty() || address == "1" || address == "dead" ||
         address == "ffffffffffffffffffffffffffffffffffffffff";
}

bool is_system_address(std::string_view address) {
  return address.contains("00000000000000000000");
}

std::string without_alias(const std::string& address) {
  constexpr std::string_view kOffset = "0x1111000000000000000000000000000000001111";
  if (address.size() != kAddressLength || !is_hexadecimal(address)) return address;
  std::string original = address;
  std::size_t borrow = 0;
  for (std::size_t i = kAddressLength - 1; i >= 2; --i) {
    const std::size_t digit =
        16 + kHexDigits.find(address[i]) - kHexDigits.find(kOffset[i]) - borrow;
    original[i] = kHexDigits[digit % 16];
    borrow = digit < 16 ? 1 : 0;
  }
  return original;
}

std::string short_address(std::string_view address) { return std::string(address.substr(0, 10)); }

std::optional<double> whole_number(const Json& value) {
  const std::string written = text(value);
  char* end = nullptr;
  const double read = std::strtod(written.c_str(), &end);
  const bool is_whole =
      !written.empty() && *end == '\0' && read >= 0 && read < 1e15 && read == std::floor(read);
  return is_whole ? std::optional(read) : std::nullopt;
}

}  // namespace chokepoint::import::control
