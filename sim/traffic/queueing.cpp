#include "sim/traffic/queueing.h"

#include <algorithm>
#include <cmath>

#include "sim/limits.h"

namespace chokepoint::sim::traffic {
namespace {

constexpr double kTailProbability = 1e-5;
constexpr double kTailDeviations = 4.265;  // of a normal distribution, for that probability

}  // namespace

void Moments::add(const Moments& other) {
  mean += other.mean;
  variance += other.variance;
  tail = std::max(tail, other.tail);
}

Moments Moments::scaled(double factor) const {
  return {mean * factor, variance * factor * factor, tail * factor};
}

Moments Moments::repeated(double times) const {
  if (times <= 0) return {};
  if (times == 1) return *this;
  const double chance = times < 1 ? times : times - std::floor(times);
  return {.mean = times * mean,
          .variance = times * variance + chance * (1 - chance) * mean * mean,
          .tail = tail + (chance > 0 ? (1 - chance) * mean : 0)};
}

double Moments::likely_bound() const { return mean + 3 * std::sqrt(variance); }

Moments moments_of(const v1::DrawnDuration& law) {
  const double mean = mean_of(law);
  if (law.has_mean()) return {mean, mean * mean, -mean * (std::log(kTailProbability) + 1)};
  if (law.has_median()) {
    const double sigma_squared = 2 * std::log(mean / law.median());
    const double longest = law.median() * std::exp(kTailDeviations * std::sqrt(sigma_squared));
    return {mean, mean * mean * std::expm1(sigma_squared), std::max(0.0, longest - mean)};
  }
  const double width = law.to() - law.from();
  return {mean, width * width / 12, width / 2};
}

QueueWait QueueWait::of(double arrival_rate, double servers, const Moments& service) {
  const double load = arrival_rate * service.mean / servers;
  const double lanes = std::ceil(servers * (1 - kRounding));
  const double erlangs = load * lanes;
  if (load <= 0 || lanes - erlangs > 6 * std::sqrt(erlangs) + 6) return {};
  double inverse_blocking = 1;  // of Erlang's B formula
  double term = 1;
  for (auto lane = static_cast<std::uint64_t>(lanes); lane > 0 && term > 1e-9 * inverse_blocking;
       --lane) {
    term *= static_cast<double>(lane) / erlangs;
    inverse_blocking += term;
  }
  const double variability = (1 + service.variation()) / 2;
  return {.probability = 1 / (load + (1 - load) * inverse_blocking),
          .conditional_mean = variability * service.mean / (servers * (1 - load))};
}

Moments QueueWait::moments() const {
  if (probability <= kTailProbability) return {};
  const double mean = probability * conditional_mean;
  return {mean, mean * (2 * conditional_mean - mean),
          conditional_mean * std::log(probability / kTailProbability)};
}

double QueueWait::draw(Stream& draws) const {
  if (probability <= kTailProbability) return 0;
  const double drawn = draws.uniform();
  return drawn < probability ? conditional_mean * std::log(probability / drawn) : 0;
}

}  // namespace chokepoint::sim::traffic
