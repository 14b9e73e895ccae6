#pragma once
// Undelivered messages, in order of arrival: how late they are, and how many. Both change linearly
// until the inflow or the delivery rate changes, so they need no regular updates, and reading them
// changes nothing. Times passed to any function must not decrease.

#include <algorithm>
#include <deque>

#include "chokepoint/v1/values.pb.h"
#include "sim/limits.h"
#include "sim/world/curve.h"

namespace chokepoint::sim {

class Backlog {
 public:
  // `inflow`: its level over time; it must outlive this object. `limit`: see is_full().
  Backlog(const v1::Curve& inflow, double limit) : inflow_(inflow), limit_(limit) {
    for (const v1::CurvePoint& point : inflow.points()) {
      highest_inflow_ = std::max(highest_inflow_, point.level());
    }
  }

  void set_limit(double limit) { limit_ = limit; }

  // Sets the highest delivery rate from now on, as a multiple of the usual inflow.
  void deliver(double now, double most) {
    if (most == delivered_) return;
    const double late = this->late(now);
    const double size = this->size(now);
    delivered_ = most;
    go_on_from(now, late, size);
  }

  // From now on, so many times as many messages come as `inflow` says.
  void receive(double now, double times) {
    if (times == surges_.back().times) return;
    const double late = this->late(now);
    const double size = this->size(now);
    while (surges_.size() > 1 && surges_[1].from <= now - late) surges_.pop_front();
    surges_.push_back({now, times});
    go_on_from(now, late, size);
  }

  // This share of the messages, the oldest ones.
  void lose(double now, double share) {
    go_on_from(now, (1 - share) * late(now), (1 - share) * size(now));
  }

  // Seconds since the oldest undelivered message came.
  double late(double now) { return late_at(now).at(now); }

  // `seconds` must be more than 0.
  bool is_late(double now, double seconds) { return late_at(now).is_at_least(seconds, now); }

  // As many messages wait as usually come in `limit` seconds, also at the moment when they begin to
  // drain.
  bool is_full(double now) {
    const Line& line = size_at(now);
    return line.is_at_least(limit_, now) || line.at(now) >= limit_;
  }

  bool is_empty(double now) {
    const Line& line = late_at(now);
    if (line.slope == 0) return line.value <= 0;
    return line.slope < 0 && now >= line.reaches(0);
  }

  // How many messages are delivered, as a multiple of the usual inflow, and until when it is as
  // many if the delivery rate stays and the backlog does not run empty.
  CurveStep delivers(double now) {
    CurveStep step = inflow_at(now + kHalfMicrosecond);
    step.level = is_empty(now) ? std::min(step.level, delivered_) : delivered_;
    return step;
  }

  // Its size in steps of 19 %, from about `least` to `most` seconds of the usual inflow, and until
  // when it stays in that step.
  CurveStep size_in_steps(double now, double least, double most) {
    constexpr double kHalfStep = 1.09;
    const Line& line = size_at(now);
    double level = most;
    double above = kNever;  // where the next larger step begins
    while (level > least && !line.is_at_least(level / kHalfStep, now)) {
      above = level / kHalfStep;
      level = above / kHalfStep;
    }
    return {level, line.next_change(line.slope > 0 ? above : level / kHalfStep, now)};
  }

  // The next time at which a slope may change, or at which it is `seconds` late or full; infinity:
  // never.
  double next_change(double now, double seconds = 0) {
    if (is_empty(now) && delivered_ >= highest_inflow_ * surges_.back().times) return kNever;
    const double next = late_at(now).next_change(seconds, now);
    return limit_ < kNever ? std::min(next, size_at(now).next_change(limit_, now)) : next;
  }

 private:
  static constexpr double kHalfMicrosecond = 5e-7;

  struct Surge {
    double from;
    double times;
  };
  // From `begins` until `ends`.
  struct Line {
    double begins;
    double ends;
    double value;  // seconds
    double slope;  // seconds per second
    // Callers compare times, not delays: rounding errors of delays would cause endless updates.
    double reaches(double seconds) const {
      return slope == 0 ? kNever : begins + (seconds - value) / slope;
    }
    double at(double time) const {
      return slope < 0 && time >= reaches(0) ? 0 : value + slope * (time - begins);
    }
    bool is_at_least(double seconds, double time) const {
      if (slope == 0) return value >= seconds;
      return slope > 0 ? time >= reaches(seconds) : time < reaches(seconds);
    }
    double next_change(double seconds, double time) const {
      return reaches(seconds) > time ? std::min(ends, reaches(seconds)) : ends;
    }
  };

  // How many messages came, or will come, at a time.
  CurveStep inflow_at(double time) const {
    CurveStep step = step_from(inflow_, time);
    auto surge = surges_.begin();
    while (surge + 1 != surges_.end() && surge[1].from <= time) ++surge;
    if (surge + 1 != surges_.end()) step.ends = std::min(step.ends, surge[1].from);
    step.level *= surge->times;
    return step;
  }

  // Delivery passes the messages of one time after the other: the faster, the fewer came then.
  Line late_from(double time, double late) const {
    while (true) {
      // Levels change at whole microseconds; sums of times are not exact.
      const CurveStep came = inflow_at(time - late + kHalfMicrosecond);
      if (late <= 0 && delivered_ >= came.level) {
        return {.begins = time, .ends = came.ends, .value = 0, .slope = 0};
      }
      const double pace = delivered_ / came.level;  // seconds of messages per second
      const double passes = time + (came.ends - (time - late)) / pace;
      const bool catches_up = pace > 1 && late / (pace - 1) < passes - time;
      const double ends = catches_up ? came.ends : passes;
      if (came.level > 0 && ends > time) {
        return {.begins = time, .ends = ends, .value = late, .slope = 1 - pace};
      }
      late = std::max(0.0, time - came.ends);  // nothing is left of that time
    }
  }

  Line size_from(double time, double size) const {
    const CurveStep comes = inflow_at(time + kHalfMicrosecond);
    return {.begins = time, .ends = comes.ends, .value = size, .slope = comes.level - delivered_};
  }

  void go_on_from(double time, double late, double size) {
    late_ = late_from(time, late);
    size_ = size_from(time, size);
  }

  const Line& late_at(double now) {
    while (late_.ends <= now) late_ = late_from(late_.ends, late_.at(late_.ends));
    return late_;
  }
  const Line& size_at(double now) {
    while (size_.ends <= now) size_ = size_from(size_.ends, size_.at(size_.ends));
    return size_;
  }
  // Rounding must not make it smaller than the limit that it has reached.
  double size(double now) {
    const double size = size_at(now).at(now);
    return is_full(now) ? std::max(size, limit_) : size;
  }

  const v1::Curve& inflow_;
  double limit_;
  double highest_inflow_ = 1;
  double delivered_ = kNever;
  std::deque<Surge> surges_ = {{.from = 0, .times = 1}};  // from the oldest undelivered message on
  Line late_ = {.begins = 0, .ends = 0, .value = 0, .slope = 0};
  Line size_ = late_;  // in seconds of the usual inflow
};

}  // namespace chokepoint::sim
