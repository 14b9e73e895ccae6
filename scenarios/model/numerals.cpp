#include "scenarios/model/numerals.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <utility>

namespace chokepoint {
namespace {

constexpr std::size_t kDigitsInGroup = 3;

bool is_digit_at(std::string_view text, std::size_t at) {
  return at < text.size() && text[at] >= '0' && text[at] <= '9';
}

// 1234.5 for 1,234.5. Empty unless the separators make groups of three digits.
std::string ungrouped(std::string_view text, char separator, char decimal_mark) {
  const std::size_t mark = std::min(text.find(decimal_mark), text.size());
  if (text.find_first_of(".,", mark + 1) != std::string_view::npos) return {};
  std::string digits(text.substr(0, mark));
  const std::size_t first = digits.starts_with('-') ? 1 : 0;
  if (digits.contains(separator)) {
    if (digits[first] == '0') return {};
    for (std::size_t at = first; at < mark; ++at) {
      const bool separates = (mark - at) % (kDigitsInGroup + 1) == 0;
      if ((digits[at] == separator) != separates) return {};
    }
    std::erase(digits, separator);
  }
  return mark == text.size() ? digits : digits + "." + std::string(text.substr(mark + 1));
}

}  // namespace

std::optional<Numeral> take_numeral(std::string_view& rest) {
  std::size_t end = rest.starts_with('-') ? 1 : 0;
  if (!is_digit_at(rest, end)) return std::nullopt;
  while (is_digit_at(rest, end) ||
         (is_digit_at(rest, end + 1) && (rest[end] == ',' || rest[end] == '.'))) {
    ++end;
  }
  Numeral numeral{rest.substr(0, end)};
  if (numeral.has_comma() || std::ranges::count(numeral.text, '.') > 1) {
    numeral.with_decimal_point = ungrouped(numeral.text, ',', '.');
    numeral.with_decimal_comma = ungrouped(numeral.text, '.', ',');
  } else {
    double value = 0;
    const char* const last = std::from_chars(rest.data(), rest.data() + rest.size(), value).ptr;
    numeral.text = rest.substr(0, static_cast<std::size_t>(last - rest.data()));
    numeral.with_decimal_point = numeral.text;
  }
  rest.remove_prefix(numeral.text.size());
  return numeral;
}

std::string take_currency(std::string_view& rest) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kSigns = {
      {{"$", "USD"}, {"\u20ac", "EUR"}, {"\u00a3", "GBP"}}};
  constexpr std::size_t kLetters = 3;
  std::string_view written = rest.substr(0, kLetters);
  std::string_view code = written;
  for (const auto& [sign, currency] : kSigns) {
    if (!rest.starts_with(sign)) continue;
    written = sign;
    code = currency;
  }
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (code.size() < kLetters || !std::ranges::all_of(code, is_capital)) return {};
  rest.remove_prefix(written.size());
  if (rest.starts_with(' ')) rest.remove_prefix(1);
  return std::string(code);
}

std::span<const Multiplier> multipliers() {
  static constexpr auto kMultipliers = std::to_array<Multiplier>({{"k", 1e3},
                                                                  {"K", 1e3},
                                                                  {"thousand", 1e3},
                                                                  {"M", 1e6},
                                                                  {"million", 1e6},
                                                                  {"bn", 1e9},
                                                                  {"billion", 1e9},
                                                                  {"tn", 1e12},
                                                                  {"trillion", 1e12}});
  return kMultipliers;
}

}  // namespace chokepoint
