#pragma once
// How well a capability served in the latest tests of its probe. Few tests say little, so one slow
// or failed test changes nothing. Thread rule: one thread.

#include <cstdint>
#include <deque>
#include <optional>

#include "chokepoint/v1/game_day.pb.h"

namespace chokepoint::controller {

class LatestService {
 public:
  void add(const v1::SampleNote& note, bool is_before_faults = false);

  // Median response time of the latest five tests that succeeded; nothing before the first one.
  std::optional<double> response_s() const;
  // The longest that it was before the first fault; 0 if there was no test.
  double usual_response_s() const { return usual_response_s_; }
  // Share of failures in the latest ten tests; nothing before there are ten.
  std::optional<double> failed() const;
  // Number of failed tests since the first fault.
  double all_failures() const { return all_failures_; }

 private:
  double all_failures_ = 0;
  std::deque<double> responses_;
  double usual_response_s_ = 0;
  std::deque<bool> failures_;  // true: failed. Tests of one note are in no order.
};

}  // namespace chokepoint::controller
