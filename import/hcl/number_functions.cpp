// Functions of numbers and of network addresses.
#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <utility>

#include "import/hcl/functions.h"
#include "import/hcl/limits.h"

namespace chokepoint::import::hcl {
namespace numbers {
namespace {

using Items = Value::Items;

template <int kSign>
Value extreme(const Items& a) {
  double best = a[0].as_number();
  for (const Value& one : a) best = kSign * std::max(kSign * best, kSign * one.as_number());
  return Value::of_number(best);
}

Value sum(const Items& a) {
  if (a[0].items().empty()) throw Failure("sum() needs a list that is not empty");
  double total = 0;
  for (const Value& item : a[0].items()) total += item.as_number();
  return Value::of_number(total);
}

Value parseint(const Items& a) {
  const std::int64_t base = a[1].as_integer();
  std::string_view digits = a[0].text();
  const double sign = digits.starts_with('-') ? -1 : 1;
  if (digits.starts_with('-') || digits.starts_with('+')) digits.remove_prefix(1);
  if (base < 2 || base > 62 || digits.empty()) throw Failure("parseint() needs digits and a base");
  constexpr std::string_view kDigits =
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  double number = 0;
  for (const char c : digits) {
    const std::size_t digit = kDigits.find(
        base > 36 ? c : static_cast<char>(std::tolower(static_cast<unsigned char>(c))));
    if (std::cmp_greater_equal(digit, base)) throw Failure("parseint() finds a wrong digit");
    number = number * static_cast<double>(base) + static_cast<double>(digit);
  }
  return Value::of_number(sign * number);
}

// An IPv4 or IPv6 network. Bit 0 is the most significant one.
class Network {
 public:
  explicit Network(const std::string& text) {
    const std::size_t slash = text.find('/');
    bits_ = !text.contains(':') ? 32 : 128;
    const char* end = text.data() + text.size();
    if (slash == std::string::npos ||
        inet_pton(family(), text.substr(0, slash).c_str(), bytes_.data()) != 1 ||
        std::from_chars(&text[slash + 1], end, prefix_).ptr != end || prefix_ < 0 ||
        prefix_ > bits_) {
      throw Failure("expected a network in CIDR notation");
    }
    fill_from(prefix_, false);
  }

  int host_bits() const { return bits_ - prefix_; }
  bool is_ipv4() const { return bits_ == 32; }

  // The subnet with this number. A negative one counts from the end.
  Network subnet(std::int64_t more_bits, std::int64_t number) const {
    if (more_bits < 0 || more_bits > host_bits()) throw Failure("the network is too small");
    if (more_bits < 63 && ((number < 0 ? ~number : number) >> more_bits) != 0) {
      throw Failure("the number does not fit into the network");
    }
    Network result = *this;
    result.prefix_ += static_cast<int>(more_bits);
    for (int i = 0; i < more_bits; ++i)
      result.set(result.prefix_ - 1 - i, ((number >> std::min(i, 63)) & 1) != 0);
    return result;
  }

  // The first network with `more_bits` than `parent` that begins after this one.
  Network next_in(const Network& parent, std::int64_t more_bits) const {
    Network result = *this;
    result.fill_from(prefix_, true);
    result.prefix_ = parent.subnet(more_bits, 0).prefix_;
    result.fill_from(result.prefix_, false);
    int bit = result.prefix_ - 1;
    for (; bit >= parent.prefix_ && result.get(bit); --bit) result.set(bit, false);
    if (bit < parent.prefix_) throw Failure("the network is too small");
    result.set(bit, true);
    return result;
  }

  bool contains(const Network& other) const {
    if (bits_ != other.bits_) throw Failure("the addresses differ in their family");
    Network outer = other;
    outer.fill_from(prefix_, false);
    return other.prefix_ >= prefix_ && outer.bytes_ == bytes_;
  }

  Network mask() const {
    Network result = *this;
    result.fill_from(0, true);
    result.fill_from(prefix_, false);
    return result;
  }

  std::string address() const {
    std::array<char, INET6_ADDRSTRLEN> text{};
    return inet_ntop(family(), bytes_.data(), text.data(), text.size());
  }

