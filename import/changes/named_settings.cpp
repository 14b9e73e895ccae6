// Applies `settings` of settings.yaml. These rows go by the name of a setting, so they also judge
// the values of a chart or module whose files are not on disk.
#include <algorithm>
#include <optional>

#include "import/changes/change.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

using cloud::matches;

bool applies(const Json& row, const Declaration& owner, const std::string& field,
             bool is_modelled) {
  return matches(text(at(row, "field")), "." + field) &&
         !matches(text(at(row, "except")), owner.type + "." + field) &&
         (!is_modelled || !row.contains("unread"));
}

// The section that contains the setting, in the new revision.
const Json& section_of(const Edit& edit) {
  return value_or_null(edit.after->value, edit.difference.place.parent_pointer());
}

// An autoscaler beside a count decides instead. What is turned off has nothing to protect.
bool is_overruled(const Edit& edit) {
  const Json& section = section_of(edit);
  if (edit.difference.field.ends_with("enabled")) return false;
  return text(at(section, "enabled")) == "false" ||
         (matches("*replicas|*replicacount", edit.difference.field) &&
          text(at(section, {"autoscaling", "enabled"})) == "true");
}

// Whether the declaration has gained the same protection under another name.
bool has_moved(const Json& row, const Edit& edit) {
  const Declaration& owner = *edit.after;
  const auto gives_it = [&](const std::string& field, const Json& value) {
    if (matches(text(at(row, "unless")), "." + field)) return true;
    return std::ranges::any_of(settings_table("settings"), [&](const Json& other) {
      const std::optional<Level> level = level_in_row(other, value);
      return other["name"] == row["name"] && applies(other, owner, field, false) && level &&
             level->value > (other.contains("count") ? 1 : 0);
    });
  };
  return std::ranges::any_of(
      differences(edit.before->value, owner.value), [&](const Difference& one) {
        return one.after != nullptr && any_field(*one.after, one.field, gives_it);
      });
}

struct SettingValues {
  std::string field;
  const Json* before = nullptr;
  const Json* after = nullptr;
};

// A section that is removed takes its switch along.
SettingValues values_of(const Difference& difference) {
  for (const char* key : {"enabled", "create", "prevent_destroy"}) {
    if (difference.after != nullptr) break;
    const bool is_block = difference.before->is_array() && difference.before->size() == 1;
    const Json& flag = at(is_block ? difference.before->front() : *difference.before, key);
    if (!flag.is_null()) return {field_below(difference.field, key), &flag};
  }
  return {difference.field, difference.before, difference.after};
}

// Returns whether the row knows the setting.
bool add_setting(const Json& row, const Edit& edit, const SettingValues& values, const Part* part,
                 Change& change) {
  const auto level_of = [&](const Json* value) {
    return level_in_row(row, value != nullptr ? *value : at(row, "default"));
  };
  const bool is_count = row.contains("count");
  std::optional<Level> old = level_of(values.before);
  std::optional<Level> now = level_of(values.after);
  // No default is zero, and none is likely to be better than what somebody wrote.
  if (values.before == nullptr && is_count && now && now->value == 0) old = Level{1, "the default"};
  if (values.after == nullptr && !now && old && old->value > (is_count ? 1 : 0) &&
      !row.contains("keeps_default"))
    now = Level{0, "the default", "Its default now decides, which these files do not show."};
  if (!old || !now || old->value == now->value) return false;
  const bool is_lower = now->value < old->value && (!is_count || now->value <= 1);
  if (is_lower && (values.after == nullptr || row.contains("unless")) && has_moved(row, edit))
    return false;
  const Declaration& owner = *edit.after;
  add_protection(part != nullptr ? part->name : owner.label, owner.origin, text(row["name"]), *old,
                 *now, is_lower, change);
  return true;
}

}  // namespace

void add_named_settings(const Parts& new_parts, Change& change) {
  const Edit& edit = change.edits.front();
  if (!change.result.protections().empty() || change.is_irrelevant || edit.before == nullptr ||
      edit.after == nullptr || edit.difference.steps.empty() || is_overruled(edit))
    return;
  const Declaration& owner = *edit.after;
  const Part* part = new_parts.defined_by(owner);
  const bool is_modelled = part != nullptr || matches(text(settings_table("modelled")), owner.type);
  const SettingValues values = values_of(edit.difference);
  for (const Json& row : settings_table("settings")) {
    if (applies(row, owner, values.field, is_modelled) &&
        add_setting(row, edit, values, part, change))
      return;
  }
}

}  // namespace chokepoint::import::changes
