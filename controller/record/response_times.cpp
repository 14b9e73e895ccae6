#include "controller/record/response_times.h"

#include <algorithm>

namespace chokepoint::controller {

void ResponseTimes::add(const v1::SampleNote& note, double at_s) {
  // The first note comes at second 0, with the tests of the steady state.
  constexpr double kShortestSpan = 1e-3;
  const double span = std::max(at_s - previous_s_, kShortestSpan);
  previous_s_ = at_s;
  tests_ += note.asked();
  for (const float seconds : note.response_s()) {
    responses_.push_back({.seconds = seconds, .weight = span / std::max(note.asked(), 1U)});
  }
}

std::optional<double> ResponseTimes::percentile(double share) const {
  if (responses_.empty()) return std::nullopt;
  std::vector<Response> sorted = responses_;
  std::ranges::sort(sorted, {}, &Response::seconds);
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
