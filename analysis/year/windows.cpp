#include "analysis/year/windows.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace chokepoint::sim {
namespace {

constexpr std::size_t kSteps = 1000;

// Probabilities of the sums 0 to kSteps; larger sums are left out.
using Sums = std::vector<double>;

Sums sum_of_two(const Sums& one) {
  Sums sums(one.size());
  for (std::size_t i = 0; i < one.size(); ++i) {
    for (std::size_t j = 0; i + j < one.size(); ++j) sums[i + j] += one[i] * one[j];
  }
  return sums;
}

}  // namespace

double chance_over_budget(const std::vector<Loss>& losses, double budget) {
  if (budget < 0) return 1;
  Sums per_window(kSteps + 1);  // mean number of losses of each size
  double number = 0;
  for (const Loss& loss : losses) {
    number += loss.per_window;
    const double steps =
        loss.size > 0 ? loss.size / budget * kSteps : 0;  // infinite without a budget
    if (steps > kSteps) continue;
    // Between two steps, it is sometimes the one and sometimes the other: the mean stays right.
    const auto below = static_cast<std::size_t>(steps);
    const double above = steps - static_cast<double>(below);
    per_window[below] += (1 - above) * loss.per_window;
    if (above > 0) per_window[below + 1] += above * loss.per_window;
  }
  // The recursion begins with exp(-number), which must not vanish: a part of the window, doubled.
  constexpr double kMost = 100;
  int doubled = 0;
  for (; number > kMost; number /= 2) ++doubled;
  const double part = std::ldexp(1., -doubled);
  Sums sums(kSteps + 1);
  sums[0] = std::exp(per_window[0] * part - number);
  for (std::size_t sum = 1; sum <= kSteps; ++sum) {
    for (std::size_t size = 1; size <= sum; ++size) {
      sums[sum] += static_cast<double>(size) * per_window[size] * part * sums[sum - size];
    }
    sums[sum] /= static_cast<double>(sum);
  }
  for (; doubled > 0; --doubled) sums = sum_of_two(sums);
  return std::clamp(1 - std::accumulate(sums.begin(), sums.end(), 0.), 0., 1.);
}

}  // namespace chokepoint::sim
