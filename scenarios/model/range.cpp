#include "scenarios/model/range.h"

#include <fmt/format.h>

#include <cmath>
#include <optional>

#include "scenarios/model/price_text.h"
#include "scenarios/model/range_text.h"

namespace chokepoint {
namespace {

constexpr double kByRatioFrom = 10;

bool is_by_ratio(const Range& range) {
  return range.from > 0 && range.to >= kByRatioFrom * range.from;
}

bool is_whole(const Range& range) {
  return range.unit == v1::UNIT_NONE && range.from == std::round(range.from) &&
         range.to == std::round(range.to);
}

}  // namespace

Result<Range> parse_range(std::string_view text) {
  const std::optional<TypedEnds> ends = typed_ends(text);
  if (!ends) return Error{.message = "has no range"};
  const Result<Number> from = parse_with_period(ends->least.text, v1::UNIT_ANY);
  if (!from) {
    return Error{.message =
                     "has a range that does not begin with a quantity: " + from.error().message};
  }
  const Result<Number> to = parse_with_period(ends->most.text, v1::UNIT_ANY);
  if (!to)
    return Error{.message = "has a range that does not end with a quantity: " + to.error().message};
  if (from->unit != to->unit || from->currency != to->currency)
    return Error{.message = "has a range with two different units"};
  if (from->value >= to->value) return Error{.message = "has an empty range"};
  return Range{.unit = from->unit,
               .from = from->value,
               .to = to->value,
               .currency = from->currency,
               .has_period = !parse_quantity(ends->most.text, v1::UNIT_ANY)};
}

double number_at_share(const Range& range, double share) {
  return is_by_ratio(range) ? range.from * std::pow(range.to / range.from, share)
                            : range.from + share * (range.to - range.from);
}

std::string value_at(const Range& range, double share) {
  const double value = number_at_share(range, share);
  if (is_whole(range)) return fmt::format("{}", std::round(value));
  return range.currency.empty() ? format_quantity(value, range.unit)
                                : format_quantity(value, range.unit, range.currency);
}

double share_of(const Range& range, double value) {
  if (!is_by_ratio(range)) return (value - range.from) / (range.to - range.from);
  if (value <= 0) return -1;
  return std::log(value / range.from) / std::log(range.to / range.from);
}

}  // namespace chokepoint
