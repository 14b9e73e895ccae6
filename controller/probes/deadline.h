#pragma once
// When one question began and when it must be over, by the steady clock.

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <string>

#include "controller/probes/asker.h"
#include "controller/probes/known_secrets.h"
#include "controller/probes/one_line.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {

class Deadline {
 public:
  using Clock = std::chrono::steady_clock;

  // From now on; in seconds.
  explicit Deadline(double timeout) : timeout_(timeout) {}

  Clock::time_point at() const {
    return began_ +
           std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(timeout_));
  }
  bool is_over() const { return Clock::now() >= at(); }
  double took_s() const { return std::chrono::duration<double>(Clock::now() - began_).count(); }

  // For poll(2): rounded up, so that nobody spins through the last millisecond.
  int left_ms() const {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(at() - Clock::now());
    return static_cast<int>(std::clamp<std::chrono::milliseconds::rep>(
        left.count(), 0, std::numeric_limits<int>::max()));
  }

  // "no answer within 1 s".
  std::string missed(const std::string& what) const {
    return "no " + what + " within " + exact_duration(timeout_);
  }

  // "200 after 12 ms".
  Answer good(const std::string& what) const {
    constexpr double kFinest = 1e-4;  // seconds; whatever is finer is the machine's mood
    const double took = took_s();
    const double shown = std::max(kFinest, std::round(took / kFinest) * kFinest);
    return {.is_good = true,
            .text = one_line(what + " after " + exact_duration(shown)),
            .took_s = took};
  }
  Answer bad(const std::string& why) const {
    return {.is_good = false, .text = one_line(without_secrets(why)), .took_s = took_s()};
  }
  Answer missing(const std::string& why) const {
    return {.is_good = false,
            .text = one_line(without_secrets(why)),
            .took_s = took_s(),
            .is_missing = true};
  }

 private:
  double timeout_;
  Clock::time_point began_ = Clock::now();
};

}  // namespace chokepoint::controller
