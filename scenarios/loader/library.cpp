#include "scenarios/loader/library.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <system_error>

#include "scenarios/loader/text_file.h"
#include "scenarios/model/nearest.h"

namespace chokepoint {
namespace {

// The line for editors names the schema by a path that exists only in the source tree.
std::string_view without_schema_line(std::string_view text) {
  if (!text.starts_with("# yaml-language-server:")) return text;
  text.remove_prefix(text.find('\n') + 1);
  if (text.starts_with("#\n")) text.remove_prefix(2);
  return text;
}

// The scenarios whose names are close to `word` or contain it, as a question; empty if none is.
std::string suggest_library_names(std::string word) {
  constexpr std::size_t kShortestPart = 3;
  boost::to_lower(word);
  std::vector<std::string> near;
  for (const LibraryScenario& scenario : library()) {
    const std::vector<std::string> names = {std::string(scenario.name),
                                            std::string(scenario.full_name)};
    const bool is_part =
        word.size() >= kShortestPart &&
        std::ranges::any_of(names, [&](const std::string& name) { return name.contains(word); });
    if (is_part || !nearest(word, names).empty()) near.push_back("'" + names.front() + "'");
  }
  return near.empty() ? "" : fmt::format("did you mean {}?", fmt::join(near, " or "));
}

}  // namespace

const std::vector<LibraryScenario>& library() {
  static const std::vector<LibraryScenario> all = [] {
    std::vector<LibraryScenario> scenarios = embedded_library();
    for (LibraryScenario& scenario : scenarios) scenario.text = without_schema_line(scenario.text);
    return scenarios;
  }();
  return all;
}

const LibraryScenario& library_bad_days() {
  static const LibraryScenario days = {.name = "bad-days",
                                       .full_name = "bad-days",
                                       .kind = "bad_days",
                                       .file = "../bad-days.yaml",
                                       .summary = "Seven bad days that any design can meet",
                                       .text = built_in_bad_days()};
  return days;
}

Result<const LibraryScenario*> find_in_library(std::string_view name) {
  static const LibraryScenario review = {.name = kDesignReview,
                                         .full_name = kDesignReview,
                                         .kind = "bad_days",
                                         .file = "../design-review.yaml",
                                         .summary = "The bad days for a choice between designs",
                                         .text = built_in_design_review()};
  const std::array lists = {&library_bad_days(), &review};
  for (const LibraryScenario* list : lists) {
    if (name == list->name) return list;
  }
  for (const LibraryScenario& scenario : library()) {
    if (name == scenario.name || name == scenario.full_name) return &scenario;
  }
  std::string near = suggest_library_names(std::filesystem::path(name).stem());
  for (const LibraryScenario* list : lists) {
    if (!nearest(name, {std::string(list->name)}).empty())
      near = fmt::format("did you mean '{}'?", list->name);
  }
  return Error{.code = Code::not_found,
               .message = fmt::format("the library has no scenario '{}'", name),
               .hint = near.empty() ? "`chokepoint library` lists its scenarios" : near};
}

const LibraryScenario* library_scenario_at(const std::filesystem::path& path) {
  std::error_code ignored;
  if (path.has_parent_path() || exists(std::filesystem::symlink_status(path, ignored))) {
    return nullptr;
  }
  const Result<const LibraryScenario*> found = find_in_library(path.native());
  return found ? *found : nullptr;
}

Result<std::string> read_scenario_text(const std::filesystem::path& path) {
  if (const LibraryScenario* scenario = library_scenario_at(path)) {
    return std::string(scenario->text);
  }
  Result<std::string> text = read_text_file(path);
  if (text || text.error().code != Code::not_found || path.has_parent_path()) return text;
  std::error_code ignored;
  if (std::filesystem::is_symlink(path, ignored)) return text;
  Error error = text.error();
  if (!path.has_extension()) {
    error.message += ", and no such scenario in the library";
    error.hint = std::filesystem::exists(path.string() + ".yaml", ignored)
                     ? fmt::format("did you mean '{}.yaml'?", path.string())
                     : find_in_library(path.native()).error().hint;
  } else if (find_in_library(path.stem().native())) {
    error.hint = fmt::format("for the scenario of the library, write '{}'", path.stem().string());
  }
  return error;
}

}  // namespace chokepoint
