#include "gameday/learn/rules/model.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "gameday/learn/new_design.h"
#include "scenarios/loader/load.h"
#include "scenarios/model/origins.h"

namespace chokepoint::controller {
namespace {

// To two significant digits.
double rounded(double value, double (*to_whole)(double)) {
  constexpr double kDigitsOfNoise = 1e6;
  if (value <= 0) return 0;
  const double step = std::pow(10, std::floor(std::log10(value)) - 1);
  return to_whole(std::round(value / step * kDigitsOfNoise) / kDigitsOfNoise) * step;
}

Span rounded_outwards(const Span& span) {
  Span wider{.least = rounded(span.least, std::floor)};
  if (span.most) wider.most = rounded(*span.most, std::ceil);
  return wider;
}

std::optional<Span> common_part(const Span& one, const Span& other) {
  Span both{.least = std::max(one.least, other.least), .most = one.most ? one.most : other.most};
  if (one.most && other.most) both.most = std::min(*one.most, *other.most);
  return both.most && *both.most < both.least ? std::nullopt : std::optional(both);
}

}  // namespace

Result<MeasuredModel> MeasuredModel::open(const ModelFile& file) {
  Result<NewVariant> variant = variant_to_learn_into(file.text, file.of, file.variant);
  if (!variant) return variant.error();
  MeasuredModel model(file);
  model.variant_ = *std::move(variant);
  if (Status loaded = model.load(model.variant_); !loaded) return loaded.error();
  return model;
}

Status MeasuredModel::load(const NewVariant& variant) {
  Result<std::string> text = with_variant(file_.text, variant);
  if (!text) return text.error();
  LoadResult loaded = load_scenario_text(*text, "scenario", {.variant = variant.name});
  if (!loaded.errors.empty()) return loaded.errors.front();
  text_ = *std::move(text);
  scenario_ = std::move(loaded.scenario);
  return Ok{};
}

bool MeasuredModel::set(const std::vector<std::pair<std::string, std::string>>& values,
                        const Evidence& evidence) {
  NewVariant changed = variant_;
  for (const auto& [path, value] : values) {
    changed.changes.push_back(fmt::format("{}={}", path, value));
    changed.changes.push_back(
        origin_change(changed.changes.back(),
                      evidence.game_days.empty() ? kGameDayOrigin : kTrialOrigin, file_.record));
  }
  if (Status loaded = load(changed); !loaded) {
    note(fmt::format("{} The scenario cannot say so: {}.", evidence.text, loaded.error().message));
    return false;
  }
  variant_ = std::move(changed);
  proposals_.push_back({.text = evidence.text,
                        .evidence = evidence.game_days,
                        .is_proposal = true,
                        .is_counted = evidence.is_counted});
  for (const auto& [path, value] : values)
    proposals_.back().overrides.push_back(fmt::format("{}={}", path, value));
  return true;
}

void MeasuredModel::narrow(const std::string& path, Span seen, const Evidence& evidence,
                           const std::string& inherited) {
  seen = rounded_outwards(seen);
  std::optional<Span> stated = stated_at(path);
  if (!stated && !inherited.empty()) stated = stated_at(inherited);
  // The system may have changed since an earlier measurement.
  const bool is_replaced = seen.most && is_from_trial(scenario_, path);
  if (stated && !is_replaced) seen = common_part(*stated, seen).value_or(seen);
  set(path, controller::span_text(scenario_, path, seen), evidence);
}

void MeasuredModel::note(std::string text) {
  if (!std::ranges::contains(notes_, text)) notes_.push_back(std::move(text));
}

std::string MeasuredModel::span_text(const std::string& path, const Span& span) const {
  return controller::span_text(scenario_, path, rounded_outwards(span));
}

bool MeasuredModel::is_default(const std::string& name) const {
  return std::ranges::contains(scenario_.defaults_used(), name);
}

}  // namespace chokepoint::controller
