#include "gameday/verdict/compare.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "gameday/plan/service/service.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/binomial.h"
#include "gameday/verdict/blind_probes.h"
#include "gameday/verdict/compare_responses.h"
#include "gameday/verdict/promise.h"
#include "gameday/verdict/service_bands.h"
#include "gameday/verdict/tolerances.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

// Requests that are in flight when a fault starts or ends can fail, also with a right model.
constexpr double kStrayFailures = 3;

double beyond(const v1::Band& band, double value) {
  return std::max({0.0, band.low() - value, value - band.high()});
}

class CapabilityComparison {
 public:
  CapabilityComparison(const Prediction& prediction, const v1::RunRecord& observed,
                       const std::string& capability, double resolution)
      : prediction_(prediction),
        observed_(observed),
        capability_(capability),
        resolution_(resolution),
        test_s_(seconds_per_test(observed, capability)),
        predicted_down_(prediction.windows_of(capability)),
        observed_down_(observed_down(observed, capability)),
        promise_(promise_of(prediction, capability)),
        known_s_(known_until_s(prediction, observed)),
        predicted_lost_(lost_time_band(prediction, capability, known_s_)),
        observed_lost_(lost_time_of(observed, capability)) {}

  void add_to(std::vector<Compared>& all) const {
    for (const v1::Band& band : prediction_.bands) {
      if (band.capability() != capability_ || is_auxiliary(band.measure())) continue;
      if (band.measure() == "outage") {
        add_downtime(band, all);
      } else if (band.measure() != kAddedMedian.measure && band.measure() != kAddedTail.measure) {
        all.push_back(information(band));
      }
      if (band.measure() != kSlowTime) continue;
      if (const std::optional<Compared> level = slow_response(band)) all.push_back(*level);
    }
    for (Compared& one :
         compare_responses(prediction_, promise_, observed_, capability_, resolution_))
      all.push_back(std::move(one));
  }

 private:
  std::optional<double> measure(std::string_view name) const {
    return measure_of(observed_, capability_, name);
  }

  double predicted_outages() const {
    const v1::Band* outages = prediction_.band(capability_, "outages");
    return std::max(1.0, outages != nullptr ? outages->high() : 1);
  }

  // The resolution, once for each outage that was both predicted and observed.
  double dating_error() const {
    return resolution_ * std::clamp(measure("outages").value_or(1), 1.0, predicted_outages());
  }

  // A test can wait out a silent target, so its wait may hide an outage. A crashed target refuses
  // at once, and then a slow test must not excuse that the predicted failures are absent.
  double dating_error_below(const v1::Band& band) const {
    const auto is_crash = [](const v1::Injection& one) { return one.state() == v1::STATE_DOWN; };
    if (!std::ranges::all_of(observed_.injections(), is_crash)) return dating_error();
    return std::min(dating_error(),
                    std::max(band.low() / 2, kStragglerSeconds * pace_of(observed_)));
  }

  // The margin at one end of a band of downtime. The share of successes and the recovery must both
  // be right, and a long fault must not excuse an outage that is absent or twice as long.
  double margin_at(double predicted_s) const {
    const double period_s = std::max(fault_period_of(observed_).length_s(), predicted_s);
    return std::min(
        {kShareTolerance * period_s, recovery_tolerance_s(predicted_s), predicted_s / 3});
  }

  // A run that ends in an outage says nothing about its length, nor does a game day that does.
  Compared with_open_ends(Compared one) const {
    const double horizon = prediction_.horizon_s;
    const bool is_lasting = !predicted_down_.empty() && predicted_down_.back().to_s() >= horizon;
    for (const v1::DownWindow& seen : observed_down_) {
      if (is_lasting)
        one.tolerance_above += std::max(0.0, seen.to_s() - std::max(horizon, seen.from_s()));
    }
    const bool is_still_down =
        is_whole(observed_) &&
        (std::ranges::count(observed_.game_day().recovery().not_back(), capability_) > 0 ||
         (!observed_down_.empty() && observed_down_.back().to_s() >= observed_.horizon_s()));
    const bool has_reached_band = one.observed >= one.predicted.low() - one.tolerance_below;
    one.is_open = is_still_down && !(is_lasting && has_reached_band);
    return one;
  }

