#pragma once
// The entries of a cache that are in one state, with the times at which they leave it. Amounts are
// shares of all entries.

#include <algorithm>
#include <cmath>
#include <vector>

#include "sim/traffic/model.h"

namespace chokepoint::sim::traffic {

// Entries that leave evenly between two times.
struct Cohort {
  double from;
  double to;
  double share;
};

// Rounds amounts to whole entries without bias, by systematic sampling.
class WholeEntries {
 public:
  WholeEntries() = default;  // rounds nothing
  // `offset` is uniform between 0 and 1.
  WholeEntries(double entry, double offset) : entry_(entry), carried_(offset) {}

  double part_of(double share, double fraction) {
    if (entry_ <= 0) return share * fraction;
    carried_ += share * fraction / entry_;
    const double whole = std::floor(carried_);
    carried_ -= whole;
    return fraction >= 1 ? share : std::min(share, whole * entry_);
  }

 private:
  double entry_ = 0;
  double carried_ = 0;
};

class CacheStage {
 public:
  explicit CacheStage(double lasts) : lasts_(lasts) {}

  double lasts() const { return lasts_; }
  double share() const { return share_; }

  // They have entered between these times. Close cohorts merge, which bounds their number.
  void enter(double from, double to, double share) {
    constexpr double kCohorts = 64;
    if (share <= 0) return;
    share_ += share;
    const Cohort next{from + lasts_, to + lasts_, share};
    Cohort* const last = cohorts_.empty() ? nullptr : &cohorts_.back();
    if (last == nullptr ||
        (next.to - last->from > lasts_ / kCohorts && next.from >= last->to - kRounding))
      return cohorts_.push_back(next);
    last->to = std::max(last->to, next.to);
    last->share += share;
  }

  // Replaces all by so many entries, of all ages up to the `oldest`.
  void spread(double time, double share, double oldest = kNever) {
    cohorts_.clear();
    share_ = 0;
    enter(time - std::min(lasts_, oldest), time, share);
  }

  // Takes the next ones whose time has come; their share is 0 if there are none. With an `entry`
  // above 0, only multiples of it leave a cohort early.
  Cohort leave(double time, double entry) {
    if (cohorts_.empty()) return {};
    Cohort& first = cohorts_.front();
    Cohort left = first;
    if (first.to <= time) {
      cohorts_.erase(cohorts_.begin());
    } else {
      left.share =
          first.from < time ? first.share * (time - first.from) / (first.to - first.from) : 0;
      if (entry > 0) left.share = std::floor(left.share / entry) * entry;
      if (left.share <= kRounding * kRounding) return {};
      left.to = entry > 0 ? first.from + (first.to - first.from) * left.share / first.share : time;
      first = {left.to, first.to, first.share - left.share};
    }
    share_ = cohorts_.empty() ? 0 : std::max(0.0, share_ - left.share);
    return left;
  }

  // Takes this fraction of all, and returns their share.
  double take(double fraction, WholeEntries& whole) {
    double taken = 0;
    for (Cohort& one : cohorts_) {
      const double part = whole.part_of(one.share, fraction);
      one.share -= part;
      taken += part;
    }
    if (taken <= 0) return 0;
    std::erase_if(cohorts_, [](const Cohort& one) { return one.share <= kRounding * kRounding; });
    share_ = cohorts_.empty() ? 0 : std::max(0.0, share_ - taken);
    return taken;
  }

 private:
  double lasts_;
  double share_ = 0;
  std::vector<Cohort> cohorts_;  // in the order in which they leave
};

}  // namespace chokepoint::sim::traffic
