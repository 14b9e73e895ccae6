#include "cli/studio/file.h"

#include <fmt/format.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>

#include "base/atomic_file.h"
#include "base/escape.h"
#include "base/hyphenated.h"
#include "gameday/plan/sha256.h"
#include "scenarios/loader/file_kinds.h"
#include "scenarios/loader/library.h"

namespace chokepoint::cli {

namespace fs = std::filesystem;

namespace {

bool is_missing(const fs::path& path) {
  std::error_code ignored;
  return fs::status(path, ignored).type() == fs::file_type::not_found;
}

constexpr std::string_view kOriginLine = "# Imported from ";

// Empty if the text names none.
std::string_view origin_in(std::string_view text) {
  return text.starts_with(kOriginLine) ? text.substr(0, text.find_first_of("\r\n")) : "";
}

bool continues(const fs::path& path, std::string_view start) {
  std::error_code ignored;
  if (!fs::is_regular_file(path, ignored)) return false;
  const Result<std::string> text = read_scenario_text(path);
  if (!text || !text->contains("scenario") || !is_meant_as_scenario(*text)) return false;
  return origin_in(*text).empty() || origin_in(*text) == origin_in(start);
}

// In valid UTF-8, so that it comes back from the page unchanged.
std::string name_of(const StudioSource& source) {
  return escape_line(source.path.filename().string());
}

v1::StudioFile studio_file(const StudioSource& source, std::string text) {
  v1::StudioFile file;
  file.set_name(name_of(source));
  file.set_sha256(controller::sha256(text));
  file.set_text(std::move(text));
  return file;
}

}  // namespace

StudioSource studio_source(const std::string& argument) {
  const LibraryScenario* scenario = library_scenario_at(argument);
  if (scenario != nullptr) return new_studio_source(argument, std::string(scenario->text));
  if (argument.empty()) return new_studio_source("my-design", "scenario: my-design\n");
  const fs::path path = argument;
  std::error_code ignored;
  // A name without such an extension is more likely a slip than a new file.
  const bool is_new = (path.extension() == ".yaml" || path.extension() == ".yml") &&
                      !fs::exists(fs::symlink_status(path, ignored)) &&
                      fs::is_directory(fs::absolute(path, ignored).parent_path(), ignored);
  if (!is_new) return {.path = path};
  std::string name = hyphenated(path.stem().string());
  boost::to_lower(name);
  const bool is_name =
      std::isalpha(static_cast<unsigned char>(name[0])) != 0 && !name.ends_with('-');
  return {.path = path, .built_in = fmt::format("scenario: {}\n", is_name ? name : "my-design")};
}

StudioSource new_studio_source(const std::string& scenario, std::string text) {
  fs::path copy = scenario + ".yaml";
  std::error_code ignored;
  for (int number = 2; fs::exists(fs::symlink_status(copy, ignored)); ++number) {
    if (continues(copy, text)) return {.path = copy};
    copy = fmt::format("{}-{}.yaml", scenario, number);
  }
  return {.path = copy, .built_in = std::move(text)};
}

StudioSource draft_source(const std::string& scenario, const std::string& draft,
                          const std::string& origin) {
  return new_studio_source(scenario + "-draft",
                           fmt::format("{}{}\n{}", kOriginLine, origin, draft));
}

Status check_is_scenario(const fs::path& path, const std::string& text) {
  if (is_meant_as_scenario(text)) return Ok{};
  return Error{.code = Code::denied,
               .message = fmt::format("{} is not a scenario, so the studio leaves it as it is",
                                      path.string()),
               .hint = "start the studio with a scenario, a new .yaml file, or files to import"};
}

Result<v1::StudioFile> open_file(const StudioSource& source) {
  if (!source.built_in.empty() && is_missing(source.path)) {
    v1::StudioFile file = studio_file(source, source.built_in);
    file.clear_sha256();
    return file;
  }
  Result<std::string> text = read_scenario_text(source.path);
  if (!text) return text.error();
  return studio_file(source, *std::move(text));
}

Result<v1::StudioFile> save_file(const StudioSource& source, const v1::StudioFile& file,
                                 const std::string& last_saved) {
  const fs::path& path = source.path;
  // An open page outlives its studio, and the next one on that port may have another file.
  if (file.name() != name_of(source)) {
    return Error{.code = Code::denied,
                 .message = fmt::format("the studio now edits {}, so {} was not saved",
                                        name_of(source), file.name()),
                 .hint = "start it with that file again"};
  }
  const bool exists = !is_missing(path);
  const Result<std::string> there = exists ? read_scenario_text(path) : std::string();
  if (!there) return there.error();
  const std::string hash = exists ? controller::sha256(*there) : "";
  if (const Status own = check_is_scenario(path, *there); !own && hash != last_saved)
    return own.error();
  const Error changed{.code = Code::conflict,
                      .message = fmt::format("{} has changed on disk", path.filename().string()),
                      .hint = "copy your text, then reload the page"};
  if (exists && hash != file.sha256() && *there != file.text()) return changed;
  if (Status written = write_file(path, file.text(), {.expected = *there}); !written) {
    return written.error().code == Code::conflict ? changed : written.error();
  }
  // Not read again: the hash of a later save would let this page overwrite it.
  return studio_file(source, file.text());
}

}  // namespace chokepoint::cli
