#include "import/spread.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace chokepoint::import {
namespace {

constexpr double kStep = 1.02;
constexpr double kShortest = 1e-6;

}  // namespace

void Spread::add(double seconds, std::uint64_t times) {
  const double at_least = std::max(seconds, kShortest);
  steps_[static_cast<int>(std::lround(std::log(at_least / kShortest) / std::log(kStep)))] += times;
  count_ += times;
  sum_ += at_least * static_cast<double>(times);
}

void Spread::add(const Spread& other) {
  for (const auto& [step, times] : other.steps_) steps_[step] += times;
  count_ += other.count_;
  sum_ += other.sum_;
}

void Spread::take_away(const Spread& part) {
  if (sum_ <= 0) return;
  const double left = std::max(1 - part.sum_ / sum_, 0.001);
  const int shorter = static_cast<int>(std::lround(std::log(left) / std::log(kStep)));
  std::map<int, std::uint64_t> steps;
  for (const auto& [step, times] : steps_) steps[std::max(step + shorter, 0)] += times;
  steps_ = std::move(steps);
  sum_ *= left;
}

double Spread::quantile(double share) const {
  double left = share * static_cast<double>(count_);
  for (const auto& [step, times] : steps_) {
    left -= static_cast<double>(times);
    if (left <= 0) return kShortest * std::pow(kStep, step);
  }
  return 0;
}

}  // namespace chokepoint::import
