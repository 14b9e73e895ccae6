#include "gameday/verdict/service_bands.h"

#include <algorithm>
#include <numbers>

#include "gameday/plan/service/service.h"
#include "gameday/verdict/observation.h"

namespace chokepoint::controller {
namespace {

v1::Band duration_band(const std::string& capability, const char* measure, double low,
                       double median, double high) {
  v1::Band band;
  band.set_capability(capability);
  band.set_measure(measure);
  band.set_low(low);
  band.set_median(median);
  band.set_high(high);
  band.set_share(1);
  band.set_unit(v1::UNIT_DURATION);
  return band;
}

double span_of(const v1::ServiceLevel& level) { return level.to_s() - level.from_s(); }

// The share of all predicted failures that come before a time.
double failures_before(const std::vector<v1::ServiceLevel>& levels, double until_s) {
  double before = 0;
  double all = 0;
  for (const v1::ServiceLevel& level : levels) {
    all += level.failed() * span_of(level);
    before += level.failed() * std::max(0.0, std::min(level.to_s(), until_s) - level.from_s());
  }
  return all > 0 ? before / all : 1;
}

// The first response time, which is from before the faults; 0 without any.
double usual_level(const std::vector<v1::ServiceLevel>& levels) {
  for (const v1::ServiceLevel& level : levels) {
    if (level.response_s() > 0) return level.response_s();
  }
  return 0;
}

double high_or(const v1::Band* band, double otherwise) {
  return band != nullptr ? band->high() : otherwise;
}

}  // namespace

double known_until_s(const Prediction& prediction, const v1::RunRecord& observed) {
  const bool is_back = is_whole(observed) && observed.game_day().recovery().users_are_back();
  return std::max(probed_s(observed), is_back ? prediction.horizon_s : 0);
}

std::optional<v1::Band> lost_time_band(const Prediction& prediction, const std::string& capability,
                                       double until_s) {
  const v1::Band* ratio = prediction.band(capability, "success_ratio");
  if (ratio == nullptr) return std::nullopt;
  const v1::Band* first_try = prediction.band(capability, kFirstTrySuccess);
  const double worst = std::min(ratio->low(), first_try != nullptr ? first_try->low() : 1);
  const double scale =
      prediction.horizon_s * failures_before(prediction.levels_of(capability), until_s);
  const auto lost = [&](double success) { return std::min(until_s, (1 - success) * scale); };
  return duration_band(capability, kLostTime, lost(ratio->high()), lost(ratio->median()),
                       lost(worst));
}

std::optional<v1::Band> added_delay_band(const Prediction& prediction,
                                         const std::string& capability, double period_s) {
  if (const v1::Band* band = prediction.band(capability, kAddedDelay)) return *band;
  // Without that band there are only the levels, which are rounded up by at most the root of 2.
  const std::vector<v1::ServiceLevel> levels = prediction.levels_of(capability);
  const double usual = usual_level(levels);
  if (usual <= 0) return std::nullopt;
  double high = 0;
  for (const v1::ServiceLevel& level : levels) {
    high += std::max(0.0, level.response_s() - usual) * span_of(level) / period_s;
  }
  const double low = high / std::numbers::sqrt2;
  return duration_band(capability, kAddedDelay, low, (low + high) / 2, high);
}

std::optional<PredictedLatency> predicted_latency(const Prediction& prediction,
                                                  const std::string& capability) {
  const std::vector<v1::ServiceLevel> levels = prediction.levels_of(capability);
  PredictedLatency latency{.usual_s = usual_level(levels)};
  if (latency.usual_s <= 0) return std::nullopt;
  std::optional<double> fastest;
  for (const v1::ServiceLevel& level : levels) {
    latency.slowest_s = std::max(latency.slowest_s, level.response_s());
    if (!is_late(level.response_s(), latency.usual_s)) continue;
    fastest = std::min(fastest.value_or(level.response_s()), level.response_s());
  }
  latency.fastest_s = fastest.value_or(latency.usual_s) / std::numbers::sqrt2;
  latency.slowest_s =
      std::max({latency.slowest_s, high_or(prediction.band(capability, kTailResponse), 0),
                high_or(prediction.band(capability, "response_p95"), 0)});
  return latency;
}

}  // namespace chokepoint::controller
