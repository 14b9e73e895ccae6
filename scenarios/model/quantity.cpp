#include "scenarios/model/quantity.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/spellings.h"

namespace chokepoint {
namespace {

// One number and what follows it.
struct Token {
  double value = 0;
  std::string_view unit;
};

Error refusal(std::string message, std::string hint) {
  return Error{.message = std::move(message), .hint = std::move(hint)};
}

std::string for_example(v1::Unit unit) { return fmt::format("for example {}", example_of(unit)); }

// Takes the number off the front of `rest`; nothing when none is there, as in "inf" or "+3".
std::optional<double> take_number(std::string_view& rest) {
  const std::size_t first = rest.starts_with('-') ? 1 : 0;
  if (rest.size() <= first || rest[first] < '0' || rest[first] > '9') return std::nullopt;
  double value = 0;
  const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), value);
  if (error != std::errc{} || !std::isfinite(value)) return std::nullopt;
  rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
  return value;
}

std::string_view take_unit(std::string_view& rest) {
  const auto* digit = std::find_if(rest.begin(), rest.end(),
                                   [](char c) { return (c >= '0' && c <= '9') || c == '-'; });
  const std::string_view unit = rest.substr(0, static_cast<std::size_t>(digit - rest.begin()));
  rest.remove_prefix(unit.size());
  return unit;
}

// $290, 290$ and $7bn are 290USD, 290USD and 7bnUSD.
std::string with_currency_behind(std::string_view text) {
  constexpr std::pair<std::string_view, std::string_view> kSigns[] = {
      {"$", "USD"}, {"\u20ac", "EUR"}, {"\u00a3", "GBP"}};
  for (const auto& [sign, currency] : kSigns) {
    if (text.starts_with(sign)) return fmt::format("{}{}", text.substr(sign.size()), currency);
    if (text.ends_with(sign)) {
      return fmt::format("{}{}", text.substr(0, text.size() - sign.size()), currency);
    }
  }
  return std::string(text);
}

// EUR of kEUR; empty for what is no money.
std::string_view currency_in(std::string_view unit) {
  constexpr std::size_t kLetters = 3;
  if (unit.size() < kLetters) return {};
  const std::string_view letters = unit.substr(unit.size() - kLetters);
  const bool is_currency =
      std::all_of(letters.begin(), letters.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
  return is_currency ? letters : std::string_view();
}

const UnitSpelling* spelling_of(std::string_view unit) {
  const auto all = spellings();
  const auto found =
      std::find_if(all.begin(), all.end(), [&](const UnitSpelling& s) { return s.text == unit; });
  return found == all.end() ? nullptr : &*found;
}

// Amounts in any currency are written as those in dollars are.
const UnitSpelling* spelling_of_money(std::string_view unit) {
  const std::string_view currency = currency_in(unit);
  if (currency.empty()) return nullptr;
  return spelling_of(fmt::format("{}USD", unit.substr(0, unit.size() - currency.size())));
}

bool may_be_negative(v1::Unit unit) {
  return unit == v1::UNIT_NONE || unit == v1::UNIT_TEMPERATURE || unit == v1::UNIT_TEMPERATURE_RATE;
}

// 2Gb, 10KB, 10Gb/s, 100Mbps: bits or bytes, 1000 or 1024? Both candidates are named.
std::optional<Error> ambiguous(const Token& token, std::string_view text) {
  std::string_view unit = token.unit;
  const bool rate = unit.ends_with("/s") || unit.ends_with("ps");
  if (rate) unit.remove_suffix(2);
  if (unit.size() != 2 || std::string_view("kKMGTP").find(unit[0]) == std::string_view::npos) {
    return std::nullopt;
  }
  const char* per_second = rate ? "/s" : "";
  const char prefix = unit[0] == 'K' ? 'k' : unit[0];
  if (unit[1] == 'b') {
    const std::string bits = rate ? fmt::format("{}{}bit/s", token.value, prefix)
                                  : fmt::format("{}{}B", token.value / 8, prefix);
    return refusal(
        fmt::format("'{}' is ambiguous: bits or bytes?", text),
        fmt::format("write {}{}B{} for bytes, {} for bits", token.value, prefix, per_second, bits));
  }
  if (unit == "KB") {
    return refusal(fmt::format("'{}' is ambiguous: 1000 or 1024 bytes?", text),
                   fmt::format("write {0}kB{1} or {0}KiB{1}", token.value, per_second));
  }
  return std::nullopt;
}

Error other_kind(std::string_view text, v1::Unit found, v1::Unit wanted) {
  return refusal(fmt::format("'{}' is {}, not {}", text, name_of(found), name_of(wanted)),
                 for_example(wanted));
}

// "write 4h" for "4 hours" and "4 h"; empty when the unit is unknown.
std::string shorter(const Token& token) {
  struct LongUnit {
    std::string_view name;
    double times;
    std::string_view unit;
  };
  constexpr LongUnit kLongUnits[] = {{"second", 1, "s"}, {"sec", 1, "s"},  {"minute", 1, "min"},
                                     {"min", 1, "min"},  {"hour", 1, "h"}, {"hr", 1, "h"},
                                     {"day", 1, "d"},    {"week", 7, "d"}, {"month", 30, "d"},
                                     {"year", 1, "y"},   {"w", 7, "d"},    {"wk", 7, "d"}};
  std::string_view unit = token.unit;
  unit.remove_prefix(std::min(unit.find_first_not_of(" \t"), unit.size()));
  if (spelling_of(unit) != nullptr || spelling_of_money(unit) != nullptr) {
    return fmt::format("write {}{}", token.value, unit);
  }
  if (unit.ends_with('s')) unit.remove_suffix(1);
  for (const LongUnit& one : kLongUnits) {
    if (unit == one.name) return fmt::format("write {}{}", token.value * one.times, one.unit);
  }
  return {};
}

Error unknown_unit(const Token& token, std::string_view text, v1::Unit wanted) {
  if (auto error = ambiguous(token, text)) return *error;
  const std::string short_form = shorter(token);
  if (token.unit.starts_with(' ') || token.unit.starts_with('\t')) {
    return refusal(fmt::format("'{}' has a space between number and unit", text),
                   short_form.empty() ? for_example(wanted) : short_form);
  }
  if (!short_form.empty() && spelling_of(token.unit) == nullptr &&
      spelling_of_money(token.unit) == nullptr) {
    return refusal(fmt::format("unknown unit '{}' in '{}'", token.unit, text), short_form);
  }
  if (token.unit.starts_with(',') || token.unit.starts_with('_') || token.unit.starts_with('\'')) {
    return refusal(fmt::format("'{}' is not a number", text),
                   "write digits without separators, and a point before decimals");
  }
  std::vector<std::string> known;
  for (const UnitSpelling& s : spellings()) {
    if (wanted == v1::UNIT_ANY || s.unit == wanted) known.emplace_back(s.text);
  }
  const std::string meant = nearest(token.unit, known);
  if (meant.empty() && spelling_of_money(token.unit) != nullptr) {
    return other_kind(text, v1::UNIT_MONEY, wanted);
  }
  return refusal(fmt::format("unknown unit '{}' in '{}'", token.unit, text),
                 meant.empty() ? for_example(wanted) : fmt::format("did you mean '{}'?", meant));
}

Error missing_unit(std::string_view text, v1::Unit wanted) {
  return refusal(fmt::format("'{}' has no unit: {} needs one", text, name_of(wanted)),
                 for_example(wanted));
}

// 5h51m, 1m23.5s: whole numbers, units that get smaller, a fraction at most in the last.
Result<Number> parse_compound(const Token& first, std::string_view rest, std::string_view text) {
  const auto refuse = [&](std::string_view why) {
    return refusal(fmt::format("'{}' is not a duration{}", text, why), "for example 5h51m");
  };
  double total = 0;
  double smallest = INFINITY;
  Token token = first;
  while (true) {
    const UnitSpelling* spelling = spelling_of(token.unit);
    if (spelling == nullptr || spelling->unit != v1::UNIT_DURATION) return refuse("");
    const double one = spelling->times / spelling->per;
    if (one >= smallest || token.value < 0) return refuse(": its units must get smaller");
    total += token.value * spelling->times / spelling->per;
    smallest = one;
    if (rest.empty()) return Number{total, v1::UNIT_DURATION};
    const auto value = take_number(rest);
    if (!value || token.value != std::floor(token.value)) return refuse("");
    token = {*value, take_unit(rest)};
  }
}

}  // namespace

