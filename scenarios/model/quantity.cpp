#include "scenarios/model/quantity.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "scenarios/model/numerals.h"
#include "scenarios/model/price_text.h"
#include "scenarios/model/spellings.h"

namespace chokepoint {
namespace {

// What follows a number: 1 of it is times/per in the base unit.
struct TypedUnit {
  v1::Unit unit = v1::UNIT_NONE;
  double times = 1;
  double per = 1;
  std::string currency = {};
  bool has_multiplier = false;
  bool has_period = false;  // of money
};

Error refusal(std::string message, std::string hint) {
  return Error{.message = std::move(message), .hint = std::move(hint)};
}

std::string for_example(v1::Unit unit) { return fmt::format("for example {}", example_of(unit)); }

bool take_prefix(std::string_view& rest, std::string_view prefix) {
  const bool is_there = rest.starts_with(prefix);
  if (is_there) rest.remove_prefix(prefix.size());
  return is_there;
}

// The text with single spaces between its words, and with a slash for "per", "a" and "an".
std::string normalized_quantity(std::string_view text) {
  std::string plain;
  bool has_gap = false;
  while (!text.empty()) {
    const auto take = [&](std::string_view prefix) { return take_prefix(text, prefix); };
    if (take(" ") || take("\t") || take("\n") || take("\u00a0") || take("\u202f")) {
      has_gap = true;
    } else if (take("/") || (has_gap && (take("per ") || take("a ") || take("an ")))) {
      plain += '/';
    } else {
      if (has_gap && !plain.empty() && !plain.ends_with('/')) plain += ' ';
      plain += text.front();
      text.remove_prefix(1);
      has_gap = false;
    }
  }
  return plain;
}

std::string_view take_unit(std::string_view& rest) {
  take_prefix(rest, " ");
  std::string_view unit = rest.substr(0, rest.find_first_of("-0123456789"));
  rest.remove_prefix(unit.size());
  if (unit.ends_with(' ')) unit.remove_suffix(1);
  return unit;
}

const UnitSpelling* spelling_of(std::string_view unit) {
  const auto all = spellings();
  const auto found = std::ranges::find(all, unit, &UnitSpelling::text);
  return found == all.end() ? nullptr : &*found;
}

// A rate or money, after its multiplier. `currency` is the one in front of the number, if any.
std::optional<TypedUnit> countable_unit(std::string_view rest, std::string currency) {
  if (currency.empty()) currency = take_currency(rest);
  if (currency.empty() && !take_prefix(rest, "requests")) take_prefix(rest, "req");
  if (rest.empty() && !currency.empty())
    return TypedUnit{.unit = v1::UNIT_MONEY, .currency = currency};
  const UnitSpelling* rate = spelling_of(rest);
  if (rate == nullptr || rate->unit != v1::UNIT_RATE) return std::nullopt;
  if (currency.empty()) return TypedUnit{v1::UNIT_RATE, rate->times, rate->per};
  return TypedUnit{.unit = v1::UNIT_MONEY,
                   .times = spelling_of("y")->times * rate->times / rate->per,
                   .currency = currency,
                   .has_period = true};
}

std::optional<TypedUnit> typed_unit(std::string_view unit, const std::string& currency) {
  if (currency.empty()) {
    if (unit.empty()) return TypedUnit{};
    if (const UnitSpelling* known = spelling_of(unit))
      return TypedUnit{known->unit, known->times, known->per};
  }
  if (auto whole = countable_unit(unit, currency)) return whole;  // MXN has no multiplier
  for (const Multiplier& multiplier : multipliers()) {
    std::string_view rest = unit;
    if (!take_prefix(rest, multiplier.text)) continue;
    take_prefix(rest, " ");
    std::optional<TypedUnit> counted = countable_unit(rest, currency);
    if (!counted) break;
    counted->times *= multiplier.times;
    counted->has_multiplier = true;
    return counted;
  }
  return std::nullopt;
}

bool may_be_negative(v1::Unit unit) {
  return unit == v1::UNIT_NONE || unit == v1::UNIT_TEMPERATURE || unit == v1::UNIT_TEMPERATURE_RATE;
}

std::optional<double> finite_number(std::string_view digits) {
  double value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  return error == std::errc{} && std::isfinite(value) ? std::optional(value) : std::nullopt;
}

// Reads one text. Each hint is either an example, or says the same as the text.
class QuantityReader {
 public:
  QuantityReader(std::string_view text, v1::Unit wanted)
      : text_(text), plain_(normalized_quantity(text)), wanted_(wanted) {}

