#pragma once
// The scenario that a command works with: a file, the name of one in the library, or "-" for
// standard input. Folders, and files that `chokepoint import` reads, are imported on the way.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/play/event.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/io.h"
#include "repository/imported_files.h"
#include "scenarios/loader/load.h"

namespace chokepoint::cli {

// Warns of the fields that these designs write and the simulator ignores, once for each.
void warn_of_ignored_fields(ScenarioFile& file, const std::vector<std::string>& variants,
                            const std::vector<std::string>& overrides = {});

// Says what `any zone` or `any machine` stands for in the worst case of the design's own faults.
void announce_targets(const v1::Scenario& written, const sim::EventCase& worst);

class ScenarioSource {
 public:
  enum class Import { allowed, quiet, never };  // quiet: allowed, and log_import() is not called

  // Reads and checks it once, for all selections.
  ScenarioSource(const std::string& file, const Io& io, Import mode = Import::allowed);
  // Imports these files and folders as one system. There must be at least one.
  ScenarioSource(const std::vector<std::string>& paths, const Io& io);
  // The same for a text; `name` is its name in errors.
  ScenarioSource(const std::string& name, std::string_view text);
  // The same for what was read from a pipe, which may have to be imported.
  ScenarioSource(const std::string& name, const std::string& text, const Io& io);

  // Says what an import has read, and what not.
  void log_import() const;

  // As load_scenario. The variant "base" is the base.
  LoadResult load(Selection selection) const;

  // As the function above. Nobody has written the fields of a draft, so it gets no warnings.
  void warn_of_ignored_fields(const std::vector<std::string>& variants,
                              const std::vector<std::string>& overrides = {}) const;

  // Loads the selected design with further changes. It refers to this source.
  sim::DesignLoader loader(const Selection& selection) const;

  // The selected design, for sim::play. Its options name the selection.
  Finding<sim::Design> design(const Selection& selection, sim::RunOptions options) const;

  // As `load`, in the worst case of sim::own_faults, for callers that make their own runs. What
  // that takes is added to the overrides of `selection`.
  LoadResult load_with_faults(Selection& selection, const std::vector<std::string>& faults,
                              std::uint64_t seed) const;

  // These variants; if there are none, "base" and all variants of the file.
  std::vector<std::string> variants_or_all(const std::vector<std::string>& variants) const;

  // The designs that the file names for a comparison; if it names none, as above.
  std::vector<std::string> designs() const { return variants_or_all(load({}).designs); }

  // As ScenarioFile::full_name.
  std::string full_name(const std::string& variant) const {
    return file_ ? file_->full_name(variant) : variant;
  }

  // As ScenarioFile::value_at.
  Result<std::string> value_at(const std::string& path) const;

  // As ScenarioFile::line_of_component.
  unsigned line_of_component(const std::string& variant, std::string_view name) const {
    return file_ ? file_->line_of_component(variant, name) : 0;
  }

  // As ScenarioFile::stated_values. The values of a draft have no file, because the user has none.
  StatedValues stated_values(Selection selection) const;

  // What the errors call it.
  const std::string& name() const { return name_; }

  // Whether the program carries it. No file then contains its text.
  bool is_from_library() const { return is_from_library_; }
  // Whether it is a draft of the user's other files. No file then contains its text.
  bool is_imported() const { return !draft_.empty(); }
  // Files on disk were to be imported, and that has failed.
  bool has_failed_import() const { return has_failed_import_; }
  // The text of that draft, as `chokepoint import` writes it; empty for a scenario file.
  const std::string& draft() const { return draft_; }
  // The command that writes that draft to a file; empty for a scenario file.
  const std::string& import_command() const { return import_command_; }
  // The names of the deployable units that it was imported from.
  const std::set<std::string>& units() const { return units_; }
  // Null unless it was imported from files that can be read again.
  const repository::ImportedFiles* files() const { return files_.get(); }
  // The text that was loaded.
  const std::string& text() const { return is_imported() ? draft_ : text_; }

 private:
  void import_from(const std::vector<std::string>& paths, const Io& io,
                   const std::optional<std::string>& content = {});

  std::string text_;
  std::string draft_;
  std::vector<std::string> import_notes_;
  bool is_quiet_ = false;
  bool has_failed_import_ = false;
  std::string import_command_;
  std::string name_;
  std::set<std::string> units_;
  std::shared_ptr<const repository::ImportedFiles> files_;
  bool is_from_library_ = false;
  mutable std::optional<ScenarioFile> file_;  // loading changes nothing that anybody sees
  Errors unreadable_;                         // why there is no file
};

}  // namespace chokepoint::cli
