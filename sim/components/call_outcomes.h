#pragma once
// When calls succeed and when they fail. The rest of them get no reply at all.

#include "sim/components/response_times.h"

namespace chokepoint::sim {

struct CallOutcomes {
  ResponseTimes answers = {};
  ResponseTimes errors = {};

  static CallOutcomes answered_after(double seconds) { return {ResponseTimes::fixed(seconds)}; }

  // Mixes in this share of other calls.
  void add(const CallOutcomes& other, double share);
  // Only an answer leads to the next call.
  CallOutcomes then(const CallOutcomes& next) const;
  CallOutcomes alongside(const CallOutcomes& other) const;
  // So many of them in a row, or at once; a fraction is the probability of one more.
  CallOutcomes repeated(double times, bool is_parallel) const;
  // Whatever has not ended by then fails at that time.
  CallOutcomes with_timeout(double seconds) const;

  ResponseTimes ends() const;  // answers and errors
};

}  // namespace chokepoint::sim
