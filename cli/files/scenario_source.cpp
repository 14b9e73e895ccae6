#include "cli/files/scenario_source.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "base/encoding.h"
#include "base/escape.h"
#include "base/processors.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "cli/files/system_files.h"
#include "import/draft/draft.h"
#include "import/files/named_paths.h"
#include "scenarios/loader/library.h"
#include "sim/world/states.h"

namespace chokepoint::cli {
namespace {

bool is_system_text(const std::string& name, const std::string& text) {
  std::istringstream stream(text);
  return import::describes_system(name, stream);
}

}  // namespace

ScenarioSource::ScenarioSource(const std::string& file, const Io& io, Import mode)
    : name_(file == "-" ? "<stdin>" : file),
      is_from_library_(library_scenario_at(file) != nullptr) {
  is_quiet_ = mode == Import::quiet;
  if (std::error_code ignored;
      is_from_library_ && std::filesystem::exists(file + ".yaml", ignored)) {
    spdlog::warn("'{0}' is the scenario of the library; for your file, write {0}.yaml", file);
  }
  // Errors quote the lines of a scenario, so it must not be a link to any file either.
  if (!is_from_library_) {
    if (const Status named = import::check_named_path(file, repository_options(io)); !named) {
      unreadable_.push_back(named.error());
      return;
    }
  }
  if (mode != Import::never && is_importable(file)) {
    import_from({file}, io);
    return;
  }
  const Result<std::string> text = file == "-" ? read_all(io.in) : read_scenario_text(file);
  const bool may_import = mode != Import::never && !is_from_library_;
  const RepositoryOptions options = repository_options(io);
  if (text && options.units.size() + options.values.size() + options.variables.size() > 0) {
    unreadable_.push_back(
        {.message = "--unit, --values, --var-file and --var need a folder",
         .hint = "name the folder of the repository, the chart or the root module"});
  } else if (text && may_import && is_system_text(file, *text)) {  // a pipe
    import_from({file}, io, *text);
  } else if (text) {
    text_ = decode_text(*text, Decoding::exact);  // for a pipe
    file_.emplace(text_, name_);
  } else {
    unreadable_.push_back(text.error());
  }
}

ScenarioSource::ScenarioSource(const std::string& name, std::string_view text)
    : text_(text), name_(name), file_(std::in_place, text, name) {}

ScenarioSource::ScenarioSource(const std::string& name, const std::string& text, const Io& io)
    : text_(text), name_(name) {
  if (is_system_text(name, text)) {
    import_from({"-"}, io, text);
  } else {
    file_.emplace(text, name);
  }
}

ScenarioSource::ScenarioSource(const std::vector<std::string>& paths, const Io& io)
    : name_(paths.front()) {
  import_from(paths, io);
}

void ScenarioSource::import_from(const std::vector<std::string>& paths, const Io& io,
                                 const std::optional<std::string>& content) {
  const RepositoryOptions options = repository_options(io, paths.front());
  Result<import::Imported> imported =
      import_paths(paths, {io.in, io.out, io.err, &options}, content);
  if (!imported) {
    unreadable_.push_back(imported.error());
    has_failed_import_ = !content && paths.front() != "-";
    return;
  }
  const import::Draft draft = import::draft_of(imported->facts, scenario_name_of(paths.front()));
  draft_ = import::update("", draft).text;
  file_.emplace(draft_, "the draft of " + name_);
  std::string words;
  for (const std::string& path : paths) words += escape_line(shell_quoted(path)) + " ";
  words += repository_flags(repository_options(io));
  import_command_ = fmt::format("chokepoint import {}--out draft.yaml", words);
  units_ = imported->units;
  constexpr std::size_t kMostOtherUnits = 1;
  import_notes_ = choice_lines(*imported, kMostOtherUnits);
  const auto counted = [](std::size_t count, const char* noun) {
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
  };
  const std::string assumptions =
      draft.notes.empty() ? ""
                          : fmt::format(", with {}; to review them: {}",
                                        counted(draft.notes.size(), "assumption"), import_command_);
  import_notes_.push_back(fmt::format("imported {} from {}{}",
                                      counted(draft.components, "component"),
                                      counted(imported->read.size(), "file"), assumptions));
  if (!is_quiet_) log_import();
  if (content || std::ranges::count(paths, "-") > 0) return;
  files_ = std::make_shared<const repository::ImportedFiles>(repository::ImportedFiles{
      paths, options, std::move(imported->facts), imported->gaps.size(), imported->read.size(),
      !imported->other_commands.empty(), imported->labels, imported->unused, imported->rivals});
}

void ScenarioSource::log_import() const {
  for (const std::string& line : import_notes_) spdlog::info("{}", line);
}

LoadResult ScenarioSource::load(Selection selection) const {
  if (selection.variant == "base") selection.variant.clear();
  return file_ ? file_->load(selection) : LoadResult{.errors = unreadable_};
}

void warn_of_ignored_fields(ScenarioFile& file, const std::vector<std::string>& variants,
                            const std::vector<std::string>& overrides) {
  std::set<std::string> told;
  for (const std::string& variant : variants.empty() ? std::vector<std::string>(1) : variants) {
    const LoadResult loaded = file.load({variant == "base" ? "" : variant, overrides, true});
    Errors warnings = loaded.changed_meanings;
    warnings.insert(warnings.end(), loaded.ignored.begin(), loaded.ignored.end());
    for (const Error& one : warnings) {
      const std::string place =
          one.where ? fmt::format("{}:{}: ", one.where->file, one.where->line) : "";
      if (told.insert(place + one.message).second)
        spdlog::warn("{}{}; {}", place, one.message, one.hint);
    }
  }
}

void ScenarioSource::warn_of_ignored_fields(const std::vector<std::string>& variants,
                                            const std::vector<std::string>& overrides) const {
  if (file_ && !is_imported()) cli::warn_of_ignored_fields(*file_, variants, overrides);
}

StatedValues ScenarioSource::stated_values(Selection selection) const {
  if (selection.variant == "base") selection.variant.clear();
  StatedValues stated = file_->stated_values(selection);
  for (auto& [keys, value] : stated) {
    if (is_imported()) value.file.clear();
  }
  return stated;
}

std::vector<std::string> ScenarioSource::variants_or_all(
    const std::vector<std::string>& variants) const {
  std::vector<std::string> all = variants;
  for (std::string& name : all) name = full_name(name);
  if (!all.empty()) return all;
  all = load({}).variants;
  all.insert(all.begin(), "base");
  return all;
}

Result<std::string> ScenarioSource::value_at(const std::string& path) const {
  return file_ ? file_->value_at(path) : unreadable_.front();
}

sim::DesignLoader ScenarioSource::loader(const Selection& selection) const {
  return [this, selection](const std::vector<std::string>& changes) -> Result<v1::Scenario> {
    Selection changed = selection;
    changed.overrides.insert(changed.overrides.end(), changes.begin(), changes.end());
    LoadResult loaded = load(changed);
    if (!loaded.errors.empty()) return loaded.errors.front();
    return std::move(loaded.scenario);
  };
}

Finding<sim::Design> ScenarioSource::design(const Selection& selection,
                                            sim::RunOptions options) const {
  LoadResult loaded = load(selection);
  if (!loaded.errors.empty()) return loaded.errors;
  options.variant = selection.variant == "base" ? "" : full_name(selection.variant);
  options.overrides = selection.overrides;
  options.digest = std::move(loaded.digest);
  return sim::Design{std::move(loaded.scenario), std::move(options), loader(selection)};
}

LoadResult ScenarioSource::load_with_faults(Selection& selection,
                                            const std::vector<std::string>& faults,
                                            std::uint64_t seed) const {
  const Finding<sim::Design> written = design(selection, {.seed = seed});
  if (!written) return load(selection);
  const Result<sim::EventCase> worst =
      sim::worst_case_of(written.value, sim::own_faults(faults), {.workers = usable_processors()});
  if (!worst) return {.errors = {worst.error()}};
  announce_targets(written.value.scenario, *worst);
  selection.overrides = worst->job.options.overrides;
  return load(selection);
}

void announce_targets(const v1::Scenario& written, const sim::EventCase& worst) {
  const std::string& variant = worst.job.options.variant;
  for (const std::string& name : sorted_names(written.faults())) {
    const auto& open = sim::state_of(written.faults().at(name)).of->of();
    const auto& hit = sim::state_of(worst.job.scenario.faults().at(name)).of->of();
    const auto [target, choice] = std::ranges::mismatch(open, hit);
    if (target == open.end() || choice == hit.end()) continue;
    spdlog::info("{} can hit {}; the worst{} is {}", name, *target,
                 variant.empty() ? "" : " for " + variant, *choice);
  }
}

}  // namespace chokepoint::cli
