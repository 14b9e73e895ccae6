#include "gameday/verdict/comparison.h"

#include <algorithm>
#include <cmath>

#include "gameday/plan/service/bands.h"
#include "gameday/plan/service/service.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/compare.h"
#include "gameday/verdict/observation.h"
#include "gameday/verdict/score.h"
#include "gameday/verdict/service_bands.h"
#include "gameday/verdict/verdicts.h"
#include "scenarios/model/needs.h"

namespace chokepoint::controller {
namespace {

constexpr double kNoticeableDelay = 0.1;  // seconds

// Of errors in time. It is set by whoever made the game day and not by what came of it, since a
// scale that depends on the outcome would reward bands that are too low.
double scale_of(const v1::RunRecord& record) {
  double scale = fault_period_of(record).length_s();
  for (const auto& [capability, resolution] : record.game_day().resolution_s()) {
    scale = std::max(scale, resolution);
  }
  return scale;
}

// Delays count by their ratio, and those far below kNoticeableDelay hardly at all.
double delay_magnitude(double delay_s) { return std::log10(1 + delay_s / kNoticeableDelay); }

struct Score {
  double outage = 0;
  double errors = 0;
  double latency = 0;

  double sum() const { return outage + errors + latency; }
};

// Answers around an outage are slow because of it, so their times say nothing of their own.
std::optional<Latency> scored_latency(const v1::RunRecord& observed, const std::string& capability,
                                      double resolution) {
  if (measure_of(observed, capability, "outage").value_or(0) > resolution) return std::nullopt;
  return latency_of(observed, capability);
}

Score score_of(const Prediction& prediction, const v1::RunRecord& observed,
               const std::string& capability, double resolution) {
  const double scale = scale_of(observed);
  const double known_s = known_until_s(prediction, observed);
  Score score;
  score.outage = seconds_wrong(prediction.windows_of(capability),
                               observed_down(observed, capability), known_s) /
                 scale;
  const auto lost = lost_time_of(observed, capability);
  if (const auto band = lost_time_band(prediction, capability, known_s); band && lost) {
    score.errors =
        quantile_score(band->low(), band->median(), band->high(), prediction.runs, *lost) / scale;
  }
  const auto latency = scored_latency(observed, capability, resolution);
  if (const auto band = added_delay_band(prediction, capability, scale); band && latency) {
    score.latency = quantile_score(delay_magnitude(band->low()), delay_magnitude(band->median()),
                                   delay_magnitude(band->high()), prediction.runs,
                                   delay_magnitude(latency->added_delay_s));
  }
  return score;
}

// Of the sum of a noisy series, from its successive differences (von Neumann's estimator).
double variance_of_sum(const std::vector<double>& series) {
  double variance = 0;
  for (std::size_t i = 1; i < series.size(); ++i) {
    variance += (series[i] - series[i - 1]) * (series[i] - series[i - 1]) / 2;
  }
  return variance;
}

// Of the scores for errors and latency, because a probe samples only some requests.
double sampling_variance(const v1::RunRecord& observed, const std::string& capability,
                         double resolution) {
  const ServiceSamples samples(observed, capability);
  const double weight = observed.samples().step_s() / scale_of(observed);
  std::vector<double> failed;
  for (int i = 0; i < samples.size(); ++i) {
    if (const auto share = samples.failed(i)) failed.push_back(*share);
  }
  double variance = variance_of_sum(failed) * weight * weight;
  if (const auto latency = scored_latency(observed, capability, resolution)) {
    const double error = std::sqrt(variance_of_sum(samples.median_series())) * weight;
    const double change =
        delay_magnitude(latency->added_delay_s + error) - delay_magnitude(latency->added_delay_s);
    variance += change * change;
  }
  return variance;
}

void add_series(const Prediction& prediction, const v1::RunRecord& day,
                v1::ComparedCapability& capability) {
  const std::string& name = capability.capability();
  for (const v1::DownWindow& one : prediction.windows_of(name)) {
    *capability.add_predicted_down() = one;
  }
  for (const v1::DownWindow& one : observed_down(day, name)) *capability.add_observed_down() = one;
  for (const v1::ServiceLevel& one : prediction.levels_of(name)) {
    if (one.from_s() < day.horizon_s()) *capability.add_predicted_service() = one;
  }
  for (const v1::ServiceLevel& one : observed_service(day, name)) {
    *capability.add_observed_service() = one;
  }
}

// By more than a quarter of their size, or of their distance from 100 %.
bool differs_clearly(const v1::Band& one, const v1::Band& other) {
  const double origin = one.unit() == v1::UNIT_RATIO ? 1 : 0;
  const double size = std::max({std::abs(one.low() - origin), std::abs(one.high() - origin),
                                std::abs(other.low() - origin), std::abs(other.high() - origin)});
  return std::max(std::abs(one.low() - other.low()), std::abs(one.high() - other.high())) >
         size / 4;
}

void add_measures(const Prediction& prediction, const v1::RunRecord& day,
                  v1::ComparedCapability& capability) {
  const std::string& name = capability.capability();
  const double resolution = capability.resolution_s();
  const std::optional<Prediction> written = uncorrected(prediction);
  const std::vector<Compared> as_written =
      written ? compare(*written, {{name, resolution}}, day) : std::vector<Compared>();
  std::vector<v1::ComparedMeasure> measures;
  for (const Compared& one : compare(prediction, {{name, resolution}}, day)) {
    v1::ComparedMeasure& measure = measures.emplace_back();
    measure.set_measure(one.predicted.measure());
    measure.set_unit(one.predicted.unit());
    *measure.mutable_predicted() = one.predicted;
    if (one.observed) measure.set_observed(*one.observed);
    measure.set_decides(one.decides);
    measure.set_is_inside(one.is_inside());
    measure.set_normalised_error(one.normalised_error());
    measure.set_outside_by(one.outside_by());
    measure.set_tolerance(one.tolerance());
    measure.set_unpredicted_s(one.unpredicted_s);
    for (const Compared& other : as_written) {
      if (other.predicted.measure() == measure.measure() &&
          differs_clearly(other.predicted, one.predicted))
        *measure.mutable_as_written() = other.predicted;
    }
  }
  for (const v1::Measure& seen : day.measures()) {
    if (seen.scope() != "capability" || seen.subject() != name) continue;
    const bool is_compared = std::find(std::begin(kComparedMeasures), std::end(kComparedMeasures),
                                       seen.name()) != std::end(kComparedMeasures);
    if (!is_compared || prediction.band(name, seen.name()) != nullptr) continue;
    v1::ComparedMeasure& measure = measures.emplace_back();  // that no predicting run has
    measure.set_measure(seen.name());
    measure.set_unit(seen.unit());
    measure.set_observed(seen.value());
    measure.set_is_inside(true);
  }
  std::stable_sort(measures.begin(), measures.end(), [](const auto& a, const auto& b) {
    if (a.is_inside() != b.is_inside()) return b.is_inside();
    return a.normalised_error() > b.normalised_error();
  });
  for (v1::ComparedMeasure& measure : measures) *capability.add_measures() = std::move(measure);
}

// Components that the same capabilities need fail together as far as probes can tell. An error that
// every capability of a group shows may be the group's; what a larger group explains is not counted
// again for a smaller one, as in the tomography of networks, which blames a shared link only if all
// paths over it are bad.
void add_components(const NeededComponents& needed, v1::Comparison& comparison) {
  std::map<std::string, double> left;  // of each capability's score: not explained yet
  std::map<std::string, std::set<std::string>> needed_for;
  for (const v1::ComparedCapability& capability : comparison.capabilities()) {
    const auto found = needed.find(capability.capability());
    if (found == needed.end()) continue;
    left[capability.capability()] = capability.score();
    for (const std::string& one : found->second) needed_for[one].insert(capability.capability());
  }
  std::map<std::set<std::string>, std::vector<std::string>> groups;
  for (const auto& [component, capabilities] : needed_for) {
    groups[capabilities].push_back(component);
  }
  std::vector<std::set<std::string>> order;
  for (const auto& [capabilities, components] : groups) order.push_back(capabilities);
  std::stable_sort(order.begin(), order.end(),
                   [](const auto& a, const auto& b) { return a.size() > b.size(); });
  std::vector<v1::ComparedComponents> all;
  for (const std::set<std::string>& capabilities : order) {
    double shared = left[*capabilities.begin()];
    for (const std::string& one : capabilities) shared = std::min(shared, left[one]);
    for (const std::string& one : capabilities) left[one] -= shared;
    v1::ComparedComponents& group = all.emplace_back();
    for (const std::string& one : groups[capabilities]) group.add_components(one);
    for (const std::string& one : capabilities) group.add_capabilities(one);
    group.set_score(shared);
  }
  std::stable_sort(all.begin(), all.end(),
                   [](const auto& a, const auto& b) { return a.score() > b.score(); });
  for (v1::ComparedComponents& group : all) *comparison.add_components() = std::move(group);
}

}  // namespace

NeededComponents needed_components(const v1::Scenario& scenario) {
  NeededComponents needed;
  for (const auto& [name, capability] : scenario.capabilities()) {
    needed[name] = needed_for(name, scenario);
  }
  return needed;
}

v1::Comparison compare_with_game_day(const Prediction& prediction, const v1::RunRecord& game_day,
                                     const NeededComponents& needed) {
  v1::Comparison comparison;
  comparison.set_scenario(prediction.scenario);
  comparison.set_variant(prediction.variant);
  for (const std::string& change : prediction.overrides) comparison.add_overrides(change);
  comparison.set_digest(prediction.digest);
  comparison.set_runs(prediction.runs);
  comparison.set_game_day(game_day.game_day().id());
  comparison.set_deployment(game_day.game_day().deployment());
  comparison.set_pace(game_day.game_day().pace());
  comparison.set_ended(game_day.game_day().ended());
  comparison.set_horizon_s(game_day.horizon_s());
  comparison.set_scale_s(scale_of(game_day));
  comparison.set_is_whole(is_whole(game_day));
  if (game_day.game_day().has_recovery()) {
    *comparison.mutable_recovery() = game_day.game_day().recovery();
  }
  std::vector<v1::ComparedCapability> capabilities;
  bool is_inside = !prediction.is_absent;
  const bool is_scored = comparison.is_whole() && !prediction.is_absent;
  for (const auto& [name, resolution] : resolutions_of(game_day)) {
    v1::ComparedCapability& capability = capabilities.emplace_back();
    capability.set_capability(name);
    capability.set_resolution_s(resolution);
    if (is_scored) {
      const Score score = score_of(prediction, game_day, name, resolution);
      capability.set_score(score.sum());
      capability.set_outage_score(score.outage);
      capability.set_error_score(score.errors);
      capability.set_latency_score(score.latency);
    }
    add_measures(prediction, game_day, capability);
    add_series(prediction, game_day, capability);
    for (const v1::ComparedMeasure& measure : capability.measures()) {
      is_inside = is_inside && measure.is_inside();
    }
  }
  GameDayVerdicts verdicts = judge_game_day(prediction, game_day, comparison.is_whole());
  comparison.set_is_inside(is_inside && comparison.is_whole() && !verdicts.is_misplaced &&
                           verdicts.prediction.result() != v1::GameDayVerdict::RESULT_MISSED &&
                           verdicts.prediction.result() !=
                               v1::GameDayVerdict::RESULT_NOT_EXERCISED);
  comparison.set_outcome(comparison.is_whole() ? outcome_of(verdicts) : game_day.outcome());
  *comparison.mutable_objectives() = std::move(verdicts.objectives);
  *comparison.mutable_prediction() = std::move(verdicts.prediction);
  if (verdicts.judgement) *comparison.mutable_judgement() = *verdicts.judgement;
  if (verdicts.prediction_as_written)
    *comparison.mutable_prediction_as_written() = *verdicts.prediction_as_written;
  for (std::string& warning : verdicts.warnings) comparison.add_warnings(std::move(warning));
  if (is_scored) comparison.set_score(score_against(prediction, game_day));
  std::stable_sort(capabilities.begin(), capabilities.end(),
                   [](const auto& a, const auto& b) { return a.score() > b.score(); });
  for (v1::ComparedCapability& one : capabilities) *comparison.add_capabilities() = std::move(one);
  if (is_scored) add_components(needed, comparison);
  return comparison;
}

void keep_stored_result(const v1::RunRecord& game_day, v1::Comparison& comparison) {
  const v1::GameDayOrigin& stored = game_day.game_day();
  if (!stored.has_objectives()) return;
  comparison.set_outcome(game_day.outcome());
  *comparison.mutable_objectives() = stored.objectives();
  *comparison.mutable_prediction() = stored.prediction();
  *comparison.mutable_warnings() = stored.warnings();
  comparison.clear_judgement();
  if (game_day.has_judgement()) *comparison.mutable_judgement() = game_day.judgement();
  if (stored.has_prediction_as_written())
    *comparison.mutable_prediction_as_written() = stored.prediction_as_written();
  if (stored.prediction().result() != v1::GameDayVerdict::RESULT_MET) return;
  comparison.set_is_inside(true);
  for (v1::ComparedCapability& capability : *comparison.mutable_capabilities()) {
    for (v1::ComparedMeasure& measure : *capability.mutable_measures()) measure.set_is_inside(true);
  }
}

double score_against(const Prediction& prediction, const v1::RunRecord& observed) {
  const Resolutions resolutions = resolutions_of(observed);
  if (resolutions.empty()) return 0;
  double sum = 0;
  for (const auto& [capability, resolution] : resolutions) {
    sum += score_of(prediction, observed, capability, resolution).sum();
  }
  return sum / static_cast<double>(resolutions.size());
}

double score_error_of_probes(const v1::RunRecord& observed) {
  const Resolutions resolutions = resolutions_of(observed);
  double variance = 0;  // of the sum, each change being off by a uniform error
  for (const auto& [capability, resolution] : resolutions) {
    const double changes = 2 * static_cast<double>(observed_down(observed, capability).size());
    const double share = resolution / scale_of(observed);
    variance += changes * share * share / 12;
    if (observed.has_game_day()) variance += sampling_variance(observed, capability, resolution);
  }
  const auto count = static_cast<double>(std::max<std::size_t>(1, resolutions.size()));
  return std::sqrt(variance) / count;
}

}  // namespace chokepoint::controller
