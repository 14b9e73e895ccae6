#include "sim/traffic/cache_state.h"

#include <algorithm>
#include <cmath>

namespace chokepoint::sim::traffic {
namespace {

constexpr double kFullCache = .99;
constexpr double kLargestFillStep = .02;  // of the filled share
constexpr double kLargestMissStep = .05;  // relative to the miss ratio

// Solves df/dt = fills (1 - f) - expires.
double filled_after(double from, double fills, double expires, double seconds) {
  if (fills <= kRounding) return std::max(0.0, from - expires * seconds);
  const double balance = 1 - expires / fills;
  return std::max(0.0, from - (balance - from) * std::expm1(-fills * seconds));
}

}  // namespace

double CacheState::renewed_share() const {
  return std::min(renews_, success_ > kFullCache ? 1 : success_);
}

double CacheState::fill_rate() const {
  constexpr double kInstant = 1e-6;  // seconds
  if (spec_.entries <= 0) return renewed_share() / std::max(spec_.warm_up, kInstant);
  return lookup_rate_ * hits_ * success_ / spec_.entries;
}

// A failed renewal is repeated by the next request for the entry. The hit ratio bounds the time
// between such requests, also when `warm_up` is longer.
double CacheState::expiry_rate() const {
  const double renewed = renewed_share();
  const double between_requests = spec_.ttl * std::max(1 - hits_, 1 - kFullCache);
  const double further_tries = std::max(0.0, spec_.warm_up / between_requests - 1);
  return (1 - renewed) / spec_.ttl / (1 + renewed * further_tries);
}

void CacheState::advance(double time) {
  const double from = time_;
  if (time <= from) return;
  time_ = time;
  if (renewed_share() >= 1) stale_until_ = kNever;
  if (is_settled()) return;
  const double fills = fill_rate();
  const double expires = expiry_rate();
  if (expires > 0) stale_until_ = std::min(stale_until_, from + spec_.stale_if_error);
  const double drops_from = std::clamp(stale_until_, from, time);
  fresh_ = filled_after(fresh_, fills, expires, time - from);
  usable_ = filled_after(usable_, fills, 0, drops_from - from);
  usable_ = filled_after(usable_, fills, expires, time - drops_from);
  if (expires <= 0 && fresh_ > kFullCache) fresh_ = 1;
  usable_ = spec_.stale_if_error > 0 ? std::max(usable_, fresh_) : fresh_;
}

void CacheState::set_status(const Status& status) {
  const double kept = std::exp(std::min(0.0, evicted_ - status.evicted));
  fresh_ *= kept;
  usable_ *= kept;
  if (status.renews != renews_) success_ = status.renews;
  evicted_ = status.evicted;
  renews_ = status.renews;
  hits_ = status.hits;
}

void CacheState::on_calls_ended(double count, bool is_ok) {
  averaged_calls_ += count - averaged_calls_ / kAveragedPackets;
  success_ += ((is_ok ? 1 : 0) - success_) * count / averaged_calls_;
}

// Without coalescing, several misses may have fetched the same entry.
void CacheState::fill(double count, double missing) {
  if (spec_.entries <= 0 || fresh_ >= 1) return;
  const double still_missing = spec_.coalesces ? std::max(0.0, 1 - count / missing_entries())
                                               : std::pow(std::max(0.0, 1 - 1 / missing), count);
  fresh_ = 1 - (1 - fresh_) * still_missing;
  usable_ = 1 - (1 - usable_) * still_missing;
}

void CacheState::begin_skip(double lookups_per_second, std::optional<double> success) {
  lookup_rate_ = lookups_per_second;
  success_ = success.value_or(renews_);
}

double CacheState::changes_in() const {
  if (is_settled()) return kNever;
  const double fills = fill_rate();
  const double expires = expiry_rate();
  const double misses = std::max(1 - hits_ * fresh_, 1 - kFullCache);
  const double step = std::min(kLargestFillStep, kLargestMissStep * misses);
  const auto time_for_step = [&](double share) {
    const double speed = fills * (1 - share) - expires;
    if (speed == 0 || (speed < 0 && share <= kRounding)) return kNever;
    return step / std::abs(speed);
  };
  if (spec_.stale_if_error <= 0 || expires <= 0) return time_for_step(fresh_);
  const double kept_for = std::clamp(stale_until_ - time_, 0.0, spec_.stale_if_error);
  return std::min(time_for_step(fresh_), kept_for + time_for_step(usable_));
}

CacheLevel CacheState::level_at(double time) const {
  CacheState later = *this;
  later.advance(time);
  return {.fresh = later.fresh_, .usable = later.usable_, .changes_in = later.changes_in()};
}

}  // namespace chokepoint::sim::traffic
