#include "scenarios/upgrade/upgrade.h"

#include <algorithm>
#include <array>

#include "scenarios/loader/format_version.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/upgrade/configuration.h"
#include "scenarios/upgrade/results/folder.h"
#include "scenarios/upgrade/results/migration.h"
#include "scenarios/upgrade/results/result.h"
#include "scenarios/upgrade/scenario/scenario.h"
#include "scenarios/upgrade/sweep.h"

namespace chokepoint::upgrade {
namespace {

// Adds the errors of a current scenario, and the changed meanings in its designs.
void check_scenario(ScenarioFile file, Conversion& copy) {
  const LoadResult base = file.load({});
  copy.errors = base.errors;
  copy.warnings = base.changed_meanings;
  if (!base.errors.empty()) return;
  for (const std::string& variant : base.variants) {
    for (const Error& warning : file.load({.variant = variant}).changed_meanings) {
      if (!std::ranges::contains(copy.warnings, warning.message, &Error::message))
        copy.warnings.push_back(warning);
    }
  }
}

Conversion convert_file(const Request& request, const std::string& text) {
  const std::string name = request.output.filename();
  Conversion copy{.files = {{name, text}}, .is_current = true};
  if (is_result(text)) {
    Conversion conversion;
    const Result<std::string> result = upgrade_result(text, request.input, conversion.notes);
    if (!result) return {.errors = {result.error()}};
    conversion.files[name] = *result;
    conversion.is_current = *result == text;
    return conversion;
  }
  const Source source(request.input, text, 0);
  Problems problems;
  const NodePtr root = parse_document(source, problems);
  if (!problems.empty()) return {.errors = problems.take()};
  const auto has = [&](const char* key) { return root->find(key) != nullptr; };
  const bool is_legacy = !has(kFormatVersionKey) && find_legacy_key(*root) != nullptr;
  if (!is_legacy && accept_format(root, problems) == nullptr) return {.errors = problems.take()};
  if (has("scenario_text")) {
    return {.errors = {{.message = request.input.string() + " belongs to the results of a sweep",
                        .hint = "name its folder"}}};
  }
  if (has("sweep") && !has(kFormatVersionKey)) {
    Conversion sweep = convert_sweep(root, request);
    return sweep.is_current ? copy : sweep;
  }
  if (is_legacy && has("scenario"))
    return LegacyScenario(text, request.input).convert(request.output);
  if (is_legacy && has("deployment")) return convert_deployment(*root, request);
  if (is_legacy && has("controller")) return convert_controller(*root, request);
  if (is_legacy && has("duration")) return convert_primitive_fault(*root, request);
  if (has("scenario") && !has("sweep")) check_scenario(ScenarioFile(text, request.input), copy);
  constexpr std::array kKinds = {"scenario", "deployment", "controller", "agent", "duration"};
  if (std::ranges::any_of(kKinds, has)) return copy;
  return {
      .errors = {{.message = request.input.string() + " is not a file of Chokepoint",
                  .hint = "name a scenario, sweep, deployment, configuration, fault or result"}}};
}

}  // namespace

Conversion convert(const Request& request) try {
  if (std::filesystem::is_directory(request.input)) return convert_folder(request.input);
  const Result<std::string> text = read_text_file(request.input);
  if (!text) return {.errors = {text.error()}};
  if (text->starts_with("SQLite format") || text->starts_with("ckp1")) {
    return {.errors = {{.message = "databases and journals need no conversion",
                        .hint = "leave the file in place: the controller and the agent read it"}}};
  }
  return convert_file(request, *text);
} catch (const Tree::exception&) {
  return {.errors = {malformed_error(request.input)}};
} catch (const std::filesystem::filesystem_error& error) {
  return {.errors = {{.message = "cannot read " + request.input.string() + ": " +
                                 error.code().message()}}};
}

}  // namespace chokepoint::upgrade
