#include "gameday/compare/compare.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "gameday/compare/binomial.h"
#include "gameday/compare/service_bands.h"
#include "gameday/plan/service.h"
#include "gameday/plan/service_samples.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

// The recorded response time of a probe is the median of its latest five tests. So only every
// fifth value is independent, and it follows a change after three tests.
constexpr double kTestsPerMedian = 5;
constexpr double kMedianLag = 3;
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
        latency_(latency_of(observed, capability)),
        predicted_latency_(predicted_latency(prediction, capability)),
        errors_(success_ratio()) {
    // A rejected share of failures explains no outage.
    sort_unpredicted_outages(errors_ && errors_->is_inside());
    const v1::Band* band = prediction.band(capability, "outage");
    if (band == nullptr) return;
    const double outage = measure("outage").value_or(0) - chance_outage_s_;
    was_down_ = band->low() > resolution && outage > resolution;
    stayed_up_ = band->high() <= resolution && outage <= resolution;
  }

  void add_to(std::vector<Compared>& all) const {
    for (const v1::Band& band : prediction_.bands) {
      if (band.capability() != capability_ || is_auxiliary(band.measure())) continue;
      all.push_back(compared(band));
      if (band.measure() != kSlowTime) continue;
      if (std::optional<Compared> level = slow_response(all.back())) all.push_back(*level);
    }
  }

 private:
  std::optional<double> measure(std::string_view name) const {
    return measure_of(observed_, capability_, name);
  }

  // Percentiles jump with small changes, so they decide only where they change the answer: all runs
  // meet the objective, and the game day misses it with clearly slower answers.
  bool breaks_predicted_p95(const v1::Band& band) const {
    const std::optional<double> seen = measure(band.measure());
    if (!stayed_up_ || !seen || !prediction_.objectives || !is_slower(*seen, band.high()))
      return false;
    return std::ranges::any_of(*prediction_.objectives, [&](const v1::PlannedObjective& one) {
      return one.capability() == capability_ && one.measure() == band.measure() &&
             one.has_at_most() && band.high() <= one.at_most() && *seen > one.at_most();
    });
  }

  Compared compared(const v1::Band& band) const {
    const std::string& name = band.measure();
    if (name == "outage") return outage(band);
    if (name == "success_ratio" && errors_) return *errors_;
    if (name == kSlowTime) return slow_time(band);
    if (name == "response_p95" && breaks_predicted_p95(band)) {
      return {.predicted = band, .observed = measure(name)};
    }
    const bool is_edge = name == "onset" || name == "recovery_time";
    const double tolerance = band.unit() == v1::UNIT_DURATION ? resolution_ : 0;
    return {.predicted = band,
            .observed = name == kDepth ? depth_of(observed_, capability_) : measure(name),
            .tolerance_below = tolerance,
            .tolerance_above = tolerance,
            .decides = is_edge && band.share() >= 1 && was_down_ && chance_outage_s_ <= 0};
  }

  // The resolution, once for each outage that was both predicted and observed.
  double dating_error() const {
    const v1::Band* outages = prediction_.band(capability_, "outages");
    const double predicted = outages != nullptr ? outages->high() : 1;
    return resolution_ * std::max(1.0, std::min(predicted, measure("outages").value_or(1)));
  }

  bool predicts_outage() const {
    const v1::Band* band = prediction_.band(capability_, "outage");
    return band != nullptr && band->high() > 0;
  }

  Compared outage(const v1::Band& band) const {
    return {.predicted = band,
            .observed = measure("outage"),
            .tolerance_below = dating_error(),
            .tolerance_above = (predicts_outage() ? dating_error() : 0) + chance_outage_s_,
            .unpredicted_s = unpredicted_s_,
            .least_scale = resolution_};
  }

  // Over the length of the game day, which ends before its scenario does.
  std::optional<Compared> success_ratio() const {
    const double length = probed_s(observed_);
    const auto band = lost_time_band(prediction_, capability_, length);
    const auto lost = lost_time_of(observed_, capability_);
    if (!band || !lost || length <= 0) return std::nullopt;
    const double tests = length / test_s_;
    const double dating = dating_error() / length;
    // Failures that no run predicts cannot be misdated. Then only stray tests are tolerated.
    const double stray = std::max(band->high(), kStrayFailures * test_s_) / length;
    const double more = predicts_outage() ? dating : std::min(dating, stray);
    Compared one{.predicted = *prediction_.band(capability_, "success_ratio"),
                 .observed = 1 - *lost / length,
                 .tolerance_below = std::max(more, chance_above(band->high() / length, tests)),
                 .tolerance_above = std::max(dating, chance_below(band->low() / length, tests))};
    one.predicted.set_low(1 - band->high() / length);
    one.predicted.set_median(1 - band->median() / length);
    one.predicted.set_high(1 - band->low() / length);
    return one;
  }

  // When some requests fail, a few tests in a row do so by chance, and the probe reports an outage.
  // Nothing else excuses an outage that no run predicts.
  void sort_unpredicted_outages(bool allows_chance) {
    const ScatteredFailures scattered = scattered_failures(prediction_, capability_);
    const std::vector<v1::DownWindow> predicted = prediction_.windows_of(capability_);
    const double starts = std::max(1.0, scattered.length_s / test_s_);
    for (const v1::DownWindow& seen : observed_down(observed_, capability_)) {
      const auto is_predicted = [&](double margin) {
        return std::ranges::any_of(predicted, [&](const v1::DownWindow& one) {
          return one.from_s() - margin < seen.to_s() && seen.from_s() < one.to_s() + margin;
        });
      };
      if (is_predicted(0)) continue;
      const bool is_by_chance = allows_chance && scattered.share > 0 &&
                                seen.from_s() >= scattered.from_s - resolution_ &&
                                seen.to_s() <= scattered.to_s + resolution_ &&
                                starts * std::pow(scattered.share, tests_in(seen)) >= kSignificance;
      const double length = seen.to_s() - seen.from_s();
      if (is_by_chance) {
        chance_outage_s_ += length;
      } else if (!is_predicted(resolution_) && !is_among_random_outages(seen, predicted)) {
        unpredicted_s_ += length;
      }
    }
  }

  // Where the runs differ in their number of outages, chance decides when these come. A few runs
  // then do not cover all possible times.
  bool is_among_random_outages(const v1::DownWindow& seen,
                               const std::vector<v1::DownWindow>& predicted) const {
    const v1::Band* outages = prediction_.band(capability_, "outages");
    return outages != nullptr && outages->low() < outages->high() && !predicted.empty() &&
           predicted.front().from_s() < seen.to_s() && seen.from_s() < predicted.back().to_s();
  }

  // Samples also hold the failures next to an outage, so the probe's interval bounds the count.
  double tests_in(const v1::DownWindow& outage) const {
    const double length = outage.to_s() - outage.from_s();
    const double counted =
        std::max(failures_during(observed_, outage), resolution_ > 0 ? length / resolution_ : 0);
    const auto probe = prediction_.probes.find(capability_);
    if (probe == prediction_.probes.end()) return counted;
    return std::min(counted, std::round(length / (probe->second.every() * pace_of(observed_))));
  }

  Compared slow_time(const v1::Band& band) const {
    Compared one{.predicted = band,
                 .observed = latency_ ? std::optional(latency_->slow_time_s) : std::nullopt,
                 .tolerance_below = resolution_,
                 .tolerance_above = resolution_,
                 .decides = stayed_up_};
    if (!latency_ || !predicted_latency_) return one;
    const PredictedLatency& predicted = *predicted_latency_;
    const double step = std::max(predicted.step_s, observed_.samples().step_s());
    const double dating = predicted.periods * (resolution_ + step);
    const double lag =
        kMedianLag * std::min(resolution_, latency_->slow_response_s * pace_of(observed_));
    one.tolerance_above = dating;
    one.tolerance_below = dating + predicted.periods * lag;
    const double period = predicted.any_late_s;
    if (period > 0) {
      // While only the tail is late, at most half of the medians are.
      const double most = (predicted.most_late_s + period) / 2;
      const double medians = period / (kTestsPerMedian * test_s_);
      one.tolerance_above =
          most - band.high() + std::max(dating, period * chance_above(most / period, medians));
      one.tolerance_below =
          std::max(one.tolerance_below, period * chance_below(band.low() / period, medians));
    }
    one.tolerance_below += latency_->late_time_s - latency_->slow_time_s;
    return one;
  }

  // How slow the slow answers were. A scenario only estimates the usual response time, so the band
  // starts from the observed one. Only a clear difference (is_slower) is outside.
  std::optional<Compared> slow_response(const Compared& slow_time) const {
    if (!latency_ || !predicted_latency_ || latency_->slow_time_s <= 0) return std::nullopt;
    const double shift = std::max(0.0, latency_->usual_s - predicted_latency_->usual_s);
    const double low = predicted_latency_->fastest_s + shift;
    const double high = predicted_latency_->slowest_s + shift;
    Compared one{.predicted = slow_time.predicted,
                 .observed = latency_->slow_response_s,
                 .tolerance_below = std::max(low / 2, kClearlySlower),
                 .tolerance_above = std::max(high, kClearlySlower),
                 .decides = stayed_up_ &&
                            latency_->slow_time_s > resolution_ + observed_.samples().step_s()};
    one.predicted.set_measure(kSlowResponse);
    one.predicted.set_low(low);
    one.predicted.set_median((low + high) / 2);
    one.predicted.set_high(high);
    return one;
  }

  const Prediction& prediction_;
  const v1::RunRecord& observed_;
  const std::string& capability_;
  double resolution_;
  double test_s_;
  std::optional<Latency> latency_;
  std::optional<PredictedLatency> predicted_latency_;
  std::optional<Compared> errors_;
  double chance_outage_s_ = 0;
  double unpredicted_s_ = 0;
  bool was_down_ = false;   // long enough to be seen, in each run and in the game day
  bool stayed_up_ = false;  // as far as can be seen, in each run and in the game day
};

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
  return !decides || (unpredicted_s <= 0 && outside_by() <= tolerance());
}