  Compared outage(const v1::Band& band) const {
    double unpredicted_s = 0;
    for (const v1::DownWindow& seen : observed_down_) {
      const auto is_near = [&](const v1::DownWindow& one) {
        return one.from_s() - resolution_ < seen.to_s() && seen.from_s() < one.to_s() + resolution_;
      };
      if (std::ranges::none_of(predicted_down_, is_near))
        unpredicted_s += seen.to_s() - seen.from_s();
    }
    // A run is also down while a few of its requests succeed, but a probe is not.
    const double least_s = predicted_lost_
                               ? std::clamp(predicted_lost_->low(), band.low() * 3 / 4, band.low())
                               : band.low();
    return with_open_ends(
        {.predicted = band,
         .observed = measure("outage"),
         .tolerance_below = std::max(band.low() - least_s, margin_at(band.low())) +
                            dating_error_below(band) + unnoticed_s(observed_, capability_),
         .tolerance_above = band.high() > 0 ? margin_at(band.high()) + dating_error() : 0,
         .decides = true,
         .unpredicted_s = unpredicted_s,
         .least_scale = resolution_});
  }

  // Probes only sample the requests, so their failures have a sampling error.
  Compared lost_time(const v1::Band& band) const {
    const double tests = known_s_ / test_s_;
    const double noise_s = healthy_failure_share(observed_, capability_) * known_s_;
    const double fewer_s = known_s_ * chance_below(band.low() / known_s_, tests);
    const double more_s = known_s_ * chance_above((band.high() + noise_s) / known_s_, tests);
    const double stray_s = std::min(dating_error(), kStrayFailures * test_s_);
    // Failures that no run predicts cannot be misdated.
    const double misdated_s = std::min(dating_error(), band.high());
    return with_open_ends(
        {.predicted = band,
         .observed = observed_lost_ ? observed_lost_ : measure("outage"),
         .tolerance_below = unnoticed_s(observed_, capability_) +
                            std::max({margin_at(band.low()) + stray_s,
                                      std::min(misdated_s, dating_error_below(band)), fewer_s}),
         .tolerance_above =
             noise_s + std::max({margin_at(band.high()) + stray_s, misdated_s, more_s}),
         .decides = true});
  }

  // Whether the observed failures were anything else than one solid outage.
  bool has_scattered_failures() const {
    if (!observed_lost_) return false;
    const double outside_s = *observed_lost_ - measure("outage").value_or(0);
    return observed_down_.size() > 1 ||
           (observed_.has_game_day() ? outside_s : std::abs(outside_s)) > kStrayFailures * test_s_;
  }

  void add_downtime(const v1::Band& outage_band, std::vector<Compared>& all) const {
    Compared& length = all.emplace_back(outage(outage_band));
    if (!predicted_lost_ || known_s_ <= 0) return;
    v1::Band lost = *predicted_lost_;
    if (promise_.downtime && promise_.downtime->measure() == kLostTime) {
      length.decides = false;
    } else if (has_scattered_failures()) {
      // The length of a solid outage gives both the recovery and the share of successes. Here it
      // gives only the recovery, and the failed tests must add up to the promised outage too.
      lost.set_low(std::min(lost.low(), outage_band.low()));
      lost.set_high(std::max(lost.high(), outage_band.high()));
      const double recovery_s = recovery_tolerance_s(length.observed.value_or(0));
      length.tolerance_below += recovery_s - margin_at(outage_band.low());
      length.tolerance_above +=
          recovery_s - margin_at(outage_band.high()) + lost.high() - outage_band.high();
    } else {
      return;
    }
    all.push_back(lost_time(lost));
  }

  Compared information(const v1::Band& band) const {
    const std::string& name = band.measure();
    Compared one{.predicted = band, .observed = measure(name), .least_scale = resolution_};
    if (name == kDepth) one.observed = depth_of(observed_, capability_);
    if (name == kSlowTime) one.observed = slow_time_of(observed_, capability_);
    if (name != "success_ratio" || !predicted_lost_ || !observed_lost_ || known_s_ <= 0) return one;
    one.observed = 1 - *observed_lost_ / known_s_;
    one.predicted.set_low(1 - predicted_lost_->high() / known_s_);
    one.predicted.set_median(1 - predicted_lost_->median() / known_s_);
    one.predicted.set_high(1 - predicted_lost_->low() / known_s_);
    return one;
  }

