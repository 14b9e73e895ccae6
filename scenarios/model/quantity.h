#pragma once
// Numbers with units, read and written: the one place that knows that 5h51m is a duration. A number
// is stored in its unit's base unit: seconds, per second, shares of one, bytes, bytes per second,
// degrees Celsius, degrees Celsius per second, whole units of a currency.

#include <string>
#include <string_view>

#include "base/result.h"
#include "chokepoint/v1/rule.pb.h"

namespace chokepoint {

struct Number {
  double value = 0;  // in the base unit of `unit`
  v1::Unit unit = v1::UNIT_NONE;
  std::string currency = {};  // of money: EUR
};

// Reads one quantity of the wanted kind; UNIT_ANY takes whatever unit is written. Errors
// (Code::invalid_input, without a place): not a number, no unit, a unit of another kind, an unknown
// unit, digits that can be read in two ways. A hint is an example, or has the value of the text.
// It reads all that format_quantity and readable.h write. Durations have one or more parts, units
// getting smaller, a fraction at most in the last: 1h30m, 1 min 23.5 s; `m` is minutes, `y` is
// 365.25 days and `mo` a twelfth of that. Money is in any currency of three letters. Rates and
// money take multipliers and thousands separators: 10k/s, $290, 7bn€, 100,000 USD.
Result<Number> parse_quantity(std::string_view text, v1::Unit wanted);

// Shortest text that a person would write and parse_quantity reads: 28min, 5h51m, 250ms, 70%,
// 1200/s, 8TB, 350MB/s, 40degC, $7bn as 7bnUSD. A scenario's `currency` says what its money is in.
// Rounded to four significant digits, except that durations of a second and more are exact to the
// millisecond, and that almost all is not shown as all: 99.996%.
std::string format_quantity(double value, v1::Unit unit, std::string_view currency = "USD");
std::string format_duration(double seconds);

// Example of the unit for hints: "30s" for durations.
std::string_view example_of(v1::Unit unit);

}  // namespace chokepoint
