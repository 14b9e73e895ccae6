#include "analysis/judge/record/reading.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <cmath>

#include "scenarios/loader/rules.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::findings {
namespace {

constexpr double kCountedWhole = 1000;  // larger ones are rounded to whole
constexpr double kLargestExactCount = 1e15;

// At least two significant digits of what is missing to 100 %: 0.14%, 63.54%, 99.9971%.
std::string share(double value) {
  const double missing = 1 - value;
  if (missing < 0) return format_quantity(value, v1::UNIT_RATIO);
  if (missing < 1e-12) return "100%";
  if (value < 0.1) return fmt::format("{:.2g}%", value * 100);
  if (value < 0.99) return fmt::format("{:.4g}%", value * 100);
  const int digits = 1 - static_cast<int>(std::floor(std::log10(missing * 100)));
  return fmt::format("{:.{}f}%", value * 100, digits);
}

std::string count(double value) {
  const bool is_small = std::abs(value) < kCountedWhole && value != std::floor(value);
  if (is_small || std::abs(value) > kLargestExactCount) return fmt::format("{:.4g}", value);
  return grouped_digits(value);
}

}  // namespace

std::string length_of(double seconds) { return readable_duration(seconds); }

bool is_stated_start(const std::string& start) {
  return start != rule_of(v1::Scenario::descriptor()->FindFieldByName("start")).default_();
}

std::string agreeing(std::string text, std::size_t count) {
  for (std::size_t bar = text.find('|'); bar != std::string::npos; bar = text.find('|', bar + 1)) {
    const std::size_t open = text.rfind('[', bar);
    const std::size_t close = text.find(']', bar);
    if (open == std::string::npos || close == std::string::npos) continue;
    text.replace(
        open, close + 1 - open,
        count == 1 ? text.substr(open + 1, bar - open - 1) : text.substr(bar + 1, close - bar - 1));
    bar = open;
  }
  return text;
}

std::string all_of_count(std::size_t count) {
  static constexpr std::array kNumbers = {"three", "four", "five", "six", "seven", "eight", "nine"};
  if (count == 2) return "Both";
  const bool has_word = count >= 3 && count < 3 + kNumbers.size();
  return "All " + (has_word ? kNumbers.at(count - 3) : std::to_string(count));
}

std::string listed(const std::vector<std::string>& names, std::string_view last) {
  if (names.size() < 2) return fmt::format("{}", fmt::join(names, ""));
  return fmt::format("{} {} {}", fmt::join(names.begin(), names.end() - 1, ", "), last,
                     names.back());
}

std::string reading(double value, v1::Unit unit, std::string_view currency) {
  switch (unit) {
    case v1::UNIT_NONE:
      return count(value);
    case v1::UNIT_DURATION:
      return length_of(value);
    case v1::UNIT_RATIO:
      return share(value);
    case v1::UNIT_MONEY:
      return readable_money(value, currency);
    case v1::UNIT_RATE:
    case v1::UNIT_BYTES:
    case v1::UNIT_BANDWIDTH:
    case v1::UNIT_TEMPERATURE:
    case v1::UNIT_TEMPERATURE_RATE:
    case v1::UNIT_INSTANT:
    case v1::UNIT_ANY:
    case v1::Unit_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::Unit_INT_MAX_SENTINEL_DO_NOT_USE_:
      break;
  }
  return format_quantity(value, unit);
}

}  // namespace chokepoint::findings