  // How slow the slow answers were. A scenario only estimates the usual response time, so the band
  // starts from the observed one.
  std::optional<Compared> slow_response(const v1::Band& slow_time) const {
    const std::optional<Latency> latency = latency_of(observed_, capability_);
    const std::optional<PredictedLatency> predicted = predicted_latency(prediction_, capability_);
    if (!latency || !predicted || latency->slow_time_s <= 0) return std::nullopt;
    const double shift = std::max(0.0, latency->usual_s - predicted->usual_s);
    Compared one{.predicted = slow_time,
                 .observed = latency->slow_response_s,
                 .least_scale = kClearlySlower};
    one.predicted.set_measure(kSlowResponse);
    one.predicted.set_low(predicted->fastest_s + shift);
    one.predicted.set_high(predicted->slowest_s + shift);
    one.predicted.set_median((one.predicted.low() + one.predicted.high()) / 2);
    return one;
  }

  const Prediction& prediction_;
  const v1::RunRecord& observed_;
  const std::string& capability_;
  double resolution_;
  double test_s_;
  std::vector<v1::DownWindow> predicted_down_;
  std::vector<v1::DownWindow> observed_down_;
  Promise promise_;
  double known_s_;
  std::optional<v1::Band> predicted_lost_;
  std::optional<double> observed_lost_;
};

std::string measure_phrase(const std::string& measure) {
  if (measure == kLostTime) return "failed tests equal to an outage of";
  if (measure == kAddedMedian.measure) return "median response time rose by";
  if (measure == kAddedTail.measure) return "p95 response time rose by";
  return measure + " of";
}

}  // namespace

double resolution_of(const v1::GameDayPlan& plan, const std::string& capability) {
  const auto probe = plan.deployment().probes().find(capability);
  if (probe == plan.deployment().probes().end()) return 0;
  return (probe->second.every() + probe->second.timeout()) * plan.pace();
}

Resolutions resolutions_of(const v1::GameDayPlan& plan) {
  Resolutions resolutions;
  for (const auto& [capability, probe] : plan.deployment().probes()) {
    resolutions[capability] = resolution_of(plan, capability);
  }
  return resolutions;
}

double Compared::tolerance() const {
  return observed && *observed < predicted.low() ? tolerance_below : tolerance_above;
}

bool Compared::is_inside() const {
  return is_open ? !is_worse() : !decides || outside_by() <= tolerance();
}

bool Compared::is_worse() const {
  return decides && observed && *observed > predicted.high() + tolerance_above;
}

double Compared::outside_by() const { return observed ? beyond(predicted, *observed) : 0; }

double Compared::normalised_error() const {
  const double half = (predicted.high() - predicted.low()) / 2 + tolerance();
  const double off = outside_by();
  return off <= 0 ? 0 : off / std::max({half, least_scale, 1e-9});
}

std::vector<Compared> compare(const Prediction& prediction, const Resolutions& resolutions,
                              const v1::RunRecord& observed) {
  std::vector<Compared> all;
  if (prediction.is_absent) return all;
  for (const auto& [capability, resolution] : resolutions) {
    CapabilityComparison(prediction, observed, capability, resolution).add_to(all);
  }
  return all;
}

std::vector<Compared> compare(const v1::GameDayPlan& plan, const v1::RunRecord& observed) {
  Resolutions resolutions = resolutions_of(plan);
  for (const auto& [capability, resolution] : observed.game_day().resolution_s())
    resolutions[capability] = resolution;
  return compare(prediction_of(plan), resolutions, observed);
}

std::string rounded_text(double value, v1::Unit unit) {
  if (value == 0 || !std::isfinite(value)) return readable_quantity(value, unit);
  // The digits of a share near 1 are those of its distance from 1.
  const bool is_near_one = unit == v1::UNIT_RATIO && value > 0.99 && value < 1;
  const double size = is_near_one ? 10 * (1 - value) : std::abs(value);
  const double scale = std::pow(10, 2 - std::floor(std::log10(size)));
  return readable_quantity(std::round(value * scale) / scale, unit);
}

std::string text_of(const Compared& compared) {
  const auto text = [&](double value) { return rounded_text(value, compared.predicted.unit()); };
  const v1::Band& band = compared.predicted;
  return fmt::format("{}: {} {}, predicted {}", band.capability(), measure_phrase(band.measure()),
                     compared.observed ? text(*compared.observed) : "nothing",
                     text(band.low()) == text(band.high())
                         ? text(band.low())
                         : fmt::format("{} to {}", text(band.low()), text(band.high())));
}

}  // namespace chokepoint::controller
