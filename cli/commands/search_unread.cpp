#include "cli/commands/search_unread.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "cli/files/system_files.h"
#include "import/border.h"
#include "import/changes/breakage.h"
#include "import/cloud/pattern.h"
#include "import/paths.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;
using import::changes::Revision;

bool is_about_text(const Error& error, const Revision& files) {
  std::error_code ignored;
  return error.code == Code::invalid_input && error.where && !files.folder.empty() &&
         fs::is_regular_file(error.where->file, ignored);
}

v1::SourceChange change_of_file(v1::ChangeClass kind, const std::string& file, int line,
                                const std::string& text) {
  v1::SourceChange change;
  change.set_change_class(kind);
  change.set_action(v1::CHANGE_ACTION_CHANGED);
  change.set_is_worse(kind == v1::CHANGE_CLASS_BROKEN);
  change.set_text(text);
  v1::Origin& location = *change.mutable_location();
  location.set_file(fs::path(file).lexically_normal().string());
  location.set_line(static_cast<std::uint32_t>(line));
  location.set_resource(fs::path(file).filename().string());
  location.set_type("unread");
  return change;
}

bool may_deploy(const fs::path& file, const Revision& after) {
  const auto contains_it = [&](const std::string& used) {
    return import::is_below(file, import::real_path(used));
  };
  const auto is_related = [&](const std::string& used) {
    return contains_it(used) || import::is_below(import::real_path(used), file);  // a submodule
  };
  const std::string name = file.filename();
  if (std::ranges::any_of(after.files, is_related) ||
      import::cloud::matches("*.tf|*.tofu|*.tfvars|*.tfvars.json|terragrunt.hcl|.env", name))
    return true;
  if (!contains_it(after.folder)) return false;
  std::error_code ignored;
  if (fs::is_directory(file, ignored)) return false;
  return fs::exists(file, ignored) ? is_importable(file)
                                   : import::cloud::matches("*.yaml|*.yml|*.json", name);
}

}  // namespace

std::vector<v1::SourceChange> newly_broken_files(const Error& error, const Revision& before,
                                                 const Revision& after) {
  if (!error.where || !is_about_text(error, after))
    return import::changes::broken_files(before, after);
  return {change_of_file(
      v1::CHANGE_CLASS_BROKEN, error.where->file, error.where->line,
      fmt::format("it is no longer valid, so no other change is listed ({})", error.message))};
}

std::optional<v1::SourceChange> repair_of(const Error& error, const Revision& before,
                                          const Revision& after) {
  const std::vector<v1::SourceChange> broken = newly_broken_files(error, after, before);
  if (broken.empty()) return std::nullopt;
  const fs::path file = fs::path(broken[0].location().file()).lexically_proximate(before.folder);
  return change_of_file(v1::CHANGE_CLASS_NOT_JUDGED, after.folder / file, 0,
                        "it was not valid in the baseline, so nothing can be compared");
}

Result<std::optional<v1::SourceChange>> unknown_files_of(const GitRevision& git,
                                                         const std::string& revision,
                                                         const Revision& after) {
  std::vector<std::string> names;
  for (const GitRevision::Unknown& one : git.unknown()) {
    names.push_back(one.path.lexically_proximate(import::real_path(".")).string());
    if (one.is_encrypted || !may_deploy(one.path, after)) continue;
    return Error{.code = Code::unavailable,
                 .message = fmt::format("this clone lacks {} of the revision {}",
                                        import::abridged({names.back()}), revision),
                 .hint = "fetch the revision without --filter, and with --recurse-submodules"};
  }
  if (names.empty()) return std::optional<v1::SourceChange>();
  v1::SourceChange change = change_of_file(v1::CHANGE_CLASS_NOT_JUDGED, names.front(), 0,
                                           "the old content is encrypted, or not in this clone");
  change.mutable_location()->set_resource(import::abridged(names));
  return std::optional(change);
}

}  // namespace chokepoint::cli
