#include "import/changes/locations.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/landlock.h"
#include "import/changes/breakage.h"
#include "import/cloud/pattern.h"
#include "import/files/border.h"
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

// Where the value of a Terraform attribute is written, such as in a variable file; may be null.
const Line* deciding_line(const cloud::Resource& resource, const Difference& difference,
                          AttributeIndex& index) {
  const auto [entry, is_new] = index.resources.try_emplace(&resource);
  auto& fields = entry->second;
  if (is_new) {
    for (const cloud::Attribute& one : resource.attributes) fields.emplace(one.field, &one);
  }
  if (fields.count(difference.field) != 1) return nullptr;
  const Lines& lines = fields.find(difference.field)->second->lines;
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

// For the YAML and JSON that no other locator knows; 0 if the declaration's file lacks the key.
std::uint32_t line_of_key(const Declaration& owner, std::vector<std::string> steps,
                          AttributeIndex& index) {
  const bool is_template = owner.origin.type.starts_with("cloudformation/");
  const bool is_yaml = cloud::matches("*.yaml|*.yml", owner.origin.file);
  if (steps.empty() ||
      !(is_template || (is_yaml && (owner.is_opaque || owner.form == Form::setting))))
    return 0;
  // Each deployer has the values of its chart under another key.
  if (owner.type == "chart" && steps.size() > 1) steps.erase(steps.begin());
  if (is_template) steps.insert(steps.begin(), owner.key.substr(owner.key.find('.') + 1));
  const KeyLines& lines =
      index.files.try_emplace(owner.origin.file, owner.origin.file).first->second;
  for (; !steps.empty(); steps.pop_back()) {
    if (const std::uint32_t line = lines.find(steps, owner.origin.line)) return line;
  }
  return 0;
}

Origin origin_of_attribute(const Declaration& owner, const Edit& edit, const Revision& revision,
                           AttributeIndex& index) {
  const Difference& difference = edit.difference;
  Origin origin = owner.origin;
  // What is newly written has changed there, wherever its value comes from.
  const std::string written = difference.place.to_string();
  const bool is_newly_written = edit.before != nullptr && difference.before == nullptr &&
                                owner.lines.contains(written) &&
                                !edit.before->lines.contains(written);
  if (owner.form == Form::terraform && !is_newly_written) {
    if (const Line* line =
            deciding_line(revision.inputs.resources[owner.index], difference, index)) {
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
  if (const std::uint32_t line = line_of_key(owner, difference.steps, index)) origin.line = line;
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
std::optional<std::uint32_t> line_after_removed(std::uint32_t old_line, const FileVersions& file,
                                                const std::vector<v1::Hunk>& hunks) {
  std::int64_t shift = 0;  // from new line numbers to old ones
  for (const v1::Hunk& back : hunks) {
    const std::int64_t offset = old_line - (back.line() + shift);
    if (offset >= 0 && offset < back.added_size())
      return code_line_from(back.line() + static_cast<std::uint32_t>(back.removed_size()),
                            file.now);
    shift += back.added_size() - back.removed_size();
  }
  return std::nullopt;
}

// The lines of code that the old file has less often, apart from a comment that accepts a risk.
std::set<std::uint32_t> changed_lines(const FileVersions& file) {
  static const RE2 kEnd(R"(\s*(?:(?:#|//)\s*chokepoint:.*)?$)", RE2::Latin1);
  static const RE2 kAlignment(R"((\S) +)", RE2::Latin1);
  const auto lines_of = [](const std::string& text) {
    std::vector<std::string> lines;
    std::istringstream stream(text);
    for (std::string line; std::getline(stream, line); lines.push_back(line)) {
      RE2::Replace(&line, kEnd, "");
      RE2::GlobalReplace(&line, kAlignment, "\\1 ");
    }
    return lines;
  };
  const std::vector<std::string> now = lines_of(file.now);
  std::map<std::string, int> surplus;
  for (const std::string& line : now) ++surplus[line];
  for (const std::string& line : lines_of(file.old)) --surplus[line];
  std::set<std::uint32_t> numbers;
  for (std::uint32_t number = 1; number <= now.size(); ++number) {
    if (surplus[now[number - 1]] > 0 && has_code(now[number - 1])) numbers.insert(number);
  }
  return numbers;
}

bool changes_code(const v1::Hunk& hunk) {
  return std::ranges::any_of(hunk.added(), has_code) ||
         std::ranges::any_of(hunk.removed(), has_code);
}

}  // namespace

std::string name_in(const Revision& to, const std::string& file, const Revision& from) {
  return (to.folder / std::filesystem::path(file).lexically_proximate(from.folder))
      .lexically_normal()
      .string();
}

void within_border(const Revision& revision, const std::function<void()>& work) {
  // The limit of one revision hides the other, and a limit can only be narrowed.
  run_unlimited([&] {
    run_limited(ReadLimit(revision.readable), [&] {
      const Border border(revision.readable);
      work();
    });
  });
}

FileVersions versions_of_file(const std::string& file, const Revision& before,
                              const Revision& after) {
  return {content_within(before, name_in(before, file, after)), content_within(after, file)};
}

bool has_code(const std::string& line) {
  static const RE2 kNoCode(R"(\s*(?:(?:#|//|---).*)?)", RE2::Latin1);
  return !RE2::FullMatch(without_byte_order_mark(line), kNoCode);
}

v1::Origin EditLocator::locate_edit(const Edit& edit, const Declaration& whole) {
  if (edit.after == nullptr) {
    if (!neighbours_) neighbours_.emplace(before_, after_, matching_);
    return location_at(neighbours_->origin_of_removed(whole), whole.label);
  }
  Origin origin = origin_of_attribute(whole, edit, after_, attributes_);
  const bool replaces_value = edit.before != nullptr && edit.difference.before != nullptr &&
                              edit.difference.after != nullptr;
  const bool removes_setting = whole.form == Form::setting && edit.difference.after == nullptr;
  if (removes_setting || (replaces_value && compared(origin.file).is_same)) {
    if (const std::optional<Origin> removed = origin_of_override(edit)) {
      origin.file = removed->file;
      origin.line = removed->line;
    }
  }
  return location_at(origin, whole.label);
}

EditLocator::ComparedFile& EditLocator::compared(const std::string& file) {
  const auto [entry, is_new] = files_.try_emplace(file);
  ComparedFile& both = entry->second;
  if (!is_new) return both;
  run_unlimited([&] { both.versions = versions_of_file(file, before_, after_); });
  both.is_same = both.versions.old == both.versions.now;
  return both;
}

const std::vector<v1::Hunk>& EditLocator::hunks_of(const std::string& file) {
  constexpr std::size_t kMostEditedLines = 300;  // the time of a diff grows with their cube
  ComparedFile& both = compared(file);
  if (!both.hunks)
    both.hunks = hunks_between("", both.versions.now, both.versions.old, kMostEditedLines);
  return *both.hunks;
}

bool EditLocator::is_changed(const std::string& file, std::uint32_t line) {
  ComparedFile& both = compared(file);
  if (!both.changed) both.changed = changed_lines(both.versions);
  return both.changed->contains(line);
}

bool EditLocator::accepts_another_risk(const std::string& file, std::uint32_t line) {
  return std::ranges::any_of(after_.accepted, [&](const v1::Acceptance& one) {
    return one.location().line() == line && one.location().file() == file &&
           (std::ranges::contains(before_.accepted, one.reason(), &v1::Acceptance::reason) ||
            is_changed(file, line));
  });
}

std::optional<Origin> EditLocator::only_changed_origin(const std::string& own_file) {
  const auto has_edits = [this](const std::string& name) {
    return !compared(name).is_same && !compared(name).versions.old.empty();
  };
  if (!edited_files_) {
    edited_files_.emplace();
    for (const std::filesystem::path name : after_.files) {
      if (has_edits(name)) edited_files_->insert(name.lexically_normal());
    }
  }
  if (!has_edits(own_file) && edited_files_->size() != 1) return std::nullopt;
  const std::string& file = has_edits(own_file) ? own_file : *edited_files_->begin();
  if (std::ranges::count_if(hunks_of(file), changes_code) != 1) return std::nullopt;
  const v1::Hunk& hunk = *std::ranges::find_if(hunks_of(file), changes_code);
  const std::uint32_t line = code_line_from(hunk.line(), compared(file).versions.now);
  // A comment at the only line that has changed can mean nothing else.
  const bool is_one_line = hunk.removed_size() == 1 && hunk.added_size() == 1;
  if (!is_one_line && accepts_another_risk(file, line)) return std::nullopt;
  return Origin{file, line};
}

std::optional<Origin> EditLocator::changed_origin(const Change& change) {
  const Edit& edit = change.edits.front();
  for (const Line& line : change.new_lines) {
    if (!line.setting.empty() && is_changed(line.file, line.line)) return {{line.file, line.line}};
  }
  if (edit.after != nullptr) {
    const auto own = edit.after->lines.find(edit.difference.place.to_string());
    if (own != edit.after->lines.end() && is_changed(edit.after->origin.file, own->second))
      return {{edit.after->origin.file, own->second}};
  }
  if (edit.after == nullptr) {
    const std::string file = name_in(after_, edit.before->origin.file, before_);
    if (compared(file).versions.now.empty()) return std::nullopt;
    if (std::optional<Origin> gone = origin_of_gone(edit.before->origin)) return gone;
  } else if (edit.before != nullptr && edit.difference.before != nullptr) {
    if (std::optional<Origin> gone = origin_of_override(edit)) return gone;
  }
  for (const Line& line : change.old_lines) {
    if (line.setting.empty()) continue;
    if (std::optional<Origin> gone = origin_of_gone({line.file, line.line})) return gone;
  }
  return only_changed_origin(change.result.location().file());
}

void EditLocator::move_to_changed_line(Change& change) {
  v1::Origin& place = *change.result.mutable_location();
  if (is_changed(place.file(), place.line())) return;
  const std::optional<Origin> changed = changed_origin(change);
  if (!changed || (changed->file == place.file() && changed->line == place.line())) return;
  v1::SourceLine& former = *place.add_lines();
  former.set_of(change.result.protections(0).name());
  former.set_file(place.file());
  former.set_line(place.line());
  place.set_file(changed->file);
  place.set_line(changed->line);
}

std::optional<Origin> EditLocator::origin_of_override(const Edit& edit) {
  Origin origin;
  within_border(before_,
                [&] { origin = origin_of_attribute(*edit.before, edit, before_, attributes_); });
  return origin_of_gone(origin);
}

std::optional<Origin> EditLocator::origin_of_gone(Origin origin) {
  origin.file = name_in(after_, origin.file, before_);
  const ComparedFile& file = compared(origin.file);
  if (file.versions.now.empty() || file.is_same) return std::nullopt;
  const std::optional<std::uint32_t> line =
      line_after_removed(origin.line, file.versions, hunks_of(origin.file));
  if (!line || accepts_another_risk(origin.file, *line)) return std::nullopt;
  origin.line = *line;
  return origin;
}

}  // namespace chokepoint::import::changes
