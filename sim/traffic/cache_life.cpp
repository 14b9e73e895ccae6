#include "sim/traffic/cache_life.h"

#include <algorithm>
#include <cmath>

namespace chokepoint::sim::traffic {

namespace {

constexpr double kFewestMisses = 1e-4;

// The largest value up to `high` for which it holds, by bisection.
double last_with(double low, double high, const auto& holds) {
  constexpr int kHalvings = 50;
  if (holds(high)) return high;
  for (int round = 0; round < kHalvings; ++round) {
    const double middle = (low + high) / 2;
    (holds(middle) ? low : high) = middle;
  }
  return low;
}

}  // namespace

double fresh_seconds(const CacheSpec& spec, double between, double takes) {
  if (spec.coalesces || spec.stale_while_revalidate > takes) return spec.ttl;
  return spec.ttl + takes + between * std::expm1(-takes / between);
}

double expired_seconds(double between, double takes, double skipped) {
  return skipped <= takes ? between + takes - skipped
                          : between * std::exp((takes - skipped) / between);
}

void add_life(CacheSpec& spec, const UsualLookups& usual, bool is_warm_up_stated) {
  const auto hits_with = [&](double entries, double cacheable, double revalidates) {
    const double between = entries / (usual.rate * cacheable);
    CacheSpec tried = spec;
    tried.stale_while_revalidate = revalidates;
    const double cycle = fresh_seconds(tried, between, usual.fetch) + between + usual.fetch;
    return cacheable * (1 - expired_seconds(between, usual.fetch, revalidates) / cycle);
  };
  // Even one entry would miss too often, so something must renew it in the background.
  const double reachable = std::min(usual.hits, 1 - kFewestMisses);
  double& revalidates = spec.stale_while_revalidate;
  if (hits_with(1, 1, revalidates) < reachable) {
    if (hits_with(1, 1, spec.ttl) < reachable) return;
    revalidates = last_with(revalidates, spec.ttl,
                            [&](double seconds) { return hits_with(1, 1, seconds) < reachable; });
  }
  const auto cacheable_with = [&](double entries) {
    return last_with(usual.hits, 1, [&](double share) {
      return hits_with(entries, share, revalidates) <= usual.hits;
    });
  };
  // Stale answers would let a guessed `warm_up` mean that most requests make a call.
  const double most = last_with(1, std::max(1.0, spec.warm_up * usual.rate), [&](double entries) {
    return hits_with(entries, 1, is_warm_up_stated ? revalidates : 0) >= reachable;
  });
  const double asked = std::round(spec.warm_up * usual.rate * cacheable_with(most));
  const double entries = std::max(1.0, std::min(std::floor(most), asked));
  spec.life = {entries, cacheable_with(entries), usual.rate, usual.fetch};
  // A stated `warm_up` holds for an emptied cache, even if entries must be asked for more often.
  if (!is_warm_up_stated || spec.entries < entries) spec.entries = entries;
}

}  // namespace chokepoint::sim::traffic
