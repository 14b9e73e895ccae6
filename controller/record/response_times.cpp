#include "controller/record/response_times.h"

#include <algorithm>

namespace chokepoint::controller {

void ResponseTimes::add(const v1::SampleNote& note, double at_s) {
  // The first note comes at second 0, with the tests of the steady state.
  constexpr double kShortestSpan = 1e-3;
  const double span = std::max(at_s - previous_s_, kShortestSpan);
  previous_s_ = at_s;
  const bool is_steady_check = tests_ == 0;
  tests_ += note.asked();
  double busy_s = 0;
  for (const float seconds : note.response_s()) {
    responses_.push_back({.seconds = seconds,
                          .weight = span / std::max(note.asked(), 1U),
                          .is_steady_check = is_steady_check});
    busy_s += seconds;
  }
  // One test at a time can have begun at most one period before the previous note. A note without
  // `longest_s` comes from a probe whose tests never overlap.
  constexpr double kLongestPeriod = 1.5;
  if (note.has_longest_s() && !is_steady_check && busy_s > span + kLongestPeriod) overlaps_ = true;
}

std::optional<double> ResponseTimes::percentile(double share) const {
  if (responses_.empty()) return std::nullopt;
  std::vector<Response> sorted = responses_;
  std::ranges::sort(sorted, {}, &Response::seconds);
  for (Response& response : sorted) {
    if (overlaps_ && !response.is_steady_check) response.weight = 1;
  }
  double total = 0;
  for (const Response& response : sorted) total += response.weight;
  double below = 0;
  for (const Response& response : sorted) {
    below += response.weight;
    if (below >= share * total) return response.seconds;
  }
  return sorted.back().seconds;
}

std::optional<double> ResponseTimes::success_ratio() const {
  if (tests_ == 0) return std::nullopt;
  return static_cast<double>(responses_.size()) / static_cast<double>(tests_);
}

}  // namespace chokepoint::controller
