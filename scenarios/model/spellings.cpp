#include "scenarios/model/spellings.h"

#include <iterator>

#include "base/assert.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {
namespace {

constexpr double kKibi = 1024;
constexpr UnitSpelling kSpellings[] = {
    {"ns", v1::UNIT_DURATION, 1, 1e9},
    {"us", v1::UNIT_DURATION, 1, 1e6},
    {"ms", v1::UNIT_DURATION, 1, 1e3},
    {"s", v1::UNIT_DURATION},
    {"min", v1::UNIT_DURATION, 60},
    {"m", v1::UNIT_DURATION, 60},
    {"h", v1::UNIT_DURATION, 3600},
    {"d", v1::UNIT_DURATION, 86400},
    {"y", v1::UNIT_DURATION, 31557600},
    {"/d", v1::UNIT_RATE, 1, 86400},
    {"/h", v1::UNIT_RATE, 1, 3600},
    {"/min", v1::UNIT_RATE, 1, 60},
    {"/s", v1::UNIT_RATE},
    {"%", v1::UNIT_RATIO, 1, 100},
    {"x", v1::UNIT_RATIO},
    {"B", v1::UNIT_BYTES},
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
    {"USD", v1::UNIT_MONEY},
    {"kUSD", v1::UNIT_MONEY, 1e3},
    {"MUSD", v1::UNIT_MONEY, 1e6},
    {"bnUSD", v1::UNIT_MONEY, 1e9},
    {"tnUSD", v1::UNIT_MONEY, 1e12},
};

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

std::span<const UnitSpelling> spellings() { return kSpellings; }

std::string_view name_of(v1::Unit unit) { return words_for(unit).name; }

std::string_view example_of(v1::Unit unit) { return words_for(unit).example; }

}  // namespace chokepoint
