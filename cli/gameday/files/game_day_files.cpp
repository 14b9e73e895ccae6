#include "cli/gameday/files/game_day_files.h"

#include <fmt/format.h>

#include <filesystem>

#include "analysis/judge/record/played_design.h"
#include "cli/files/existing_text.h"
#include "cli/files/stored_results.h"
#include "gameday/plan/deployment/complete_deployment.h"
#include "gameday/plan/sha256.h"
#include "gameday/verdict/optional_needs.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/upgrade/results/release_steps.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* kPlan = "plan.json";
constexpr const char* kRecord = "record.json";

bool is_folder(const std::string& path) {
  std::error_code none;
  return fs::is_directory(path, none);
}

std::string file_in(const std::string& path, const char* name) {
  return is_folder(path) ? (fs::path(path) / name).string() : path;
}

bool exists(const std::string& path) {
  std::error_code none;
  return fs::exists(path, none);
}

// Read as the other kind, a plan has no bands and a record no name.
bool is_plan(const v1::GameDayPlan& plan) {
  return !plan.scenario().empty() && !plan.prediction_sha256().empty();
}

bool is_record(const v1::RunRecord& record) {
  return !record.scenario().empty() && !record.fingerprint().empty();
}

Result<v1::GameDayPlan> checked_plan(v1::GameDayPlan plan, const std::string& path) {
  if (is_plan(plan)) return plan;
  return Error{.message = fmt::format("{} must be a plan", path),
               .hint = "make one: chokepoint gameday plan SCENARIO --deployment D --out plan.json"};
}

}  // namespace

Result<v1::GameDayPlan> plan_in(const std::string& path) {
  const auto plan = stored_result_in<v1::GameDayPlan>(path);
  if (!plan) return plan.error();
  return checked_plan(plan->value_or(v1::GameDayPlan()), path);
}

Result<v1::GameDayPlan> plan_to_start_in(const std::string& path) {
  const Result<std::string> text = read_text_file(path);
  if (!text) return text.error();
  Result<v1::GameDayPlan> plan = upgrade::read_plan_to_start(*text, path);
  if (!plan) return plan;
  // A derived deployment moves with its plan, and a later game day may have taken its path.
  std::error_code ignored;
  const fs::path beside =
      fs::absolute(path, ignored).replace_filename(fs::path(plan->deployment_file()).filename());
  if (const std::string derived = existing_text(beside);
      derived.find(controller::kDerivedSignature) != std::string::npos &&
      controller::sha256(derived) == plan->deployment_sha256())
    plan->set_deployment_file(beside.lexically_normal());
  return checked_plan(*plan, path);
}

Result<v1::RunRecord> record_in(const std::string& path) {
  const std::string file = file_in(path, kRecord);
  auto stored = stored_result_in<v1::RunRecord>(file);
  if (!stored) return stored.error();
  v1::RunRecord record = std::move(*stored).value_or(v1::RunRecord());
  if (is_record(record)) return record;
  return Error{
      .message = fmt::format("{} must be a record", file),
      .hint = "name what `chokepoint gameday start --out` or `chokepoint run --out` wrote"};
}

Result<v1::Measurement> measurement_in(const std::string& file) {
  const auto stored = stored_result_in<v1::Measurement>(file);
  if (!stored) return stored.error();
  v1::Measurement measurement = stored->value_or(v1::Measurement());
  if (!measurement.scenario().empty()) return measurement;
  return Error{.message = fmt::format("{} must be a measurement", file),
               .hint = "name what `chokepoint gameday measure` wrote"};
}

LoadResult design_of(const v1::GameDayPlan& plan) {
  return load_scenario(
      plan.scenario_file(),
      {.variant = plan.variant(), .overrides = {plan.overrides().begin(), plan.overrides().end()}});
}

Predicted predicted_by(v1::GameDayPlan plan) {
  upgrade::migrate(plan);  // a controller sends it as it was submitted
  Predicted predicted{.prediction = controller::prediction_of(plan),
                      .needed = {},
                      .range_bands = plan.range_bands()};
  const sim::PlayedScenario played{
      .selection = {.variant = plan.variant(), .overrides = predicted.prediction.overrides},
      .faults = {plan.faults().begin(), plan.faults().end()},
      .digest = plan.digest()};
  const sim::ReloadedScenario reloaded = sim::reload_played(
      played, [&](const Selection& one) { return load_scenario(plan.scenario_file(), one); });
  if (!reloaded.is_unchanged) return predicted;
  const LoadResult& design = reloaded.loaded;
  predicted.digests = {design.digest, sim::played_digest(design.scenario, played.faults)};
  predicted.needed = controller::needed_components(design.scenario);
  predicted.prediction.optional_needs = controller::optional_needs(design.scenario);
  return predicted;
}

Result<Predicted> predicted_in(const std::string& path) {
  const std::string plan_file = file_in(path, kPlan);
  const bool has_plan = !is_folder(path) || exists(plan_file);
  if (has_plan) {
    const Result<v1::GameDayPlan> plan = plan_in(plan_file);
    if (plan) return predicted_by(*plan);
    if (is_folder(path) || plan.error().code != Code::invalid_input) return plan.error();
  }
  Result<v1::RunRecord> record = record_in(path);
  if (!record && record.error().code == Code::invalid_input) {
    return Error{
        .message = fmt::format("{} must be a plan or a record", path),
        .hint = "name what `chokepoint gameday plan --out` or `chokepoint run --out` wrote"};
  }
  if (!record) return record.error();
  if (record->has_game_day()) {
    return Error{.message = fmt::format("{} is the record of a game day, not a prediction", path),
                 .hint = "name its plan.json, its folder, or the record of a simulated run"};
  }
  return Predicted{.prediction = controller::prediction_of({*record}),
                   .needed = {},
                   .range_bands = record->range_bands(),
                   .digests = {sim::played_digest(record->design(), sim::planned_faults(*record))}};
}

}  // namespace chokepoint::cli
