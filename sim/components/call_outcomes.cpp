#include "sim/components/call_outcomes.h"

#include <cmath>

namespace chokepoint::sim {

void CallOutcomes::add(const CallOutcomes& other, double share) {
  answers.add(other.answers, share);
  errors.add(other.errors, share);
}

CallOutcomes CallOutcomes::then(const CallOutcomes& next) const {
  CallOutcomes both{answers.then(next.answers), errors};
  both.errors.add(answers.then(next.errors), 1);
  return both;
}

CallOutcomes CallOutcomes::alongside(const CallOutcomes& other) const {
  CallOutcomes both{answers.alongside(other.answers), errors};
  both.errors.add(other.errors, 1 - errors.answered());
  return both;
}

CallOutcomes CallOutcomes::repeated(double times, bool is_parallel) const {
  if (times == 1) return *this;
  const auto combined = [is_parallel](const CallOutcomes& one, const CallOutcomes& other) {
    return is_parallel ? one.alongside(other) : one.then(other);
  };
  CallOutcomes whole = answered_after(0);
  CallOutcomes power = *this;
  for (auto left = static_cast<unsigned>(times); left > 0; left /= 2) {
    if (left % 2 == 1) whole = combined(whole, power);
    power = combined(power, power);
  }
  const double chance = times - std::floor(times);
  CallOutcomes result;
  result.add(whole, 1 - chance);
  result.add(combined(whole, *this), chance);
  return result;
}

CallOutcomes CallOutcomes::with_timeout(double seconds) const {
  CallOutcomes in_time{answers.within(seconds), errors.within(seconds)};
  in_time.errors.add(ResponseTimes::fixed(seconds), 1 - in_time.ends().answered());
  return in_time;
}

ResponseTimes CallOutcomes::ends() const {
  ResponseTimes all = answers;
  all.add(errors, 1);
  return all;
}

}  // namespace chokepoint::sim