  Value value() const { return Value::of_text(fmt::format("{}/{}", address(), prefix_)); }

 private:
  int family() const { return is_ipv4() ? AF_INET : AF_INET6; }
  bool get(int bit) const { return (bytes_.at(bit / 8) & (0x80U >> (bit % 8))) != 0; }
  void set(int bit, bool is_one) {
    if (get(bit) != is_one) bytes_.at(bit / 8) ^= static_cast<unsigned char>(0x80U >> (bit % 8));
  }
  void fill_from(int first, bool is_one) {
    for (int bit = first; bit < bits_; ++bit) set(bit, is_one);
  }

  std::array<unsigned char, 16> bytes_ = {};
  int bits_ = 0;
  int prefix_ = -1;
};

Value cidrsubnet(const Items& a) {
  if (a[2].as_integer() < 0) throw Failure("the number of the subnet is negative");
  return Network(a[0].as_text()).subnet(a[1].as_integer(), a[2].as_integer()).value();
}

Value cidrsubnets(const Items& a) {
  const Network parent(a[0].as_text());
  Network last = parent;
  Items all;
  for (std::size_t i = 1; i < a.size(); ++i) {
    if (a[i].as_integer() < 1) throw Failure("a subnet needs at least one more bit");
    last = i == 1 ? parent.subnet(a[i].as_integer(), 0) : last.next_in(parent, a[i].as_integer());
    all.push_back(last.value());
  }
  return Value::of_items(std::move(all), Value::Kind::list);
}

Value cidrhost(const Items& a) {
  const Network network(a[0].as_text());
  return Value::of_text(network.subnet(network.host_bits(), a[1].as_integer()).address());
}

Value cidrnetmask(const Items& a) {
  const Network network(a[0].as_text());
  if (!network.is_ipv4()) throw Failure("only IPv4 networks have a mask");
  return Value::of_text(network.mask().address());
}

Value cidrcontains(const Items& a) {
  std::string inner = a[1].as_text();
  if (inner.find('/') == inner.npos) inner += inner.find(':') == inner.npos ? "/32" : "/128";
  return Value::of_bool(Network(a[0].as_text()).contains(Network(inner)));
}

// Rounds away the error of binary fractions first, so that ceil(0.1 * 30) is 3.
double as_written(const Value& number) {
  return Value::of_text(Value::of_number(number.as_number()).as_text()).as_number();
}

std::vector<Function> table() {
  return {
      {"abs", 1, 1, Takes::known,
       [](const Items& a) { return Value::of_number(std::abs(a[0].as_number())); }},
      {"ceil", 1, 1, Takes::known,
       [](const Items& a) { return Value::of_number(std::ceil(as_written(a[0]))); }},
      {"cidrcontains", 2, 2, Takes::known, cidrcontains},
      {"cidrhost", 2, 2, Takes::known, cidrhost},
      {"cidrnetmask", 1, 1, Takes::known, cidrnetmask},
      {"cidrsubnet", 3, 3, Takes::known, cidrsubnet},
      {"cidrsubnets", 1, kAnyNumber, Takes::known, cidrsubnets},
      {"floor", 1, 1, Takes::known,
       [](const Items& a) { return Value::of_number(std::floor(as_written(a[0]))); }},
      {"log", 2, 2, Takes::known,
       [](const Items& a) {
         return Value::of_number(std::log(a[0].as_number()) / std::log(a[1].as_number()));
       }},
      {"max", 1, kAnyNumber, Takes::known, extreme<1>},
      {"min", 1, kAnyNumber, Takes::known, extreme<-1>},
      {"parseint", 2, 2, Takes::known, parseint},
      {"pow", 2, 2, Takes::known,
       [](const Items& a) {
         return Value::of_number(std::pow(a[0].as_number(), a[1].as_number()));
       }},
      {"signum", 1, 1, Takes::known,
       [](const Items& a) {
         return Value::of_number(
             static_cast<double>(std::clamp<std::int64_t>(a[0].as_integer(), -1, 1)));
       }},
      {"sum", 1, 1, Takes::known, sum},
  };
}

}  // namespace
}  // namespace numbers

std::vector<Function> number_functions() { return numbers::table(); }

}  // namespace chokepoint::import::hcl
