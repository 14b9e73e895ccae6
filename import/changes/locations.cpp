#include "import/changes/locations.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <ranges>
#include <sstream>
#include <utility>
#include <vector>

#include "base/landlock.h"
#include "import/border.h"
#include "import/changes/breakage.h"
#include "import/cloud/pattern.h"
#include "import/lines/locator.h"
#include "import/patch/diff.h"

namespace chokepoint::import::changes {
namespace {

std::string content_within(const Revision& revision, const std::filesystem::path& file) {
  constexpr std::size_t kMostBytes = std::size_t{4} << 20U;
  const Border border(revision.readable);
  Result<std::string> content = read_bytes(file, kMostBytes);
  return content ? *std::move(content) : std::string();
}

std::string name_in(const Revision& to, const std::string& file, const Revision& from) {
  return (to.folder / std::filesystem::path(file).lexically_proximate(from.folder))
      .lexically_normal()
      .string();
}

// Where the value of a Terraform attribute is written, such as in a variable file; may be null.
const Line* deciding_line(const cloud::Resource& resource, const Difference& difference) {
  const auto& all = resource.attributes;
  if (std::ranges::count(all, difference.field, &cloud::Attribute::field) != 1) return nullptr;
  const Lines& lines = std::ranges::find(all, difference.field, &cloud::Attribute::field)->lines;
  return lines.empty() || lines.front().setting.empty() || lines.front().is_default
             ? nullptr
             : &lines.front();
}

Lines lines_in_manifest(const Declaration& owner, Json::json_pointer place,
                        const Revision& revision) {
  std::vector<std::string> keys;
  for (; !place.empty(); place.pop_back()) keys.insert(keys.begin(), place.back());
  if (owner.form == Form::kubernetes) return lines_of(revision.inputs.cluster[owner.index], keys);
  if (owner.form != Form::compose) return {};
  return manifests::service_lines(
      revision.inputs.compose[owner.index].services.at(owner.place.back()), keys);
}

Origin origin_of_attribute(const Declaration& owner, const Edit& edit, const Revision& revision) {
  const Difference& difference = edit.difference;
  Origin origin = owner.origin;
  // What is newly written has changed there, wherever its value comes from.
  const std::string written = difference.place.to_string();
  const bool is_newly_written = edit.before != nullptr && difference.before == nullptr &&
                                owner.lines.contains(written) &&
                                !edit.before->lines.contains(written);
  if (owner.form == Form::terraform && !is_newly_written) {
    if (const Line* line = deciding_line(revision.inputs.resources[owner.index], difference)) {
      origin.file = line->file;
      origin.line = line->line;
      return origin;
    }
  }
  for (auto place = difference.place; !place.empty(); place.pop_back()) {
    if (const Lines lines = lines_in_manifest(owner, place, revision);
        !lines.empty() && !lines.front().setting.empty() && !lines.front().is_default) {
      origin.file = lines.front().file;
      origin.line = lines.front().line;
      return origin;
    }
    for (const char* first : {"", "/0"}) {
      const auto line = owner.lines.find(place.to_string() + first);
      if (line == owner.lines.end()) continue;
      origin.line = line->second;
      return origin;
    }
  }
  return origin;
}

// The first line of code from `first` on, or else the last line. A comment that accepts a risk
// belongs to the same line.
std::uint32_t code_line_from(std::uint32_t first, const std::string& text) {
  std::istringstream lines(text);
  std::uint32_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    if (++number >= first && has_code(line)) break;
  }
  return number;
}

// The line that now follows the place of an old one. Nothing if the old line is still there.
std::optional<std::uint32_t> line_after_removed(std::uint32_t old_line, const FileVersions& file) {
  constexpr std::size_t kMostEditedLines = 300;  // the time of a diff grows with their cube
  std::int64_t shift = 0;                        // from new line numbers to old ones
  for (const v1::Hunk& back : hunks_between("", file.now, file.old, kMostEditedLines)) {
    const std::int64_t offset = old_line - (back.line() + shift);
    if (offset >= 0 && offset < back.added_size())
      return code_line_from(back.line() + static_cast<std::uint32_t>(back.removed_size()),
                            file.now);
    shift += back.added_size() - back.removed_size();
  }
  return std::nullopt;
}

// Whether the old file has this line of the new one, apart from a comment that accepts a risk.
bool is_kept(std::uint32_t number, const FileVersions& file) {
  static const RE2 kEnd(R"(\s*(?:(?:#|//)\s*chokepoint:.*)?$)", RE2::Latin1);
  const auto lines_of = [](const std::string& text) {
    std::vector<std::string> lines;
    std::istringstream stream(text);
    for (std::string line; std::getline(stream, line); lines.push_back(line))
      RE2::Replace(&line, kEnd, "");
    return lines;
  };
  const std::vector<std::string> now = lines_of(file.now);
  if (number == 0 || number > now.size()) return false;
  const std::string& code = now[number - 1];
  return !has_code(code) ||
         std::ranges::count(lines_of(file.old), code) >= std::ranges::count(now, code);
}

// What has followed it in its file and remains there, or else what has preceded it; may be null.
const Declaration* neighbour_of(const Declaration& old, const std::string& file,
                                const Revision& before, const Matching& matching) {
  const Declaration* best = nullptr;
  const auto distance = [&](const Declaration& one) {
    return std::pair(one.origin.line < old.origin.line,
                     std::abs(std::int64_t{one.origin.line} - old.origin.line));
  };
  for (const Declaration& one : before.declarations) {
    const Declaration* now = matching.successor(one);
    if (now == nullptr || one.origin.file != old.origin.file || one.made_by != old.made_by ||
        (one.form == Form::setting && old.form == Form::compose) ||
        std::filesystem::path(now->origin.file).lexically_normal() != file)
      continue;
    if (best == nullptr || distance(one) < distance(*best)) best = &one;
  }
  return best == nullptr ? nullptr : matching.successor(*best);
}

Origin origin_of_removed(const Declaration& old, const Revision& before, const Revision& after,
                         const Matching& matching) {
  std::vector<const Declaration*> near;
  for (const Declaration& one : after.declarations) {
    if (one.form == old.form && cloud::without_keys(one.label) == cloud::without_keys(old.label))
      near.push_back(&one);
  }
  const auto add = [&](const std::string& key) {
    const Declaration* other = matching.find_old(key, old.scope);
    if (other != nullptr && matching.successor(*other) != nullptr)
      near.push_back(matching.successor(*other));
  };
  Origin origin = old.origin;
  origin.file = name_in(after, old.origin.file, before);
  if (const Declaration* next = neighbour_of(old, origin.file, before, matching))
    near.push_back(next);
  // A file that remains has lost it by the call of its module, or by a condition of a template.
  const bool has_file = is_file(origin.file);
  if (has_file) std::ranges::for_each(std::views::reverse(old.made_by), add);
  if (!has_file) {
    for (const std::string& key : old.refers_to) add(key);
    for (const Reference& use : before.references) {
      if (use.owner == old.key) std::ranges::for_each(use.found, add);
    }
  }
  if (!near.empty()) origin.file = near[0]->origin.file;
  origin.line = !near.empty() ? near[0]->origin.line : has_file ? 1 : 0;
  return origin;
}

}  // namespace

