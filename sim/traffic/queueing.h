#pragma once
// Closed forms for a station without overload.

#include "chokepoint/v1/values.pb.h"
#include "sim/random/stream.h"

namespace chokepoint::sim::traffic {

// Of a duration, in seconds.
struct Moments {
  double mean = 0;
  double variance = 0;
  double tail = 0;  // the most that a single term adds to the mean, but for one time in 100,000

  // Of the sum of two independent durations.
  void add(const Moments& other);
  Moments scaled(double factor) const;
  // Of the sum of so many of them; a fraction is the probability of one more.
  Moments repeated(double times) const;
  // The squared coefficient of variation: 0 for a fixed time, 1 for an exponential one.
  double variation() const { return mean > 0 ? variance / (mean * mean) : 0; }
  double likely_bound() const;  // rarely exceeded
  double safe_bound() const { return likely_bound() + tail; }
};

Moments moments_of(const v1::DrawnDuration& law);

// The wait in an M/G/c queue: Erlang's C formula with the Allen-Cunneen correction. It is exact for
// M/M/c, and its mean also for M/G/1.
struct QueueWait {
  double probability = 0;
  double conditional_mean = 0;  // of those who wait; exponentially distributed

  // The load must be below the capacity.
  static QueueWait of(double arrival_rate, double servers, const Moments& service);
  Moments moments() const;
  double draw(Stream& draws) const;
};

// How much the load of a replica varies, next to that of Poisson arrivals, if round robin gives it
// this share of them. It waits about like 1 / peakedness replicas that share one queue. That is
// exact for a fixed service time, and in heavy traffic (Halfin and Whitt, 1981).
inline double peakedness(double share, double service_variation) {
  return (share + service_variation) / (1 + service_variation);
}

// Cobham's mean wait of one class under non-preemptive priorities, as a multiple of the wait in the
// order of arrival. The loads are shares of the capacity: of all classes, of higher ones, and its
// own.
inline double priority_wait_factor(double load, double higher, double own) {
  return (1 - load) / ((1 - higher) * (1 - higher - own));
}

}  // namespace chokepoint::sim::traffic
