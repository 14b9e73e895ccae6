#include "sim/users/queue_inflow.h"

#include <algorithm>
#include <cmath>

#include "sim/limits.h"

namespace chokepoint::sim {
namespace {

constexpr double kShortestInflowWindow = 5;   // seconds
constexpr double kLongestInflowWindow = 600;  // seconds
constexpr double kEnoughMessages = 20;
constexpr double kSmallestDifference = .05;
constexpr double kNoMessage = 1e-3;  // skipped time counts fractions of messages

// Three standard deviations of a Poisson count, and at least 5 %, because packets add noise.
double noise_of_count(double count) {
  return std::max({3 * std::sqrt(count), kSmallestDifference * count, kNoMessage});
}

// Adds one standard deviation.
double share_at_most(double arrived, double demanded) {
  const double high = arrived > kNoMessage ? arrived + std::sqrt(arrived) : 0;
  return high < demanded ? high / demanded : 1;
}

}  // namespace

void QueueInflow::advance(double now) {
  const double seconds = now - now_.time;
  now_.time = now;
  now_.demanded += demand_ * seconds;
  now_.passed += (share_ * demand_ + repeats_) * seconds;
  now_.accepted += queue_.accepts * demand_ * seconds;
  now_.accepting += queue_.accepts * seconds;
  withheld_ += (1 - share_) * demand_ * seconds;
  late_ = std::max(0.0, late_ - late_rate_ * seconds);
}

// A repeated call changes nothing, not even the rounding.
double QueueInflow::follow(double now, double demand, QueueState queue) {
  if (demand != demand_ || queue != queue_) advance(now);
  demand_ = demand;
  queue_ = queue;
  // A full queue stays full while its callers hold back, for example behind a breaker.
  if (queue.is_full) {
    share_ = 1;
    withheld_ = late_ = late_rate_ = 0;
  }
  return share_ * demand + repeats_ + late_rate_;
}

void QueueInflow::measure(double now, const Counts& counts) {
  advance(now);
  now_.counts = counts;
  if (late_ <= kNoMessage) late_rate_ = 0;
  add_late_messages();
  adjust_share();
  last_look_ = now_;
}

// A difference adds up until chance cannot explain it. Only an excess is made up for.
void QueueInflow::add_late_messages() {
  const double passed = now_.passed - balanced_.passed;
  const double excess = now_.counts.arrived - balanced_.counts.arrived - passed;
  if (withheld_ > 0 && std::abs(excess) <= noise_of_count(passed + kEnoughMessages)) return;
  if (withheld_ > 0 && excess > 0) {
    const double added = std::min(excess, withheld_);
    late_ += added;
    now_.late += added;
    withheld_ -= added;
    late_rate_ = late_ / kShortestInflowWindow;
  }
  balanced_ = now_;
}

// The share rises at once, and falls at the end of a window.
void QueueInflow::adjust_share() {
  const double demanded = now_.demanded - window_.demanded;
  const double passed = now_.passed - window_.passed;
  const double arrived = now_.counts.arrived - window_.counts.arrived;
  if (share_ < 1 && arrived > passed + noise_of_count(passed)) {
    share_ = std::max(share_, share_at_most(now_.counts.arrived - last_look_.counts.arrived,
                                            now_.demanded - last_look_.demanded));
    measured_from_ = -1;
    window_ = now_;
    return;
  }
  const bool is_enough = std::max({demanded, arrived, passed}) >= kEnoughMessages;
  const double length = is_enough ? kShortestInflowWindow : kLongestInflowWindow;
  if (now_.time < window_.time + length) return;
  const double failed = now_.counts.failed - window_.counts.failed;
  const double noise = noise_of_count(demanded);
  // Requests that still wait will leave their messages.
  const double kept = std::max(arrived, demanded - failed - noise);
  if (std::min(failed, demanded - arrived) <= noise) {
    share_ = 1;
  } else if (kept <= kNoMessage || kept < passed - noise_of_count(passed)) {
    share_ = share_at_most(kept, demanded);
  }
  adjust_repeats();
  measured_from_ = window_.time;
  window_ = now_;
}

// Estimates the rate of duplicate messages from retries. Delayed and refused messages are excluded.
void QueueInflow::adjust_repeats() {
  const double seconds = now_.accepting - window_.accepting;
  const double repeated = now_.counts.repeated - window_.counts.repeated;
  if (seconds <= kRounding && repeated > 0) return;  // a queue that accepts nothing shows nothing
  const double accepted = now_.accepted - window_.accepted;
  const double waited =
      std::max({0.0, now_.late - window_.late, window_.counts.open - now_.counts.open});
  const double excess =
      std::min(now_.counts.served - window_.counts.served - accepted - waited, repeated);
  if (excess <= noise_of_count(accepted + 1)) {
    repeats_ = 0;
  } else if (std::abs(excess - repeats_ * seconds) > kSmallestDifference * (accepted + excess)) {
    repeats_ = excess / seconds;
  }
}

void QueueInflow::wake(double now, const Counts& counts) {
  measure(now, counts);
  window_ = balanced_ = now_;
  if (share_ == 1) withheld_ = std::min(withheld_, counts.open);
}

bool QueueInflow::is_known_since(double time) const {
  if (late_rate_ > 0) return false;
  if (measured_from_ >= time) return true;
  return share_ == 1 && repeats_ == 0 && now_.counts.failed <= window_.counts.failed &&
         now_.counts.repeated <= window_.counts.repeated;
}

}  // namespace chokepoint::sim
