#include "gameday/verdict/prediction.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "gameday/plan/extents.h"
#include "gameday/plan/service/bands.h"
#include "gameday/plan/service/service.h"
#include "scenarios/loader/stated_ranges.h"

namespace chokepoint::controller {
namespace {

std::string named(const std::string& variant) { return variant.empty() ? "base" : variant; }

std::string listed(const std::vector<std::string>& overrides) {
  return overrides.empty() ? "none" : fmt::format("{}", fmt::join(overrides, ", "));
}

Error differs(const char* what, const std::string& predicted, const std::string& carried_out) {
  return {.message = fmt::format("not the same {}: predicted {}, carried out {}", what, predicted,
                                 carried_out),
          .hint = "name the plan that the game day was started with, or a run of the same design"};
}

template <class Source>
Prediction named_by(const Source& source) {
  Prediction prediction;
  prediction.scenario = source.scenario();
  prediction.variant = source.variant();
  prediction.overrides = {source.overrides().begin(), source.overrides().end()};
  prediction.digest = source.digest();
  prediction.horizon_s = source.horizon_s();
  return prediction;
}

template <class Period>
std::vector<Period> of_capability(const std::vector<Period>& all, const std::string& capability) {
  std::vector<Period> found;
  for (const Period& one : all) {
    if (one.capability() == capability) found.push_back(one);
  }
  return found;
}

// Of the runs that stay within an upper limit: all, none, or about half. Absent without a band.
std::optional<double> share_within(const v1::PlannedObjective& objective,
                                   const Prediction& prediction) {
  const v1::Band* band = prediction.band(objective.capability(), objective.measure());
  if (band == nullptr || !objective.has_at_most()) return std::nullopt;
  if (band->high() <= objective.at_most()) return 1;
  return band->low() > objective.at_most() ? 0 : 0.5;
}

// A stored run keeps only the bands of its runs at the ends.
void widen_by_ranges(const v1::RunRecord& record, std::vector<v1::Band>& bands) {
  for (v1::Band& band : bands) {
    for (const v1::ResultBand& wide : record.range_bands().bands()) {
      if (wide.capability() != band.capability() || wide.measure() != band.measure()) continue;
      band.set_low(std::min(band.low(), wide.least()));
      band.set_high(
          std::max(band.high(), wide.most() < kNeverSeconds ? wide.most() : record.horizon_s()));
    }
  }
}

}  // namespace

const v1::Band* Prediction::band(const std::string& capability, std::string_view measure) const {
  for (const v1::Band& one : bands) {
    if (one.capability() == capability && one.measure() == measure) return &one;
  }
  return nullptr;
}

std::vector<v1::DownWindow> Prediction::windows_of(const std::string& capability) const {
  return of_capability(windows, capability);
}

std::vector<v1::ServiceLevel> Prediction::levels_of(const std::string& capability) const {
  return of_capability(levels, capability);
}

Prediction prediction_of(const v1::GameDayPlan& plan) {
  Prediction prediction = named_by(plan);
  prediction.runs = predicting_runs(plan);
  prediction.bands = {plan.bands().begin(), plan.bands().end()};
  prediction.windows = {plan.windows().begin(), plan.windows().end()};
  prediction.levels = {plan.levels().begin(), plan.levels().end()};
  if (!plan.faults().empty() || !plan.objectives().empty()) {
    prediction.objectives.emplace(plan.objectives().begin(), plan.objectives().end());
  }
  prediction.probes = {plan.deployment().probes().begin(), plan.deployment().probes().end()};
  prediction.injections = {plan.injections().begin(), plan.injections().end()};
  prediction.corrections = {plan.corrections().begin(), plan.corrections().end()};
  prediction.deployment = plan.deployment();
  if (plan.has_as_written()) prediction.as_written = plan.as_written();
  prediction.is_absent = lacks_prediction(plan);
  if (plan.has_predicts_duplicates()) prediction.has_duplicates = plan.predicts_duplicates();
  return prediction;
}

std::optional<Prediction> uncorrected(const Prediction& prediction) {
  if (!prediction.as_written) return std::nullopt;
  const v1::WrittenPrediction& source = *prediction.as_written;
  Prediction written = prediction;
  written.as_written.reset();
  written.corrections.clear();
  written.digest = source.digest();
  written.bands = {source.bands().begin(), source.bands().end()};
  written.windows = {source.windows().begin(), source.windows().end()};
  written.levels = {source.levels().begin(), source.levels().end()};
  if (!written.objectives) return written;
  // A plan stores only the bands of these runs. They show where the corrections changed a verdict.
  for (v1::PlannedObjective& objective : *written.objectives) {
    const std::optional<double> met = share_within(objective, written);
    if (met && met != share_within(objective, prediction)) objective.set_predicted_met(*met);
  }
  return written;
}

Prediction prediction_of(const std::vector<v1::RunRecord>& records) {
  Prediction prediction = named_by(records.front());
  prediction.runs = static_cast<std::uint32_t>(records.size());
  prediction.is_absent =
      std::ranges::contains(records.front().injections(), v1::STATE_STARVED, &v1::Injection::state);
  prediction.bands = bands_of(records);
  widen_by_ranges(records.front(), prediction.bands);
  prediction.windows = down_windows(records);
  prediction.levels = service_levels(records);
  return prediction;
}

Status check_same_design(const Prediction& prediction, const v1::RunRecord& game_day) {
  if (!game_day.has_game_day()) {
    return Error{.message = fmt::format("this record of '{}' is no game day's: it was simulated",
                                        game_day.scenario()),
                 .hint = "name a folder that `chokepoint gameday start --out` wrote"};
  }
  if (prediction.scenario != game_day.scenario()) {
    return differs("scenario", prediction.scenario, game_day.scenario());
  }
  if (prediction.variant != game_day.variant()) {
    return differs("variant", named(prediction.variant), named(game_day.variant()));
  }
  const std::vector<std::string> overrides(game_day.overrides().begin(),
                                           game_day.overrides().end());
  if (prediction.overrides != overrides) {
    return differs("changes by --set", listed(prediction.overrides), listed(overrides));
  }
  if (prediction.digest != game_day.digest()) {
    return differs("scenario, though of the same name", "digest " + prediction.digest,
                   "digest " + game_day.digest());
  }
  return Ok{};
}

}  // namespace chokepoint::controller
