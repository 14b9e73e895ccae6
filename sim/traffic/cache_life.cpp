#include "sim/traffic/cache_life.h"

#include <algorithm>
#include <cmath>

namespace chokepoint::sim::traffic {

double fresh_seconds(const CacheSpec& spec, double between, double takes) {
  if (spec.coalesces || spec.stale_while_revalidate > takes) return spec.ttl;
  return spec.ttl + takes + between * std::expm1(-takes / between);
}

double expired_seconds(double between, double takes, double skipped) {
  return skipped <= takes ? between + takes - skipped
                          : between * std::exp((takes - skipped) / between);
}

std::optional<EntryLife> life_for(const CacheSpec& spec, double hits, double rate, double fetch) {
  constexpr int kHalvings = 50;
  if (rate <= 0) return std::nullopt;
  const auto hits_of = [&](double entries, double cacheable) {
    const double between = entries / (rate * cacheable);
    const double cycle = fresh_seconds(spec, between, fetch) + between + fetch;
    return cacheable * (1 - expired_seconds(between, fetch, spec.stale_while_revalidate) / cycle);
  };
  // The largest value up to `high` for which it holds.
  const auto last_with = [](double low, double high, const auto& holds) {
    if (holds(high)) return high;
    for (int round = 0; round < kHalvings; ++round) {
      const double middle = (low + high) / 2;
      (holds(middle) ? low : high) = middle;
    }
    return low;
  };
  if (hits_of(1, 1) < hits) return std::nullopt;
  const auto cacheable_with = [&](double entries) {
    return last_with(hits, 1, [&](double share) { return hits_of(entries, share) <= hits; });
  };
  const double most = last_with(1, std::max(1.0, spec.warm_up * rate),
                                [&](double entries) { return hits_of(entries, 1) >= hits; });
  const double entries = std::max(
      1.0, std::min(std::floor(most), std::round(spec.warm_up * rate * cacheable_with(most))));
  return EntryLife{entries, cacheable_with(entries), rate, fetch};
}

}  // namespace chokepoint::sim::traffic
