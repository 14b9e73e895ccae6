#include "sim/users/queue_inflow.h"

#include <algorithm>
#include <cmath>

namespace chokepoint::sim {
namespace {

constexpr double kShortestInflowWindow = 5;   // seconds
constexpr double kLongestInflowWindow = 600;  // seconds
constexpr double kEnoughMessages = 20;

// Three standard deviations of a Poisson count, and at least 5 %, because packets add noise.
double noise_of_count(double count) { return std::max(3 * std::sqrt(count), .05 * count); }

}  // namespace

void QueueInflow::start_window(double now, const Totals& totals) {
  since_ = now;
  before_ = totals;
}

void QueueInflow::measure(double now, const Totals& totals, bool queue_works) {
  const double expected = totals.expected - before_.expected;
  const double at_risk = totals.at_risk - before_.at_risk;
  const double arrived = std::max(0.0, totals.arrived - before_.arrived);
  const double window = expected < kEnoughMessages ? kLongestInflowWindow : kShortestInflowWindow;
  if (now < since_ + window) return;
  measured_from_ = since_;
  start_window(now, totals);

  const double assumed = level_ * expected;
  missing_ = std::max(0.0, missing_ + expected - assumed);
  const double noise = noise_of_count(expected);
  if (queue_works && expected > 0 && arrived > expected + noise) {
    level_ = 1 + std::min(missing_, arrived - expected) / expected;
  } else if (std::min(at_risk, expected - arrived) <= noise) {
    level_ = 1;
  } else if (arrived <= 0 || std::abs(arrived - assumed) > noise_of_count(assumed)) {
    level_ = (arrived + std::sqrt(arrived)) / expected;
  }
}

bool QueueInflow::is_known_since(double time, double at_risk) const {
  if (level_ > 1) return false;
  return measured_from_ >= time || (level_ == 1 && at_risk <= before_.at_risk);
}

}  // namespace chokepoint::sim
