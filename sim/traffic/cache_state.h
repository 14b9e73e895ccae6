#pragma once
// How full a cache is. Answers add entries; entries expire while they cannot be renewed. Times
// include skipped time.

#include <algorithm>

#include "sim/traffic/engine.h"

namespace chokepoint::sim::traffic {

class CacheState {
 public:
  explicit CacheState(const CacheSpec& spec) : spec_(spec) {}

  void advance(double time);
  void set_status(const Status& status);

  const CacheSpec& spec() const { return spec_; }
  double fresh() const { return fresh_; }
  double missing_entries() const { return (1 - fresh_) * spec_.entries; }
  // Probability that a missing entry has a stale copy.
  double stale_share() const { return fresh_ < 1 ? (usable_ - fresh_) / (1 - fresh_) : 0; }
  bool keeps_entries() const { return renewed_share() >= 1; }
  bool is_settled() const { return fresh_ >= 1 && keeps_entries(); }
  CacheLevel level_at(double time) const;

  // Calls for `count` misses have ended.
  void on_calls_ended(double count, bool is_ok);
  // Stores the answers for `count` misses that happened while `missing` entries were absent.
  void fill(double count, double missing);
  // The same for so many lookups that were only counted.
  void fill_by(double lookups) {
    fill(lookups * hits_ * (1 - fresh_), std::max(1.0, missing_entries()));
  }

  // While time is skipped, lookups come at this rate and this share of their calls succeeds.
  void begin_skip(double lookups_per_second, std::optional<double> success);
  void end_skip() { lookup_rate_ = 0; }

 private:
  static constexpr double kAveragedPackets = 10;

  double renewed_share() const;
  double fill_rate() const;    // per missing entry and second
  double expiry_rate() const;  // share of the entries per second
  double changes_in() const;

  CacheSpec spec_;
  double hits_ = 0;
  double renews_ = 1;
  double evicted_ = 0;
  double success_ = 1;  // moving average over its calls
  double averaged_calls_ = kAveragedPackets;
  double lookup_rate_ = 0;
  double fresh_ = 1;
  double usable_ = 1;
  double time_ = 0;
  double stale_until_ = kNever;  // when the first stale entries are dropped
};

}  // namespace chokepoint::sim::traffic
