#include "import/changes/breakage.h"

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "import/changes/listing.h"
#include "import/changes/locations.h"
#include "import/lines/locator.h"

namespace chokepoint::import::changes {
namespace {

v1::SourceChange broken_change(const Origin& origin, const std::string& label,
                               const std::string& text) {
  v1::SourceChange change;
  change.set_change_class(v1::CHANGE_CLASS_BROKEN);
  change.set_action(v1::CHANGE_ACTION_CHANGED);
  change.set_is_worse(true);
  *change.mutable_location() = location_at(origin, label);
  change.set_text(text);
  return change;
}

using Uses = std::vector<const Reference*>;

std::ptrdiff_t count_of(const Uses& uses, const std::string& target) {
  return std::ranges::count(uses, target, &Reference::target);
}

bool has_target(const Uses& uses, const std::string& target) { return count_of(uses, target) > 0; }

// The invalid files of one revision that are not invalid in the other, by their names in `to`.
std::map<std::string, const Error*> only_invalid_in(const Revision& one, const Revision& other,
                                                    const Revision& to) {
  std::map<std::string, const Error*> files;
  for (const auto& [file, error] : one.invalid) files[name_in(to, file, one)] = &error;
  for (const auto& [file, error] : other.invalid) files.erase(name_in(to, file, other));
  return files;
}

Origin origin_of_file(const std::string& file, int line) {
  return {.file = file, .line = static_cast<std::uint32_t>(line), .type = "unread"};
}

// `old` and `now` are the references of the same attribute.
bool has_resolved(const Reference& use, const Uses& old, const Uses& now,
                  const Matching& matching) {
  return std::ranges::any_of(old, [&](const Reference* one) {
    // Another target that is written as often as before says nothing about this one.
    if (one->target != use.target &&
        (has_target(old, use.target) || count_of(now, one->target) >= count_of(old, one->target)))
      return false;
    return std::ranges::any_of(one->found, [&](const std::string& key) {
      return !use.is_guard || matching.find_new(key, "") != nullptr;
    });
  });
}

}  // namespace

v1::Origin location_at(const Origin& origin, const std::string& label) {
  v1::Origin location;
  location.set_file(origin.file);
  location.set_line(origin.line);
  location.set_resource(label);
  location.set_type(origin.type);
  return location;
}

std::vector<v1::SourceChange> broken_files(const Revision& before, const Revision& after) {
  namespace fs = std::filesystem;
  std::vector<v1::SourceChange> changes;
  for (const auto& [file, error] : only_invalid_in(after, before, after)) {
    changes.push_back(broken_change(origin_of_file(file, error->where ? error->where->line : 0),
                                    fs::path(file).filename(),
                                    "it is no longer valid (" + error->message + ")"));
  }
  if (!changes.empty()) return changes;
  for (const Declaration& one : after.declarations) {
    if (one.broken.empty()) continue;
    const fs::path unit = fs::path(one.broken).lexically_proximate(after.folder);
    const auto lacks_values = [&](const Declaration& gap) {
      return !gap.broken.empty() && gap.origin.file == gap.broken && gap.label != unit;
    };
    // The values that a chart requires may be in the encrypted file.
    if (!after.encrypted.empty() && lacks_values(one)) continue;
    std::error_code ignored;
    // The same chart with other values may have the name of the folder, but not its files.
    const auto was_unread = [&](const Declaration& old) {
      // Their labels have the line at which Helm stops, which any edit may shift.
      if (lacks_values(one) && lacks_values(old))
        return fs::path(old.broken).lexically_proximate(before.folder) == unit;
      if (old.form != Form::unread || old.label != unit) return old.key == one.key;
      return fs::equivalent(old.origin.file, before.folder / unit, ignored);
    };
    if (fs::exists(before.folder / unit, ignored) &&
        std::ranges::none_of(before.declarations, was_unread))
      changes.push_back(broken_change(one.origin, one.label == "." ? "the folder" : one.label,
                                      "it no longer renders"));
  }
  return changes;
}

void add_repairs(const Revision& before, const Revision& after,
                 std::vector<v1::SourceChange>& changes) {
  for (const auto& [name, error] : only_invalid_in(before, after, after)) {
    const std::filesystem::path file = name;
    std::erase_if(changes, [&](const v1::SourceChange& one) {
      return std::filesystem::path(one.location().file()).lexically_normal() == file;
    });
    v1::SourceChange& change = changes.emplace_back(
        broken_change(origin_of_file(file, 0), file.filename(),
                      "it was not valid in the baseline, so it cannot be compared"));
    change.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
    change.set_is_worse(false);
  }
}

std::vector<v1::SourceChange> broken_references(const RevisionPair& pair) {
  const Revision& before = pair.before;
  const Revision& after = pair.after;
  const Matching& matching = pair.matching;
  using Key = std::tuple<std::string, std::string>;
  std::map<Key, Uses> old;
  std::map<Key, Uses> now;
  for (const Reference& use : before.references) old[{use.owner, use.attribute}].push_back(&use);
  for (const Reference& use : after.references) now[{use.owner, use.attribute}].push_back(&use);
  // The target may have moved into a new chart or remote base in the same folder or namespace.
  std::set<std::string> folders;
  std::set<std::string> spaces;
  bool has_nameless_gap = false;
  for (const Declaration& one : after.declarations) {
    if (!matching.is_added(one)) continue;
    has_nameless_gap |= one.form == Form::unread && one.origin.file.empty();
    if (one.type != "chart" && one.type != kRemoteType) continue;
    folders.insert(pair.folder_of(one.origin.file, false));
    if (!one.scope.empty()) spaces.insert(one.scope);
  }
  const auto may_have_moved = [&](const Reference& use) {
    return has_nameless_gap || spaces.contains(use.scope) ||
           folders.contains(pair.folder_of(use.origin.file, false));
  };
  const auto in_scope = [](Uses uses, const std::string& scope) {
    if (std::ranges::contains(uses, scope, &Reference::scope))
      std::erase_if(uses, [&](const Reference* one) { return one->scope != scope; });
    return uses;
  };
  std::vector<v1::SourceChange> changes;
  for (const auto& [key, uses] : now) {
    std::set<std::pair<std::string, std::string>> seen;
    for (const Reference* use : uses) {
      if (!use->found.empty() || !seen.emplace(use->scope, use->target).second) continue;
      const Uses earlier = in_scope(old[key], use->scope);
      const bool is_new_mistake = use->is_local && !has_target(earlier, use->target);
      if (!is_new_mistake && !has_resolved(*use, earlier, in_scope(uses, use->scope), matching))
        continue;
      v1::SourceChange& change =
          changes.emplace_back(broken_change(use->origin, use->label, use->lack));
      change.set_attribute(use->attribute);
      if (use->object != nullptr) {
        const Lines lines = import::locate(*use->object, *use->part).lines;
        if (!lines.empty()) {
          change.mutable_location()->set_file(lines.front().file);
          change.mutable_location()->set_line(lines.front().line);
        }
      }
      // The objects of a chart that is not on disk are incomplete.
      const Declaration* owner = matching.find_new(use->owner, use->scope);
      const bool is_stand_in =
          owner != nullptr && owner->form == Form::kubernetes && !owner->made_by.empty();
      if (is_stand_in || (may_have_moved(*use) && !use->is_local)) {
        change.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
        change.set_is_worse(false);
        change.set_takes_away(true);
        *change.mutable_text() += ", unless files that were not read resolve it";
      }
    }
  }
  for (const Origin& store : after.deleted_stores) {
    if (std::ranges::contains(before.deleted_stores, store.resource, &Origin::resource)) continue;
    changes.push_back(broken_change(store, store.resource, "the plan deletes this store"));
    changes.back().set_action(v1::CHANGE_ACTION_REMOVED);
  }
  return changes;
}

}  // namespace chokepoint::import::changes
