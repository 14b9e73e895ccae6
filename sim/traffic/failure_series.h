#pragma once
// Counts failures in a row, for ejections and breakers.

#include <algorithm>
#include <cmath>

#include "sim/limits.h"
#include "sim/random/stream.h"

namespace chokepoint::sim::traffic {

// The chance that a failure completes a series of `length`, if each step continues the series with
// the chance `share`.
inline double chance_of_series(double share, double length) {
  if (share >= 1 - kRounding) return 1 / length;
  return std::pow(share, length - 1) * (1 - share) / (1 - std::pow(share, length));
}

class FailureSeries {
 public:
  struct Outcome {
    double count;
    bool has_failed;
    double at_once;  // requests that usually end in the time of one packet
  };

  // Returns whether `length` requests have failed in a row. Then the count begins again.
  bool add(const Outcome& outcome, double length, Stream& draws) {
    const bool is_complete = completes(outcome, length, draws);
    if (is_complete) failures_ = 0;
    return is_complete;
  }

 private:
  // The requests of a packet fail together, although in truth others would succeed between them. So
  // where several requests come at once, a series is drawn from the share of failures.
  bool completes(const Outcome& outcome, double length, Stream& draws) {
    constexpr double kPacketsAveraged = 16;
    constexpr double kFewestAveraged = 64;  // requests
    constexpr double kPacketsOfASeries = 8;
    const auto& [count, has_failed, at_once] = outcome;
    const double averaged = std::max(kFewestAveraged, kPacketsAveraged * at_once);
    const double before = failing_;
    const double change = (has_failed ? 1 : 0) - before;
    failing_ += change * count / (count + averaged);
    failures_ = has_failed ? failures_ + count : 0;
    if (!has_failed) return false;
    if (at_once <= 1) return failures_ >= length;
    if (failures_ >= length + kPacketsOfASeries * at_once) return true;
    const double share = before + change * (count - 1) / 2 / (count + averaged);
    return draws.uniform() >= std::pow(1 - chance_of_series(share, length), count);
  }

  double failures_ = 0;
  double failing_ = 0;  // share of the recent requests
};

}  // namespace chokepoint::sim::traffic
