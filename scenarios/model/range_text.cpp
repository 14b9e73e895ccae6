#include "scenarios/model/range_text.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/model/numerals.h"
#include "scenarios/model/price_text.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {
namespace {

constexpr std::string_view kEllipses[] = {"...", "..", "\u2026"};
constexpr std::string_view kWordAndDashes[] = {" to ", "\u2013", "\u2014"};
constexpr std::string_view kDecimalDigits = "0123456789";

TypedEnd end_within(std::string_view text, std::size_t from, std::size_t to) {
  while (from < to && text[from] == ' ') ++from;
  while (from < to && text[to - 1] == ' ') --to;
  return {std::string(text.substr(from, to - from)), from, to - from};
}

TypedEnds ends_around(std::string_view text, std::size_t separator, std::size_t length) {
  constexpr std::string_view kFrom = "from ";
  const std::size_t first = text.substr(0, separator).starts_with(kFrom) ? kFrom.size() : 0;
  TypedEnds ends{end_within(text, first, separator),
                 end_within(text, separator + length, text.size())};
  ends.least.text = with_unit_of(ends.least.text, ends.most.text);
  return ends;
}

// What follows the number, and a sign of a currency before it. Nothing if no number is there.
std::optional<std::string_view> behind_number(std::string_view text) {
  take_currency(text);
  return take_numeral(text) ? std::optional(text) : std::nullopt;
}

// "/s" for "k/s". `currency` is what stands before the number.
std::string_view without_multiplier(std::string_view currency, std::string_view unit) {
  const std::string_view word = unit.substr(unit.starts_with(' ') ? 1 : 0);
  for (const Multiplier& multiplier : multipliers()) {
    if (!word.starts_with(multiplier.text)) continue;
    const std::string_view rest = word.substr(multiplier.text.size());
    if (parse_with_period(fmt::format("{}1{}", currency, rest), v1::UNIT_ANY)) return rest;
  }
  return unit;
}

// Its unit may be misspelt, but it is no part of a date, of a time or of an exponent.
bool is_like_quantity(std::string_view text) {
  const std::optional<std::string_view> unit = behind_number(text);
  return unit && *unit != "e" && *unit != "E" && unit->find_first_of("-:") == std::string::npos;
}

std::optional<TypedEnds> ends_around_hyphen(std::string_view text) {
  for (std::size_t at = 1; at + 1 < text.size(); ++at) {
    const bool may_be_minus = text[at - 1] == ' ' && text[at + 1] != ' ';
    if (text[at] != '-' || may_be_minus) continue;
    TypedEnds ends = ends_around(text, at, 1);
    if (is_like_quantity(ends.least.text) &&
        (is_like_quantity(ends.most.text) || ends.most.text == "never"))
      return ends;
  }
  return std::nullopt;
}

}  // namespace

std::optional<TypedEnds> typed_ends(std::string_view text) {
  for (const std::string_view dots : kEllipses) {
    if (const std::size_t at = text.find(dots); at != std::string_view::npos)
      return ends_around(text, at, dots.size());
  }
  for (const std::string_view separator : kWordAndDashes) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) continue;
    TypedEnds ends = ends_around(text, at, separator.size());
    if (behind_number(ends.least.text) && !ends.most.text.empty()) return ends;
  }
  return ends_around_hyphen(text);
}

std::string with_unit_of(std::string_view least, std::string_view most) {
  const Result<Number> upper = parse_with_period(most, v1::UNIT_ANY);
  if (!upper) return std::string(least);
  const bool has_period = !parse_quantity(most, v1::UNIT_ANY);
  if (has_period && parse_quantity(least, v1::UNIT_MONEY)) {
    const std::size_t period = std::min(
        {most.find('/'), most.find(" per "), most.find(" a "), most.find(" an "), most.size()});
    return fmt::format("{}{}", least, most.substr(period));
  }
  std::string_view own_multiplier = least;
  const std::optional<Numeral> lower = take_numeral(own_multiplier);
  // 1h30m has no single unit, and $5 has a part of it before the number.
  const std::string_view unit = behind_number(most).value_or("");
  if (!lower || unit.find_first_of(kDecimalDigits) != std::string_view::npos)
    return std::string(least);
  const std::string_view currency = most.substr(0, most.find_first_of("-0123456789"));
  std::string whole = fmt::format("{}{}{}", currency, least, unit);
  if (upper->unit != v1::UNIT_RATE && upper->unit != v1::UNIT_MONEY)
    return own_multiplier.empty() ? whole : std::string(least);
  // 5..10k/s begins at 5k/s, but 500..10k/s at 500/s.
  const Result<Number> multiplied = parse_with_period(whole, upper->unit);
  if (own_multiplier.empty() && multiplied && multiplied->value <= upper->value) return whole;
  std::string plain = fmt::format("{}{}{}", currency, least, without_multiplier(currency, unit));
  if (own_multiplier.empty()) return plain;
  return without_multiplier("$", own_multiplier).empty() ? plain : std::string(least);
}

std::string advice_on_hyphen(std::string_view text) {
  if (std::ranges::count(text, '-') != 1) return {};
  const TypedEnds ends = ends_around(text, text.find('-'), 1);
  const std::string& least = ends.least.text;
  if (!behind_number(least) || !behind_number(ends.most.text) || least.ends_with('e') ||
      least.ends_with('E'))
    return {};
  return fmt::format("write {}..{}", least, ends.most.text);
}

}  // namespace chokepoint