FileVersions versions_of_file(const std::string& file, const Revision& before,
                              const Revision& after) {
  return {content_within(before, name_in(before, file, after)), content_within(after, file)};
}

bool has_code(const std::string& line) {
  static const RE2 kNoCode(R"((?:\xEF\xBB\xBF)?\s*(?:(?:#|//|---).*)?)", RE2::Latin1);
  return !RE2::FullMatch(line, kNoCode);
}

v1::Origin EditLocator::locate_edit(const Edit& edit, const Declaration& whole) {
  if (edit.after == nullptr)
    return location_at(origin_of_removed(whole, before_, after_, matching_), whole.label);
  Origin origin = origin_of_attribute(whole, edit, after_);
  const bool replaces_value = edit.before != nullptr && edit.difference.before != nullptr &&
                              edit.difference.after != nullptr;
  if (replaces_value && versions_of(origin.file).old == versions_of(origin.file).now) {
    if (const std::optional<Origin> removed = origin_of_override(edit)) {
      origin.file = removed->file;
      origin.line = removed->line;
    }
  }
  return location_at(origin, whole.label);
}

const FileVersions& EditLocator::versions_of(const std::string& file) {
  const auto [entry, is_new] = files_.try_emplace(file);
  FileVersions& versions = entry->second;
  if (is_new) run_unlimited([&] { versions = versions_of_file(file, before_, after_); });
  return versions;
}

std::optional<Origin> EditLocator::origin_of_override(const Edit& edit) {
  Origin origin;
  // The limit of the new revision hides the old one, and a limit can only be narrowed.
  run_unlimited([&] {
    run_limited(ReadLimit(before_.readable), [&] {
      const Border border(before_.readable);
      origin = origin_of_attribute(*edit.before, edit, before_);
    });
  });
  origin.file = name_in(after_, origin.file, before_);
  const FileVersions& file = versions_of(origin.file);
  if (file.now.empty() || file.now == file.old) return std::nullopt;
  const std::optional<std::uint32_t> line = line_after_removed(origin.line, file);
  if (!line) return std::nullopt;
  // An older comment, or one at an edited line, accepts another risk and must not cover this one.
  const auto accepts_another_risk = [&](const v1::Acceptance& one) {
    return one.location().line() == *line &&
           (std::ranges::count(before_.accepted, one.reason(), &v1::Acceptance::reason) > 0 ||
            !is_kept(*line, file));
  };
  if (std::ranges::any_of(after_.accepted, accepts_another_risk)) return std::nullopt;
  origin.line = *line;
  return origin;
}

}  // namespace chokepoint::import::changes
