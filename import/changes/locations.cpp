#include "import/changes/locations.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <ranges>
#include <utility>

#include "import/border.h"
#include "import/changes/breakage.h"
#include "import/cloud/pattern.h"
#include "import/lines/locator.h"

namespace chokepoint::import::changes {
namespace {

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
  const std::filesystem::path relative =
      std::filesystem::path(old.origin.file).lexically_proximate(before.folder);
  origin.file = (after.folder / relative).lexically_normal().string();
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

v1::Origin locate_edit(const Edit& edit, const Declaration& whole, const Revision& before,
                       const Revision& after, const Matching& matching) {
  return location_at(edit.after == nullptr ? origin_of_removed(whole, before, after, matching)
                                           : origin_of_attribute(whole, edit, after),
                     whole.label);
}

}  // namespace chokepoint::import::changes
