#pragma once
// Which components are caches, and how long their entries live.

#include <algorithm>
#include <string_view>

#include "chokepoint/v1/component.pb.h"

namespace chokepoint {

inline constexpr double kUsualLife = 3600;  // seconds; the types `cache` and `cdn` state the same

// A cache stays one when its `hits` are 0%.
inline bool is_cache(const v1::Component& spec) { return spec.hits() > 0 || spec.is_cache(); }

// Whether its cache may answer requests for the capability.
inline bool may_hit(const v1::Component& cache, std::string_view capability) {
  return cache.hits_for().empty() || std::ranges::contains(cache.hits_for(), capability);
}

inline double hits_of(const v1::Component& cache, std::string_view capability) {
  return may_hit(cache, capability) ? cache.hits() : 0;
}

inline double life_of_entries(const v1::Component& cache) {
  return cache.ttl() > 0 ? cache.ttl() : kUsualLife;
}

// The usual life is a guess, and says little about the misses. So such entries are taken to be
// renewed in time, unless stale answers make it matter which misses are expired entries.
inline bool expires_when_healthy(const v1::Component& cache) {
  return life_of_entries(cache) < kUsualLife || cache.stale_if_error() > 0 ||
         cache.stale_while_revalidate() > 0;
}

}  // namespace chokepoint
