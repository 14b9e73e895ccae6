#pragma once
// The parts of a typed quantity that are not its unit: digits, a multiplier and a currency.

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace chokepoint {

// A number as it is typed: 12, -0.5, 1e-3, 100,000.50 or 1.500,00.
struct Numeral {
  std::string_view text;
  // The digits with commas read as thousands separators, and with a decimal comma. Each is empty
  // if the text cannot be read that way, so 1,500 has both.
  std::string with_decimal_point = {};
  std::string with_decimal_comma = {};

  bool has_comma() const { return text.contains(','); }
};

// Takes the number off the front of `rest`. Nothing if none is there, as in "inf" or "+3".
std::optional<Numeral> take_numeral(std::string_view& rest);

// Takes $, €, £ or a code such as "USD " off the front of `rest`, and returns the code.
std::string take_currency(std::string_view& rest);

struct Multiplier {
  std::string_view text;
  double times;
};

// k, M, million and so on, for rates and money. The shortest of each size comes first.
std::span<const Multiplier> multipliers();

}  // namespace chokepoint
