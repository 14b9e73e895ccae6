#include "analysis/year/dates.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace chokepoint::sim {
namespace {

constexpr int kDateSteps = 5000;  // of a period: two minutes in a week

// How many times the usual requests come in each step, for the capability that gets most.
std::vector<double> levels_of(const Demand& demand, const std::vector<std::string>& capabilities,
                              double length, const OnProgress& progress) {
  std::vector<double> levels(kDateSteps, 0);
  std::size_t done = 0;
  for (const std::string& name : capabilities) {
    if (progress) progress({.done = done++, .total = capabilities.size(), .unit = "demand curves"});
    const double usual = demand.usual_rate(name);
    if (usual <= 0) continue;
    for (int step = 0; step < kDateSteps; ++step) {
      const double rate = demand.rate(name, step * length, (step + 1) * length);
      levels[step] = std::max(levels[step], rate / usual);
    }
  }
  return levels;
}

}  // namespace

std::vector<Date> dates_of(const Demand& demand, const std::vector<std::string>& capabilities,
                           double lasts, std::size_t count, const OnProgress& progress) {
  if (demand.is_constant() || capabilities.empty()) return {count, {.at = 0, .weight = 1}};
  const double length = demand.period() / kDateSteps;
  const std::vector<double> levels = levels_of(demand, capabilities, length, progress);
  // The peak that a fault meets, as a power of two.
  const int window = static_cast<int>(std::clamp(std::ceil(lasts / length), 1., kDateSteps / 10.));
  std::vector<int> peaks;
  std::map<int, double> steps_with;  // each of them
  for (int step = 0; step < kDateSteps; ++step) {
    double peak = 1;
    for (int i = 0; i < window; ++i) peak = std::max(peak, levels[(step + i) % kDateSteps]);
    ++steps_with[peaks.emplace_back(std::ilogb(peak))];
  }
  std::vector<double> density;
  double sum = 0;
  for (int step = 0; step < kDateSteps; ++step) {
    const auto alike = static_cast<double>(steps_with.size()) * steps_with.at(peaks[step]);
    sum += density.emplace_back(1 + levels[step] + kDateSteps / alike);
  }
  std::vector<Date> dates;
  double passed = 0;
  for (int step = 0; step < kDateSteps; ++step) {
    // The middle of each of `count` equal parts.
    const auto due = [&] {
      return (static_cast<double>(dates.size()) + .5) / static_cast<double>(count) * sum;
    };
    for (; dates.size() < count && due() < passed + density[step];) {
      const double into = (due() - passed) / density[step];
      dates.push_back({.at = (step + into) * length, .weight = sum / kDateSteps / density[step]});
    }
    passed += density[step];
  }
  return dates;
}

}  // namespace chokepoint::sim
