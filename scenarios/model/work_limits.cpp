#include "scenarios/model/work_limits.h"

#include <fmt/format.h>

#include <cmath>
#include <cstdint>

namespace chokepoint {
namespace {

std::string grouped_count(double count) {
  if (!(count < 1e15)) return "more than 10^15";
  return fmt::format("{}", fmt::group_digits(static_cast<std::uint64_t>(std::ceil(count))));
}

}  // namespace

std::string over_limit(std::string_view subject, double amount, std::string_view unit,
                       double limit) {
  return fmt::format("{} {} {}; the limit is {}", subject, grouped_count(amount), unit,
                     grouped_count(limit));
}

}  // namespace chokepoint
