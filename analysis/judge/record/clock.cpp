#include "analysis/judge/record/clock.h"

#include <fmt/format.h>

#include <array>
#include <cmath>

#include "base/instant.h"

namespace chokepoint::findings {
namespace {

using std::chrono::milliseconds;

constexpr std::array kMonths = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

std::chrono::year_month_day date_of(std::chrono::sys_time<milliseconds> point) {
  return std::chrono::floor<std::chrono::days>(point);
}

}  // namespace

Clock::Clock(const v1::RunRecord& record)
    : shows_seconds_(record.horizon_s() < 6 * kHour),
      has_date_(findings::is_stated_start(record.start())) {
  if (const auto start = parse_instant(record.start())) start_ = *start;
}

std::chrono::sys_time<milliseconds> Clock::point(double at_s) const {
  return start_ + std::chrono::seconds(std::llround(at_s));
}

std::string Clock::time(double at_s) const {
  const auto at = point(at_s);
  const std::chrono::hh_mm_ss clock(at - std::chrono::floor<std::chrono::days>(at));
  const std::string minutes =
      fmt::format("{:02}:{:02}", clock.hours().count(), clock.minutes().count());
  return shows_seconds_ ? fmt::format("{}:{:02}", minutes, clock.seconds().count()) : minutes;
}

std::string Clock::day(double at_s) const {
  if (!has_date_) return fmt::format("day {}", 1 + (std::llround(at_s) / 86400));
  const auto date = date_of(point(at_s));
  return fmt::format("{} {}", static_cast<unsigned>(date.day()),
                     kMonths.at(static_cast<unsigned>(date.month()) - 1));
}

std::string Clock::date(double at_s) const {
  const auto date = date_of(point(at_s));
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
}

std::string Clock::instant(double at_s) const {
  if (!has_date_ && day(at_s) == day(0)) return time(at_s);
  return fmt::format("{} {}", day(at_s), time(at_s));
}

std::string Clock::instant(double at_s, double after_s) const {
  return date_of(point(at_s)) == date_of(point(after_s)) ? time(at_s) : instant(at_s);
}

double Clock::seconds_into_day() const {
  return static_cast<double>((start_ - std::chrono::floor<std::chrono::days>(start_)).count());
}

std::string offset_of(double at_s) { return "+" + length_of(at_s); }

}  // namespace chokepoint::findings
