#include "gameday/learn/observation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <memory>
#include <utility>

#include "analysis/judge/record/played_design.h"
#include "gameday/learn/corrections.h"
#include "gameday/learn/played_part.h"
#include "gameday/learn/staging_load.h"
#include "gameday/plan/objectives.h"
#include "gameday/plan/service/bands.h"
#include "gameday/plan/service/median.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/compare.h"
#include "gameday/verdict/observation.h"
#include "gameday/verdict/predicted_verdict.h"
#include "gameday/verdict/tolerances.h"
#include "scenarios/model/corrections.h"

namespace chokepoint::controller {
namespace {

std::vector<Residual> compare_healthy(const v1::Baseline& baseline, const Runs& runs) {
  std::vector<Residual> residuals;
  for (const v1::CapabilityBaseline& seen : baseline.capabilities()) {
    const auto add = [&](const char* measure, const char* words, const Estimate& observed,
                         double tolerance, v1::Unit unit) {
      std::vector<double> simulated;
      for (const v1::RunRecord& run : runs) {
        if (const auto value = measure_of(run, seen.capability(), measure))
          simulated.push_back(*value);
      }
      if (simulated.empty()) return;
      Residual& one = residuals.emplace_back(residual_of(observed, simulated, tolerance));
      one.capability = seen.capability();
      one.measure = measure;
      one.text = fmt::format("{}: {} {}", seen.capability(), words,
                             contrast_text(observed.value, simulated, unit));
    };
    const Estimate time = median_estimate({seen.response_s().begin(), seen.response_s().end()});
    add("response_p50", "answers take", time, response_tolerance_s(time.value), v1::UNIT_DURATION);
    add("success_ratio", "the success rate is", {1, 1, 1}, kShareTolerance, v1::UNIT_RATIO);
  }
  return residuals;
}

Residual residual_from(const Compared& compared, double observed) {
  const v1::Band& band = compared.predicted;
  const double scale = std::max(compared.tolerance(), response_tolerance_s(0));
  const double outside = compared.outside_by() / scale;
  return {.capability = band.capability(),
          .measure = band.measure(),
          .is_met = compared.is_inside(),
          .outside = compared.is_inside() ? std::min(1.0, outside) : std::max(1.0, outside),
          .offset = (observed - band.median()) / scale,
          .spread = (band.high() - band.low()) / scale,
          .text = text_of(compared)};
}

std::vector<Residual> compare_day(const v1::RunRecord& day, bool was_whole,
                                  const v1::Scenario& scenario, const Runs& runs) {
  const Resolutions resolutions = resolutions_of(day);
  std::vector<Residual> residuals = compare_figures(day, runs);
  // A wrong figure already explains a wrong verdict.
  if (!day.game_day().has_objectives() || !std::ranges::all_of(residuals, &Residual::is_met))
    return residuals;
  v1::Deployment probed;
  for (const auto& [capability, resolution] : resolutions) (*probed.mutable_probes())[capability];
  Prediction prediction = prediction_of(runs);
  prediction.objectives = planned_objectives(scenario, scenario, probed, runs);
  for (const VerdictSurprise& one : verdict_surprises(prediction, day, was_whole)) {
    if (!was_whole && !one.is_worse) continue;
    residuals.push_back(
        {.capability = one.capability,
         .measure = kVerdictMeasure,
         .is_met = false,
         .outside = 1,
         .offset = one.is_worse ? 1.0 : -1.0,
         .text = one.text + (was_whole ? "" : "; the day was too short to give a figure")});
  }
  return residuals;
}

}  // namespace

std::vector<Residual> compare_figures(const v1::RunRecord& day, const Runs& runs) {
  std::vector<Residual> residuals;
  for (const Compared& one : compare(prediction_of(runs), resolutions_of(day), day)) {
    if (one.decides && one.observed) residuals.push_back(residual_from(one, *one.observed));
  }
  return residuals;
}

Estimate median_estimate(std::vector<double> values) {
  std::ranges::sort(values);
  const auto count = static_cast<double>(values.size());
  const auto outside = static_cast<std::size_t>(std::max(0.0, count / 2 - std::sqrt(count)));
  return {median_of(values), values[outside], values[values.size() - 1 - outside]};
}

Residual residual_of(const Estimate& observed, std::vector<double> simulated, double tolerance) {
  std::ranges::sort(simulated);
  const double nearest = std::clamp(observed.value, simulated.front(), simulated.back());
  const double noise =
      nearest > observed.value ? observed.most - observed.value : observed.value - observed.least;
  const double scale = tolerance + noise;
  const double outside = std::abs(observed.value - nearest) / scale;
  return {.is_met = outside <= 1,
          .outside = outside,
          .offset = (observed.value - median_of(simulated)) / scale,
          .spread = (simulated.back() - simulated.front()) / scale};
}

std::string contrast_text(double observed, const std::vector<double>& simulated, v1::Unit unit) {
  const auto [low, high] = std::ranges::minmax(simulated);
  // The difference of two equal times is not exactly 0.
  const auto shown = [unit](double value) { return rounded_text(value < 1e-9 ? 0 : value, unit); };
  std::string band = shown(low);
  if (band != shown(high)) band += " to " + shown(high);
  return fmt::format("{} in staging, and {} in the simulation", rounded_text(observed, unit), band);
}

std::optional<Observation> healthy_observation(const v1::Baseline& baseline) {
  v1::Baseline timed;
  for (const v1::CapabilityBaseline& one : baseline.capabilities()) {
    if (one.response_s_size() >= kFewestAnswers) *timed.add_capabilities() = one;
  }
  if (timed.capabilities().empty()) return std::nullopt;
  return Observation{.source = Observation::Source::healthy,
                     .title = "the healthy system",
                     .baseline = timed,
                     .stage =
                         [](v1::Scenario& design) {
                           design = without_faults(std::move(design));
                           return true;
                         },
                     .compare = [timed](const v1::Scenario&,
                                        const Runs& runs) { return compare_healthy(timed, runs); }};
}

v1::Baseline baseline_in(const v1::RunRecord& record) {
  v1::Baseline baseline = record.game_day().baseline();
  if (!baseline.capabilities().empty()) return baseline;
  baseline.set_measured_at(record.game_day().started_at());
  const double until_s =
      record.injections().empty() ? record.horizon_s() : record.injections(0).at_s();
  for (const auto& [capability, resolution] : resolutions_of(record)) {
    v1::CapabilityBaseline& one = *baseline.add_capabilities();
    one.set_capability(capability);
    const ServiceSamples samples(record, capability);
    for (int i = 0; i < samples.size() && (i + 1) * record.samples().step_s() <= until_s; ++i) {
      if (samples.response_s(i) > 0) one.add_response_s(static_cast<float>(samples.response_s(i)));
    }
  }
  return baseline;
}

v1::Baseline baseline_in(const v1::Measurement& measurement) {
  if (measurement.has_baseline()) return measurement.baseline();
  std::map<std::string, v1::CapabilityBaseline> by_name;
  for (const v1::ListedTrial& listed : measurement.trials()) {
    for (const v1::ProbeTest& test : listed.observation().tests()) {
      if (test.is_good() && test.at_s() + test.took_s() < listed.observation().from_s())
        by_name[test.capability()].add_response_s(static_cast<float>(test.took_s()));
    }
  }
  v1::Baseline baseline;
  for (auto& [capability, one] : by_name) {
    one.set_capability(capability);
    *baseline.add_capabilities() = std::move(one);
  }
  return baseline;
}

Observation game_day_observation(const v1::RunRecord& record) {
  const v1::GameDayOrigin& origin = record.game_day();
  Observation day{.id = origin.id(),
                  .title = fmt::to_string(fmt::join(sim::planned_faults(record), " and ")),
                  .overrides = {record.overrides().begin(), record.overrides().end()}};
  if (day.title.empty()) day.title = "no fault";
  for (const v1::Correction& correction : origin.corrections()) {
    if (moves_copies(correction) || adds_load(correction)) continue;
    for (const std::string& change : correction.overrides()) std::erase(day.overrides, change);
  }
  if (record.has_game_day()) day.fault_seed = record.seed();
  if (record.has_fault_seed()) day.fault_seed = record.fault_seed();
  if (origin.has_prediction())
    day.was_met = origin.prediction().result() == v1::GameDayVerdict::RESULT_MET;
  const PlayedPart part = played_part(record);
  day.is_cut_short = part.until_s.has_value();
  day.stage = [part, watched_s = record.horizon_s()](v1::Scenario& design) {
    // The plan's horizon fitted its own prediction, and the real recovery may have come later.
    design.set_horizon(std::max(design.horizon(), watched_s));
    design.clear_expect();
    clear_fault_ranges(design);
    design = limited_to(part, std::move(design));
    return true;
  };
  day.compare = [played = std::make_shared<const v1::RunRecord>(as_played(record)),
                 was_whole = part == PlayedPart{}](const v1::Scenario& scenario, const Runs& runs) {
    return compare_day(*played, was_whole, scenario, runs);
  };
  return day;
}

}  // namespace chokepoint::controller
