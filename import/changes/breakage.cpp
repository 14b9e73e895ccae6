#include "import/changes/breakage.h"

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "import/changes/listing.h"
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

bool has_target(const Uses& uses, const std::string& target) {
  return std::ranges::count(uses, target, &Reference::target) > 0;
}

// `old` and `now` are the references of the same attribute.
bool has_resolved(const Reference& use, const Uses& old, const Uses& now,
                  const Matching& matching) {
  return std::ranges::any_of(old, [&](const Reference* one) {
    // Another target that is still written says nothing about this one.
    if (one->target != use.target && (has_target(old, use.target) || has_target(now, one->target)))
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
                                      "it no longer renders, so no other change is listed"));
  }
  return changes;
}

std::vector<v1::SourceChange> broken_references(const Revision& before, const Revision& after,
                                                const Matching& matching) {
  using Key = std::tuple<std::string, std::string>;
  std::map<Key, Uses> old;
  std::map<Key, Uses> now;
  for (const Reference& use : before.references) old[{use.owner, use.attribute}].push_back(&use);
  for (const Reference& use : after.references) now[{use.owner, use.attribute}].push_back(&use);
  // The target may have moved into a chart or a remote base.
  const bool has_new_gap = std::ranges::any_of(after.declarations, [&](const Declaration& one) {
    return (one.type == "chart" || one.type == kRemoteType ||
            (one.form == Form::unread && one.origin.file.empty())) &&
           matching.is_added(one);
  });
  const auto in_scope = [](Uses uses, const std::string& scope) {
    if (std::ranges::count(uses, scope, &Reference::scope) > 0)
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
      if (is_stand_in || (has_new_gap && !use->is_local)) {
        change.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
        change.set_is_worse(false);
        change.set_takes_away(true);
        *change.mutable_text() += ", unless files that were not read resolve it";
      }
    }
  }
  for (const Origin& store : after.deleted_stores) {
    if (std::ranges::count(before.deleted_stores, store.resource, &Origin::resource) > 0) continue;
    changes.push_back(broken_change(store, store.resource, "the plan deletes this store"));
    changes.back().set_action(v1::CHANGE_ACTION_REMOVED);
  }
  return changes;
}

}  // namespace chokepoint::import::changes