bool Compared::is_worse() const {
  if (is_inside() || !observed) return false;
  if (unpredicted_s > 0) return true;
  if (predicted.measure() == "success_ratio") return *observed < predicted.low();
  return predicted.measure() != "onset" && *observed > predicted.high();
}

double Compared::outside_by() const { return observed ? beyond(predicted, *observed) : 0; }

double Compared::normalised_error() const {
  const double half = (predicted.high() - predicted.low()) / 2 + tolerance();
  const double off = std::max(outside_by(), unpredicted_s);
  return off <= 0 ? 0 : off / std::max({half, least_scale, 1e-9});
}

std::vector<Compared> compare(const Prediction& prediction, const Resolutions& resolutions,
                              const v1::RunRecord& observed) {
  std::vector<Compared> all;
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
  if (compared.unpredicted_s > 0 && band.high() > 0 &&
      compared.outside_by() <= compared.tolerance()) {
    return fmt::format("{}: outage of {} at a time when no run predicts one", band.capability(),
                       text(compared.unpredicted_s));
  }
  return fmt::format("{}: {} of {}, predicted {}", band.capability(), band.measure(),
                     compared.observed ? text(*compared.observed) : "nothing",
                     text(band.low()) == text(band.high())
                         ? text(band.low())
                         : fmt::format("{} to {}", text(band.low()), text(band.high())));
}

}  // namespace chokepoint::controller
