#include "gameday/measure/model.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "gameday/calibrate/new_design.h"
#include "scenarios/loader/load.h"
#include "scenarios/loader/read_scalar.h"
#include "scenarios/loader/stated_ranges.h"
#include "scenarios/loader/value_paths.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/quantity.h"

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

std::string exact_text(const v1::Scenario& scenario, const std::string& path, const Span& span) {
  const auto shown = [&](double value) {
    return value >= kNeverSeconds ? "never" : format_quantity(value, unit_at(scenario, path));
  };
  if (!span.most || *span.most >= kNeverSeconds)
    return span.least >= kNeverSeconds ? "never" : "at least " + shown(span.least);
  if (shown(span.least) == shown(*span.most)) return shown(span.least);
  // In a random duration, two dots would say that each run draws one.
  const bool is_drawn = field_at(path)->message_type() != nullptr;
  return is_drawn ? fmt::format("between {} and {}", shown(span.least), shown(*span.most))
                  : fmt::format("{}..{}", shown(span.least), shown(*span.most));
}

bool has_measured_values(const v1::Scenario& design) {
  return std::ranges::any_of(design.origins(),
                             [](const auto& one) { return is_from_staging(one.second); });
}

}  // namespace

Result<MeasuredModel> MeasuredModel::open(const ModelFile& file) {
  if (file.variant == "base" || !misspelt(file.variant, v1::SPELLING_NAME).empty()) {
    return Error{.message = fmt::format("a variant cannot be named '{}'", file.variant),
                 .hint = "give --name lower-case letters, digits and dashes, but not 'base'"};
  }
  MeasuredModel model(file);
  model.variant_ = {.name = file.variant,
                    .of = file.of,
                    .comment = {std::string(kMeasuredSignature) + " Each value has its origin."}};
  const LoadResult earlier = load_scenario_text(file.text, "scenario", {.variant = file.variant});
  if (earlier.errors.empty() && has_measured_values(earlier.scenario)) {
    if (!file.of.empty() && file.of != file.variant) {
      return Error{
          .code = Code::conflict,
          .message = fmt::format("the variant '{}' has measured values already", file.variant),
          .hint = fmt::format("continue it with --variant {}, or choose another name with --name",
                              file.variant)};
    }
    model.variant_ = {.name = file.variant, .of = file.variant};
  }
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
  for (const auto& [path, value] : values) {
    std::erase_if(values_,
                  [&key = path](const v1::MeasuredValue& one) { return one.path() == key; });
    v1::MeasuredValue& one = values_.emplace_back();
    one.set_path(path);
    one.set_value(value);
    one.mutable_game_days()->Assign(evidence.game_days.begin(), evidence.game_days.end());
    one.set_text(evidence.text);
  }
  return true;
}

std::optional<Span> MeasuredModel::stated_at(const std::string& path) const {
  const auto range = std::ranges::find(scenario_.ranges(), path, &v1::ValueRange::path);
  if (range != scenario_.ranges().end())
    return Span{range->least(), range->has_most() ? std::optional(range->most()) : std::nullopt};
  const std::optional<double> number = number_at(scenario_, path);
  return number ? std::optional(Span{*number, number}) : std::nullopt;
}

void MeasuredModel::narrow(const std::string& path, Span seen, const Evidence& evidence,
                           const std::string& inherited) {
  seen = rounded_outwards(seen);
  std::optional<Span> stated = stated_at(path);
  if (!stated && !inherited.empty()) stated = stated_at(inherited);
  // The system may have changed since an earlier measurement.
  const bool is_replaced = seen.most && is_from_trial(scenario_, path);
  if (stated && !is_replaced) seen = common_part(*stated, seen).value_or(seen);
  set(path, exact_text(scenario_, path, seen), evidence);
}

void MeasuredModel::note(std::string text) {
  if (std::ranges::count(notes_, text) == 0) notes_.push_back(std::move(text));
}

std::string MeasuredModel::span_text(const std::string& path, const Span& span) const {
  return exact_text(scenario_, path, rounded_outwards(span));
}

bool MeasuredModel::is_default(const std::string& name) const {
  return std::ranges::count(scenario_.defaults_used(), name) > 0;
}

}  // namespace chokepoint::controller