Result<Number> parse_quantity(std::string_view text, v1::Unit wanted) {
  CHOKEPOINT_ASSERT(wanted != v1::UNIT_INSTANT, "instants are read by parse_instant");
  const std::string spelt = with_currency_behind(text);
  std::string_view rest = spelt;
  const std::optional<double> value = take_number(rest);
  if (!value) {
    return refusal(fmt::format("'{}' is not {}", text, name_of(wanted)), for_example(wanted));
  }
  const Token token{*value, take_unit(rest)};
  if (!rest.empty()) {
    if (wanted != v1::UNIT_DURATION && wanted != v1::UNIT_ANY) {
      return refusal(fmt::format("'{}' is not {}", text, name_of(wanted)), for_example(wanted));
    }
    return parse_compound(token, rest, text);
  }
  if (token.unit.empty()) {
    if (wanted == v1::UNIT_NONE || wanted == v1::UNIT_ANY) return Number{*value, v1::UNIT_NONE};
    return missing_unit(text, wanted);
  }
  const UnitSpelling* spelling = spelling_of(token.unit);
  if (spelling == nullptr && (wanted == v1::UNIT_MONEY || wanted == v1::UNIT_ANY)) {
    spelling = spelling_of_money(token.unit);
  }
  if (spelling == nullptr) return unknown_unit(token, text, wanted);
  if (wanted != v1::UNIT_ANY && spelling->unit != wanted) {
    return other_kind(text, spelling->unit, wanted);
  }
  if (*value < 0 && !may_be_negative(spelling->unit)) {
    return refusal(fmt::format("'{}' is negative: {} cannot be", text, name_of(spelling->unit)),
                   for_example(spelling->unit));
  }
  const double result = *value * spelling->times / spelling->per;
  if (!std::isfinite(result)) {
    return refusal(fmt::format("'{}' is too large", text), for_example(spelling->unit));
  }
  const bool is_money = spelling->unit == v1::UNIT_MONEY;
  return Number{result == 0 ? 0 : result, spelling->unit,
                std::string(is_money ? currency_in(token.unit) : "")};
}

}  // namespace chokepoint