  Result<Number> read(bool allows_period) const {
    std::string_view rest = plain_;
    const std::string currency = take_currency(rest);
    const std::optional<Numeral> numeral = take_numeral(rest);
    if (!numeral) return not_wanted();
    const bool has_space = rest.starts_with(' ');
    const std::string_view unit = take_unit(rest);
    const std::optional<TypedUnit> typed = typed_unit(unit, currency);
    if (auto error = unclear_digits(*numeral, typed, unit, has_space)) return *error;
    const std::optional<double> value = finite_number(numeral->with_decimal_point);
    if (!value) return not_wanted();
    if (!rest.empty()) {
      const bool may_be_duration = wanted_ == v1::UNIT_DURATION || wanted_ == v1::UNIT_ANY;
      if (!may_be_duration || !currency.empty()) return not_wanted();
      return compound(*value, unit, rest);
    }
    // Any three capitals can be a currency, but not in 100 QPS.
    const bool wants_money = wanted_ == v1::UNIT_MONEY || wanted_ == v1::UNIT_ANY;
    if (!typed || (!wants_money && typed->currency == unit && !unit.empty() && has_space))
      return unknown_unit(*value, unit, currency);
    if (auto error = misfit(*typed, allows_period)) return *error;
    if (*value < 0 && !may_be_negative(typed->unit)) {
      return refusal(fmt::format("'{}' is negative: {} cannot be", text_, name_of(typed->unit)),
                     for_example(typed->unit));
    }
    const double result = *value * typed->times / typed->per;
    if (!std::isfinite(result))
      return refusal(fmt::format("'{}' is too large", text_), for_example(typed->unit));
    return Number{result == 0 ? 0 : result, typed->unit, typed->currency};
  }

 private:
  Error not_wanted() const {
    return refusal(fmt::format("'{}' is not {}", text_, name_of(wanted_)), for_example(wanted_));
  }

  // The whole text with something else in place of `part`, which points into it.
  std::string with(std::string_view part, std::string_view other) const {
    return std::string(plain_).replace(static_cast<std::size_t>(part.data() - plain_.data()),
                                       part.size(), other);
  }

  // A single comma counts as a thousands separator only where screens print one.
  std::optional<Error> unclear_digits(const Numeral& numeral, const std::optional<TypedUnit>& typed,
                                      std::string_view unit, bool has_space) const {
    const std::string& point = numeral.with_decimal_point;
    const std::string& comma = numeral.with_decimal_comma;
    const auto ambiguous = [&](std::string_view thousands, std::string decimals) {
      decimals.erase(decimals.find_last_not_of('0') + 1);
      if (decimals.ends_with('.')) decimals.pop_back();
      return refusal(fmt::format("'{}' is ambiguous: thousands or decimals?", text_),
                     fmt::format("write {} or {}", with(numeral.text, thousands),
                                 with(numeral.text, decimals)));
    };
    if (point.empty()) {
      if (comma.empty()) return not_wanted();
      return refusal(fmt::format("'{}' has a decimal comma, or points between thousands", text_),
                     "write " + with(numeral.text, comma));
    }
    const bool is_whole_unit = typed && !typed->has_multiplier;
    const bool is_money = is_whole_unit && typed->unit == v1::UNIT_MONEY;
    const bool is_printed_in_groups =
        is_money || (is_whole_unit && typed->unit == v1::UNIT_RATE) || unit == "years";
    if (!comma.empty() && !is_printed_in_groups) return ambiguous(point, comma);
    // An amount is printed with two decimals at most, so 1.500 EUR may be 1500 EUR.
    const std::size_t mark = point.find('.');
    const bool looks_grouped = mark <= 3 && point.size() == mark + 4 && point[0] != '0' &&
                               point.find_first_not_of("0123456789.") == std::string::npos;
    const bool is_spaced = has_space || plain_.find(' ') < plain_.find('.');
    // The files that we write have no space, but no trailing zero either.
    if (is_money && looks_grouped &&
        (is_spaced || (typed->currency == "EUR" && point.ends_with('0'))))
      return ambiguous(std::string(point).erase(mark, 1), point);
    return std::nullopt;
  }

  std::optional<Error> misfit(const TypedUnit& typed, bool allows_period) const {
    if (wanted_ != v1::UNIT_ANY && typed.unit != wanted_) {
      return refusal(
          typed.unit == v1::UNIT_NONE
              ? fmt::format("'{}' has no unit: {} needs one", text_, name_of(wanted_))
              : fmt::format("'{}' is {}, not {}", text_, name_of(typed.unit), name_of(wanted_)),
          for_example(wanted_));
    }
    if (!typed.has_period || allows_period) return std::nullopt;
    return refusal(fmt::format("'{}' has a period, which only a 'price' can have", text_),
                   for_example(v1::UNIT_MONEY));
  }

