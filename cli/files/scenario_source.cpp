#include "cli/files/scenario_source.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "analysis/compare/worst_target.h"
#include "base/escape.h"
#include "base/processors.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "base/utf16.h"
#include "cli/files/system_files.h"
#include "import/draft/draft.h"
#include "import/files/named_paths.h"
#include "scenarios/loader/library.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/steady.h"
#include "scenarios/text/yaml.h"
#include "sim/places/open_targets.h"
#include "sim/users/demand.h"
#include "sim/world/states.h"

namespace chokepoint::cli {
namespace {

// Makes the fault happen once: when it says, or else when most requests come and all is steady.
std::vector<std::string> changes_for(const std::string& name, const v1::Scenario& scenario) {
  const v1::Fault& fault = scenario.faults().at(name);
  std::vector<std::string> changes;
  if (fault.has_when()) changes.push_back(fmt::format("faults.{}.when=null", name));
  if (fault.has_every()) changes.push_back(fmt::format("faults.{}.every=null", name));
  if (fault.chance() < 1) changes.push_back(fmt::format("faults.{}.chance=null", name));
  if (!fault.has_at()) {
    const double peak = sim::Demand(scenario).peak();
    const bool is_reached = !scenario.has_horizon() || peak < scenario.horizon();
    const double at = std::max(steady_at(scenario), is_reached ? peak : 0);
    changes.push_back(fmt::format("faults.{}.at={}", name, format_duration(at)));
  }
  return changes;
}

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
    text_ = utf8_from_utf16(*text);  // for a pipe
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
    for (const Error& one :
         file.load({variant == "base" ? "" : variant, overrides, true}).ignored) {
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
  if (!variants.empty()) return variants;
  std::vector<std::string> all = load({}).variants;
  all.insert(all.begin(), "base");
  return all;
}

Result<std::string> ScenarioSource::value_at(const std::string& path) const {
  return file_ ? file_->value_at(path) : unreadable_.front();
}

LoadResult ScenarioSource::load_with_faults(Selection& selection,
                                            const std::vector<std::string>& faults,
                                            std::uint64_t seed) const {
  LoadResult loaded = load(selection);
  if (!loaded.errors.empty()) return loaded;
  for (const std::string& name : faults) {
    if (!loaded.scenario.faults().contains(name)) {
      loaded.errors.push_back(
          {.code = Code::not_found,
           .message = fmt::format("there is no fault '{}'", name),
           .hint =
               loaded.scenario.faults().empty()
                   ? "the scenario has none; add one such as `faults: {lost: {every: 1y, for: "
                     "1min, down: NAME}}`"
                   : hint_for_unknown(name, sorted_names(loaded.scenario.faults()), "there are")});
      return loaded;
    }
    for (std::string& change : changes_for(name, loaded.scenario)) {
      selection.overrides.push_back(std::move(change));
    }
  }
  return hit_worst_targets(faults.empty() ? std::move(loaded) : load(selection), selection, seed);
}

LoadResult ScenarioSource::hit_worst_targets(LoadResult loaded, Selection& selection,
                                             std::uint64_t seed) const {
  for (const std::string& name : sorted_names(loaded.scenario.faults())) {
    if (!loaded.errors.empty()) break;
    const v1::Fault& fault = loaded.scenario.faults().at(name);
    const std::string open = sim::open_target_of(fault);
    if (open.empty() || !fault.has_at() || fault.has_every()) continue;
    const Result<std::string> worst =
        sim::worst_target(loaded.scenario, name, seed, usable_processors());
    if (!worst) loaded.errors.push_back(worst.error());
    if (!worst || worst->empty()) continue;
    const v1::Fault chosen = sim::with_choice(fault, *worst);
    selection.overrides.push_back(
        fmt::format("faults.{}.{}={}", name,
                    v1::Fault::descriptor()->FindFieldByNumber(fault.state_case())->name(),
                    Yaml::list(sim::state_of(chosen).of->of()).line()));
    spdlog::info("{} can hit {}; the worst{} is {}", name, open,
                 selection.variant.empty() ? "" : " for " + selection.variant, *worst);
    loaded = load(selection);
  }
  return loaded;
}

}  // namespace chokepoint::cli
