#include "cli/commands/check.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <set>
#include <string_view>
#include <system_error>

#include "cli/commands/check_other.h"
#include "cli/commands/falsify.h"
#include "cli/files/scenario_source.h"
#include "cli/render/json.h"
#include "cli/render/mistakes.h"
#include "cli/terminal/fail.h"
#include "gameday/plan/deployment/complete_deployment.h"
#include "import/call_list.h"
#include "import/paths.h"
#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {
namespace {

// What a remark says, without the names that it lists.
std::string_view kind_of(const Error& remark) {
  return std::string_view(remark.message).substr(0, remark.message.find(": "));
}

// Adds the errors of the deployment, and the remarks on the variants, to a valid scenario.
void add_findings(LoadResult& loaded, const ScenarioSource& source, const std::string& deployment) {
  if (!deployment.empty()) {
    const Result<std::string> text = read_text_file(deployment);
    loaded.errors =
        text ? controller::check_deployment({.name = deployment, .text = *text}, &loaded.scenario)
             : Errors{text.error()};
  }
  // A variant can assume more than the base. It often does not need all components.
  std::set<std::string, std::less<>> known = {"needed by no capability"};
  for (const Error& remark : loaded.remarks) known.emplace(kind_of(remark));
  for (const std::string& variant : loaded.variants) {
    for (Error& remark : source.load({.variant = variant}).remarks) {
      if (!known.emplace(kind_of(remark)).second) continue;
      remark.message = fmt::format("in variant {}: {}", variant, remark.message);
      loaded.remarks.push_back(std::move(remark));
    }
  }
}

// The files of bridges have no checker of their own, unlike manifests.
ScenarioSource::Import import_mode(const std::string& file) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file, ignored)) return ScenarioSource::Import::never;
  std::ifstream stream(file, std::ios::binary);
  return import::describes_control(file, stream) ? ScenarioSource::Import::allowed
                                                 : ScenarioSource::Import::never;
}

struct CheckedFile {
  const FileKind* kind;  // null for a list of calls, which is no YAML
  LoadResult loaded;
};

// No other kind of file is a valid scenario, so only a text with errors is parsed again.
CheckedFile check_file(const std::string& file, const ScenarioSource& source,
                       const std::string& deployment) {
  if (import::is_call_list(file)) {
    const Result<std::string> text = read_text_file(file);
    const auto list = text ? import::parse_call_list(*text, file) : text.error();
    if (!list) return {.kind = nullptr, .loaded = {.errors = {list.error()}}};
    return {.kind = nullptr, .loaded = {}};
  }
  CheckedFile checked{.kind = &file_kinds().front(), .loaded = source.load({})};
  if (checked.loaded.errors.empty()) {
    add_findings(checked.loaded, source, deployment);
    return checked;
  }
  checked.kind = &detect_file_kind(source.text());
  if (checked.kind->id != FileKind::Id::scenario) {
    checked.loaded = {.errors =
                          check_other_file(*checked.kind, file, source.name(), source.text())};
  }
  return checked;
}

std::string ok_line(const CheckedFile& checked, const std::string& name) {
  if (checked.kind == nullptr) return name + ": ok (list of calls; `search` checks its names)\n";
  const std::size_t count = checked.loaded.variants.size();
  if (checked.kind->id == FileKind::Id::scenario) {
    return fmt::format("{}: ok ({} variant{})\n", name, count, count == 1 ? "" : "s");
  }
  const bool has_names = checked.kind->id == FileKind::Id::deployment;
  return fmt::format("{}: ok ({}{})\n", name, checked.kind->title,
                     has_names ? "; check its names with: SCENARIO --deployment FILE" : "");
}

Exit check_as_data(const CheckArguments& arguments, const Io& io) {
  v1::Mistakes all;
  Exit exit = Exit::met;
  for (const std::string& file : arguments.files) {
    const ScenarioSource source(file, io, import_mode(file));
    const LoadResult loaded = check_file(file, source, arguments.deployment).loaded;
    if (!loaded.errors.empty()) exit = Exit::invalid;
    all.MergeFrom(mistakes(loaded));
  }
  if (Status printed = print(io.out, message_json(all)); !printed) return fail(io, printed.error());
  return exit;
}

}  // namespace

Exit check(const CheckArguments& arguments, const Io& io) {
  if (arguments.is_json) return check_as_data(arguments, io);
  Exit exit = Exit::met;
  for (const std::string& file : arguments.files) {
    const ScenarioSource source(file, io, import_mode(file));
    const CheckedFile checked = check_file(file, source, arguments.deployment);
    const LoadResult& loaded = checked.loaded;
    if (!loaded.errors.empty()) {
      exit = fail(io, loaded.errors);
      continue;
    }
    const std::string line = ok_line(checked, source.name());
    if (Status printed = print(io.out, line); !printed) return fail(io, printed.error());
    (void)print(io.err, format_remarks(loaded.remarks));
    if (arguments.is_falsified && checked.kind == &file_kinds().front()) {
      exit = std::max(exit, falsify(source, io));
    }
  }
  return exit;
}

}  // namespace chokepoint::cli
