// Whatever a screen prints can be pasted into a file, alone or as an end of a range.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cmath>
#include <functional>
#include <random>
#include <string>
#include <vector>

#include "scenarios/loader/stated_ranges.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint {
namespace {

struct QuantityPrinter {
  v1::Unit unit;
  std::function<std::string(double)> print;
  double relative_rounding;
  double absolute_rounding = 0;
};

std::vector<QuantityPrinter> quantity_printers() {
  std::vector<QuantityPrinter> all = {
      {v1::UNIT_DURATION, readable_duration, 0.05},
      {v1::UNIT_DURATION, exact_duration, 1e-3},
      {v1::UNIT_MONEY, [](double value) { return readable_money(value, "MXN"); }, 5e-3, 0.005}};
  for (const v1::Unit unit :
       {v1::UNIT_DURATION, v1::UNIT_RATE, v1::UNIT_RATIO, v1::UNIT_BYTES, v1::UNIT_BANDWIDTH,
        v1::UNIT_TEMPERATURE, v1::UNIT_TEMPERATURE_RATE, v1::UNIT_MONEY}) {
    all.push_back({unit, [=](double value) { return format_quantity(value, unit, "EUR"); }, 1e-3});
  }
  return all;
}

TEST(QuantityRoundTrip, ReadsEachPrintedTextAsTheValueThatItShows) {
  std::mt19937 random(1);
  std::uniform_real_distribution<double> exponent(-5, 16);
  for (const QuantityPrinter& printer : quantity_printers()) {
    for (int draw = 0; draw < 1000; ++draw) {
      const double value = std::pow(10, exponent(random));
      const std::string text = printer.print(value);
      for (const v1::Unit wanted : {printer.unit, v1::UNIT_ANY}) {
        const Result<Number> read = parse_quantity(text, wanted);
        ASSERT_TRUE(read) << text << ": " << read.error().message;
        ASSERT_EQ(read->unit, printer.unit) << text;
        ASSERT_NEAR(read->value, value,
                    (value * printer.relative_rounding) + printer.absolute_rounding)
            << text;
      }
    }
  }
}

TEST(QuantityRoundTrip, FindsPrintedTextsAsTheEndsOfARange) {
  std::mt19937 random(2);
  std::uniform_real_distribution<double> exponent(-5, 16);
  for (const QuantityPrinter& printer : quantity_printers()) {
    for (int draw = 0; draw < 100; ++draw) {
      const std::string least = printer.print(std::pow(10, exponent(random)));
      const std::string most = printer.print(std::pow(10, exponent(random)));
      for (const char* form : {"{}..{}", "{} to {}", "{}\u2013{}", "between {} and {}"}) {
        const std::string text = fmt::format(fmt::runtime(form), least, most);
        const WrittenRange range = split_range(text).value_or(WrittenRange{});
        ASSERT_EQ(range.least, least) << text;
        ASSERT_EQ(range.most, most) << text;
      }
      ASSERT_FALSE(split_range(least)) << least;
    }
  }
}

}  // namespace
}  // namespace chokepoint
