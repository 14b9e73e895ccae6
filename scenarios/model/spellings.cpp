#include "scenarios/model/spellings.h"

#include <iterator>
#include <vector>

#include "base/assert.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {
namespace {

struct FixedSpelling {
  std::string_view text;
  v1::Unit unit;
  double times = 1;
  double per = 1;
};

constexpr double kKibi = 1024;
constexpr FixedSpelling kSpellings[] = {
    {"%", v1::UNIT_RATIO, 1, 100},
    {"x", v1::UNIT_RATIO},
    {"\u00d7", v1::UNIT_RATIO},
    {"times", v1::UNIT_RATIO},
    {"B", v1::UNIT_BYTES},
    {"bytes", v1::UNIT_BYTES},
    {"kB", v1::UNIT_BYTES, 1e3},
    {"MB", v1::UNIT_BYTES, 1e6},
    {"GB", v1::UNIT_BYTES, 1e9},
    {"TB", v1::UNIT_BYTES, 1e12},
    {"PB", v1::UNIT_BYTES, 1e15},
    {"KiB", v1::UNIT_BYTES, kKibi},
    {"MiB", v1::UNIT_BYTES, kKibi* kKibi},
    {"GiB", v1::UNIT_BYTES, kKibi* kKibi* kKibi},
    {"TiB", v1::UNIT_BYTES, kKibi* kKibi* kKibi* kKibi},
    {"PiB", v1::UNIT_BYTES, kKibi* kKibi* kKibi* kKibi* kKibi},
    {"B/s", v1::UNIT_BANDWIDTH},
    {"kB/s", v1::UNIT_BANDWIDTH, 1e3},
    {"MB/s", v1::UNIT_BANDWIDTH, 1e6},
    {"GB/s", v1::UNIT_BANDWIDTH, 1e9},
    {"TB/s", v1::UNIT_BANDWIDTH, 1e12},
    {"PB/s", v1::UNIT_BANDWIDTH, 1e15},
    {"KiB/s", v1::UNIT_BANDWIDTH, kKibi},
    {"MiB/s", v1::UNIT_BANDWIDTH, kKibi* kKibi},
    {"GiB/s", v1::UNIT_BANDWIDTH, kKibi* kKibi* kKibi},
    {"bit/s", v1::UNIT_BANDWIDTH, 1, 8},
    {"kbit/s", v1::UNIT_BANDWIDTH, 1e3, 8},
    {"Mbit/s", v1::UNIT_BANDWIDTH, 1e6, 8},
    {"Gbit/s", v1::UNIT_BANDWIDTH, 1e9, 8},
    {"Tbit/s", v1::UNIT_BANDWIDTH, 1e12, 8},
    {"degC", v1::UNIT_TEMPERATURE},
    {"degC/h", v1::UNIT_TEMPERATURE_RATE, 1, 3600},
    {"degC/min", v1::UNIT_TEMPERATURE_RATE, 1, 60},
    {"degC/s", v1::UNIT_TEMPERATURE_RATE},
    {"\u00b0C", v1::UNIT_TEMPERATURE},
    {"\u00b0C/h", v1::UNIT_TEMPERATURE_RATE, 1, 3600},
    {"\u00b0C/min", v1::UNIT_TEMPERATURE_RATE, 1, 60},
    {"\u00b0C/s", v1::UNIT_TEMPERATURE_RATE},
};

struct TimeUnit {
  std::vector<std::string_view> symbols;
  std::vector<std::string_view> words;  // each also has a plural
  double times = 1;
  double per = 1;
};

// Each unit of time is a duration, and after a slash a rate. A month is a twelfth of a year.
std::vector<UnitSpelling> all_spellings() {
  constexpr double kDay = 86400, kYear = 365.25 * kDay;
  const std::vector<TimeUnit> time_units = {{{"ns"}, {}, 1, 1e9},
                                            {{"us", "\u00b5s"}, {}, 1, 1e6},
                                            {{"ms"}, {"millisecond"}, 1, 1e3},
                                            {{"s"}, {"sec", "second"}},
                                            {{"m"}, {"min", "minute"}, 60},
                                            {{"h"}, {"hr", "hour"}, 3600},
                                            {{"d"}, {"day"}, kDay},
                                            {{"w"}, {"wk", "week"}, 7 * kDay},
                                            {{"mo"}, {"month"}, kYear / 12},
                                            {{"y"}, {"yr", "year"}, kYear}};
  std::vector<UnitSpelling> all;
  for (const TimeUnit& unit : time_units) {
    const auto add = [&](std::string_view name) {
      all.push_back({std::string(name), v1::UNIT_DURATION, unit.times, unit.per});
      // In a rate or a price, /m is as likely a month as a minute.
      if (unit.per == 1 && name != "m")
        all.push_back({"/" + std::string(name), v1::UNIT_RATE, 1, unit.times});
    };
    for (const std::string_view symbol : unit.symbols) add(symbol);
    for (const std::string_view word : unit.words) {
      add(word);
      all.push_back({std::string(word) + "s", v1::UNIT_DURATION, unit.times, unit.per});
    }
  }
  for (const FixedSpelling& one : kSpellings)
    all.push_back({std::string(one.text), one.unit, one.times, one.per});
  return all;
}

struct UnitWords {
  std::string_view name;
  std::string_view example;
};

// In the order of v1::Unit.
constexpr UnitWords kWords[] = {
    {"a plain number", "12"},
    {"a duration", "30s"},
    {"a rate", "1200/s"},
    {"a share", "70%"},
    {"a size in bytes", "8TB"},
    {"a bandwidth", "350MB/s"},
    {"a temperature", "40degC"},
    {"a change of temperature", "0.6degC/min"},
    {"an amount of money", "290USD"},
    {"a date and time", "2026-05-07T23:20:00Z"},
    {"a quantity", "28min"},
};
static_assert(std::size(kWords) == v1::Unit_ARRAYSIZE);

const UnitWords& words_for(v1::Unit unit) {
  CHOKEPOINT_ASSERT(v1::Unit_IsValid(unit), "a unit that the schema does not know");
  return kWords[unit];
}

}  // namespace

std::span<const UnitSpelling> spellings() {
  static const std::vector<UnitSpelling> all = all_spellings();
  return all;
}

std::string_view name_of(v1::Unit unit) { return words_for(unit).name; }

std::string_view example_of(v1::Unit unit) { return words_for(unit).example; }

}  // namespace chokepoint
