#include "analysis/year/slo_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cmath>
#include <vector>

#include "analysis/judge/record/reading.h"
#include "analysis/register/account_words.h"
#include "analysis/year/verdict.h"
#include "scenarios/model/readable.h"
#include "scenarios/model/user_share.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

// "in about 4 months out of 12"; empty if that is rarer than once in a hundred years.
std::string missed_windows_text(const v1::YearOfCapability& year) {
  constexpr double kRarest = 0.01;
  constexpr double kShortestMonth = 28 * 86400.0;
  constexpr double kLongestMonth = 31 * 86400.0;
  const double missed = year.windows_missed();
  if (!year.has_window_s() || missed < kRarest) return "";
  const double windows = kYear / year.window_s();
  const bool is_month = year.window_s() >= kShortestMonth && year.window_s() <= kLongestMonth;
  const std::string length = exact_duration(year.window_s());
  if (missed < kAboutYearly) {
    return fmt::format("in one {} every {} years", is_month ? "month" : "window of " + length,
                       rough_count(1 / missed));
  }
  if (!is_month)
    return fmt::format("in about {:.0f} of {:.0f} windows of {}", missed, windows, length);
  const double months = std::max(1.0, std::round(12 * missed / windows));
  return fmt::format("in about {:.0f} month{} out of 12", months, months > 1 ? "s" : "");
}

}  // namespace

std::string missed_objective_text(const v1::MissedObjective& missed) {
  const std::string objective =
      fmt::format("Misses its {} of {}", missed.objective(), exact_duration(missed.limit_s()));
  if (missed.times() <= 0) return objective + " even when nothing fails.";
  const std::string worst =
      missed.has_worst_s()
          ? " (worst case: " + findings::length_of(missed.worst_s()) + for_users_hit(missed) + ")"
          : "";
  return fmt::format("{} {}{}; the main cause is {}{}.", objective, frequency_text(missed.times()),
                     worst, missed.needs_overlap() ? "an overlap of " : "",
                     findings::listed({missed.faults().begin(), missed.faults().end()}));
}

// A year can meet the target though many of its months do not.
std::string slo_text(const v1::YearOfCapability& year) {
  const bool may_miss = year.is_lower_bound() || year.lost_high_s() > year.budget_s();
  const bool is_met = !year.is_over_budget() && !may_miss;
  std::string verdict = is_met ? "meets" : "may miss";
  if (year.is_over_budget()) {
    const bool is_unsure = year.has_lost_low_s() && year.lost_low_s() < year.budget_s();
    verdict = is_unsure ? "probably misses" : "misses";
  }
  std::string target =
      fmt::format("{} {:.10g}% over a year (a budget of {})", verdict,
                  100 * (1 - year.budget_s() / kYear), findings::length_of(year.budget_s()));
  const std::string windows = missed_windows_text(year);
  if (year.missed_objectives().empty()) {
    target.front() = static_cast<char>(std::toupper(target.front()));
    if (windows.empty()) return target + ".";
    return fmt::format("{}, {} {}.", target, is_met ? "but misses it" : "and misses it", windows);
  }
  std::string text;
  for (const v1::MissedObjective& missed : year.missed_objectives())
    text += missed_objective_text(missed) + " ";
  text += fmt::format("Its availability {}.", target);
  return windows.empty() ? text : fmt::format("{} The SLO is missed {}.", text, windows);
}

std::string lost_writes_text(const v1::YearOfDesign& design) {
  constexpr int kMostCauses = 3;
  std::vector<std::string> causes;
  for (int i = 0; i < std::min(kMostCauses, design.lost_writes_size()); ++i) {
    const v1::YearOfLostWrites& row = design.lost_writes(i);
    causes.push_back(fmt::format("up to {} {} ({})", findings::length_of(row.worst_s()),
                                 frequency_text(row.times()), fmt::join(row.faults(), " with ")));
  }
  if (design.lost_writes_size() > kMostCauses) causes.emplace_back("more from other causes");
  return causes.empty() ? "" : fmt::format("Lost writes: {}.", fmt::join(causes, "; "));
}

}  // namespace chokepoint::sim
