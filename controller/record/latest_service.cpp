#include "controller/record/latest_service.h"

#include <algorithm>
#include <vector>

namespace chokepoint::controller {
namespace {

constexpr std::size_t kResponses = 5;
constexpr std::size_t kTests = 10;

}  // namespace

void LatestService::add(const v1::SampleNote& note, bool is_before_faults) {
  for (const float response : note.response_s()) responses_.push_back(response);
  while (responses_.size() > kResponses) responses_.pop_front();
  if (is_before_faults) {
    usual_response_s_ = std::max(usual_response_s_, response_s().value_or(0));
  }
  if (!is_before_faults) all_failures_ += note.asked() - std::min(note.asked(), note.succeeded());
  // A whole number of tests that a second can hold, whoever wrote the note.
  const std::uint32_t asked = std::min<std::uint32_t>(note.asked(), 1000);
  for (std::uint32_t i = 0; i < asked; ++i) failures_.push_back(i >= note.succeeded());
  while (failures_.size() > kTests) failures_.pop_front();
}

std::optional<double> LatestService::response_s() const {
  if (responses_.empty()) return std::nullopt;
  std::vector<double> sorted(responses_.begin(), responses_.end());
  std::sort(sorted.begin(), sorted.end());
  return sorted[sorted.size() / 2];
}

std::optional<double> LatestService::failed() const {
  if (failures_.size() < kTests) return std::nullopt;
  return static_cast<double>(std::count(failures_.begin(), failures_.end(), true)) / kTests;
}

}  // namespace chokepoint::controller