  // 2Gb, 10KB, 10Gb/s, 100Mbps: bits or bytes, 1000 or 1024? Both candidates are named.
  std::optional<Error> ambiguous_size(double value, std::string_view unit) const {
    const bool rate = unit.ends_with("/s") || unit.ends_with("ps");
    if (rate) unit.remove_suffix(2);
    if (unit.size() != 2 || std::string_view("kKMGTP").find(unit[0]) == std::string_view::npos)
      return std::nullopt;
    const char* per_second = rate ? "/s" : "";
    const char prefix = unit[0] == 'K' ? 'k' : unit[0];
    if (unit[1] == 'b') {
      const std::string bits =
          rate ? fmt::format("{}{}bit/s", value, prefix) : fmt::format("{}{}B", value / 8, prefix);
      return refusal(
          fmt::format("'{}' is ambiguous: bits or bytes?", text_),
          fmt::format("write {}{}B{} for bytes, {} for bits", value, prefix, per_second, bits));
    }
    if (unit != "KB") return std::nullopt;
    return refusal(fmt::format("'{}' is ambiguous: 1000 or 1024 bytes?", text_),
                   fmt::format("write {0}kB{1} or {0}KiB{1}", value, per_second));
  }

  Error unknown_unit(double value, std::string_view unit, const std::string& currency) const {
    if (auto error = ambiguous_size(value, unit)) return *error;
    if (unit.starts_with(',') || unit.starts_with('_') || unit.starts_with('\''))
      return not_wanted();
    if (unit.ends_with("/m") || (unit == "M" && wanted_ == v1::UNIT_DURATION)) {
      const std::string_view letter = unit.substr(unit.size() - 1);
      return refusal(fmt::format("'{}' is ambiguous: minutes or months?", text_),
                     fmt::format("write {} or {}", with(letter, "min"), with(letter, "mo")));
    }
    const std::string message = fmt::format("unknown unit '{}' in '{}'", unit, text_);
    using Word = std::pair<std::string_view, std::string_view>;
    for (const auto& [typed, meant] :
         {Word{"mn", "M"}, Word{"m", "M"}, Word{"b", "bn"}, Word{"B", "bn"}}) {
      if (!unit.starts_with(typed)) continue;
      const auto money =
          typed_unit(fmt::format("{}{}", meant, unit.substr(typed.size())), currency);
      if (money && money->unit == v1::UNIT_MONEY && money->has_multiplier)
        return refusal(message, "write " + with(unit.substr(0, typed.size()), meant));
    }
    return refusal(message, for_example(wanted_));
  }

  // 5h51m, 1 min 23.5 s: whole numbers, units that get smaller, a fraction at most in the last.
  Result<Number> compound(double value, std::string_view unit, std::string_view rest) const {
    const auto refuse = [&](std::string_view why) {
      return refusal(fmt::format("'{}' is not a duration{}", text_, why), "for example 5h51m");
    };
    double total = 0;
    double smallest = INFINITY;
    while (true) {
      const UnitSpelling* spelling = spelling_of(unit);
      if (spelling == nullptr || spelling->unit != v1::UNIT_DURATION) return refuse("");
      const double one = spelling->times / spelling->per;
      if (one >= smallest || value < 0) return refuse(": its units must get smaller");
      total += value * spelling->times / spelling->per;
      smallest = one;
      if (!std::isfinite(total)) return refuse("");
      if (rest.empty()) return Number{total, v1::UNIT_DURATION};
      const std::optional<Numeral> numeral = take_numeral(rest);
      if (!numeral || value != std::floor(value)) return refuse("");
      unit = take_unit(rest);
      if (auto error = unclear_digits(*numeral, std::nullopt, unit, false)) return *error;
      const std::optional<double> next = finite_number(numeral->with_decimal_point);
      if (!next) return refuse("");
      value = *next;
    }
  }

  std::string_view text_;
  std::string plain_;
  v1::Unit wanted_;
};

}  // namespace

Result<Number> parse_quantity(std::string_view text, v1::Unit wanted) {
  CHOKEPOINT_ASSERT(wanted != v1::UNIT_INSTANT, "instants are read by parse_instant");
  return QuantityReader(text, wanted).read(false);
}

Result<Number> parse_with_period(std::string_view text, v1::Unit wanted) {
  return QuantityReader(text, wanted).read(true);
}

}  // namespace chokepoint
