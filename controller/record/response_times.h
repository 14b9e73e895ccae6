#pragma once
// The response times of one probe over a game day. A test is weighted by the time that it stands
// for, because a probe that must wait sends fewer tests while answers are slow. Tests that overlap
// keep their pace, so they all weigh the same, however many end together.

#include <cstdint>
#include <optional>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"

namespace chokepoint::controller {

class ResponseTimes {
 public:
  // The tests that ended since the previous call, or since second 0.
  void add(const v1::SampleNote& note, double at_s);

  // Of the tests that succeeded; absent without one.
  std::optional<double> percentile(double share) const;
  // Unweighted; absent without a test.
  std::optional<double> success_ratio() const;

 private:
  struct Response {
    double seconds;
    double weight;
    bool is_steady_check;
  };

  std::vector<Response> responses_;
  std::uint64_t tests_ = 0;
  double previous_s_ = 0;
  bool overlaps_ = false;
};

}  // namespace chokepoint::controller
