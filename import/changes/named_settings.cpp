// Applies `settings` of settings.yaml. These rows go by the name of a setting, so they also judge
// the values of a chart or module whose files are not on disk.
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

#include "base/split.h"
#include "import/changes/change.h"
#include "import/changes/listing.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

using cloud::matches;

struct Setting {
  std::string field;
  const Json* before = nullptr;
  const Json* after = nullptr;
};

bool applies(const Json& row, const Declaration& owner, const std::string& field,
             bool is_modelled) {
  return matches(text(at(row, "field")), "." + field) &&
         !matches(text(at(row, "except")), owner.type + "." + field) &&
         (!is_modelled || !row.contains("unread"));
}

// An autoscaler beside a count decides instead. What is turned off has nothing to protect.
bool is_overruled(const std::string& field, const Json& section) {
  if (field.ends_with("enabled")) return false;
  return text(at(section, "enabled")) == "false" ||
         (matches("*replicas|*replicacount", field) &&
          text(at(section, {"autoscaling", "enabled"})) == "true");
}

// Lists such as Helm's `set` and a balancer's attributes have the name of a setting in a value.
// Empty for other lists.
std::string field_of_pair(std::string list, const std::string& name) {
  if (!matches("set|*attributes|*parameters|*optionsettings", list)) return {};
  for (const std::string_view step : split(name, ".")) list = field_below(list, std::string(step));
  return list;
}

// The value and what lies below it, down to `depth`. The pairs of a list count at any depth.
void add_values(const Json& value, const std::string& field, int depth,
                std::multimap<std::string, const Json*>& values) {
  if (depth >= 0) values.emplace(field, &value);
  if (!value.is_structured()) return;
  for (const auto& [name, content] : {std::pair("name", "value"), std::pair("Key", "Value")}) {
    const std::string list = field.substr(0, field.find(".fnif"));
    const std::string own = field_of_pair(list, text(at(value, name)));
    if (!own.empty() && value.contains(content)) values.emplace(own, &value[content]);
  }
  for (const auto& [key, member] : value.items()) {
    const std::string inner = value.is_array() ? field : field_below(field, key);
    if (!is_overruled(inner, value)) add_values(member, inner, depth - 1, values);
  }
}

// A section that is removed takes its settings along. A new section, or an element of a list, is
// more likely a whole component than a part of one.
std::vector<Setting> settings_of(const Difference& one) {
  constexpr int kAnyDepth = 100;
  if (one.before != nullptr && one.after != nullptr) {
    const bool is_of_pair = one.field == field_below(one.element_field, "value");
    const std::string own = is_of_pair ? field_of_pair(one.element_field, one.element) : "";
    return {{own.empty() ? one.field : own, one.before, one.after}};
  }
  const bool is_removed = one.after == nullptr;
  const bool is_element = one.place.back() == "-" || cloud::is_digits(one.place.back());
  std::multimap<std::string, const Json*> values;
  add_values(is_removed ? *one.before : *one.after, one.field,
             is_element   ? -1
             : is_removed ? kAnyDepth
                          : 1,
             values);
  std::vector<Setting> settings;
  for (const auto& [field, value] : values)
    settings.push_back({field, is_removed ? value : nullptr, is_removed ? nullptr : value});
  return settings;
}

class SettingJudge {
 public:
  explicit SettingJudge(const Parts& new_parts) : parts_(new_parts) {}

  void judge(Change& change) {
    const Edit& edit = change.edits.front();
    if (!change.result.protections().empty() || change.is_irrelevant || edit.before == nullptr ||
        edit.after == nullptr || edit.difference.steps.empty() ||
        is_overruled(edit.difference.field, section_of(edit, 1)))
      return;
    const Declaration& owner = *edit.after;
    const bool is_modelled = parts_.defined_by(owner) != nullptr ||
                             matches(text(settings_table("modelled")), owner.type);
    for (const Setting& setting : settings_of(edit.difference)) {
      const bool is_in_new_section =
          setting.before == nullptr && edit.difference.after->is_object();
      for (const Json& row : settings_table("settings")) {
        if (is_in_new_section && row.contains("default")) continue;
        if (applies(row, owner, setting.field, is_modelled) && add(row, setting, change)) break;
      }
    }
  }

 private:
  // The section of the new revision that contains the setting, or one further up.
  static const Json& section_of(const Edit& edit, int levels) {
    Json::json_pointer place = edit.difference.place;
    for (; levels > 0 && !place.empty(); --levels) place.pop_back();
    return value_or_null(edit.after->value, place);
  }

  static bool has_one_replica(const Edit& edit) {
    return std::ranges::any_of(std::array{1, 2}, [&](int levels) {
      const Json& section = section_of(edit, levels);
      return text(at(section, "replicas")) == "1" || text(at(section, "replicaCount")) == "1";
    });
  }

  // Whether the declaration has gained the same protection under another name.
  bool has_moved(const Json& row, const Edit& edit) {
    const Declaration& owner = *edit.after;
    const auto [known, is_new] = moves_.try_emplace({&owner, &row});
    if (!is_new) return known->second;
    const auto gives_it = [&](const std::string& field, const Json& value) {
      if (matches(text(at(row, "unless")), "." + field)) return true;
      return std::ranges::any_of(settings_table("settings"), [&](const Json& other) {
        if (other["name"] != row["name"] || !applies(other, owner, field, false)) return false;
        const std::optional<Level> level = level_in_row(other, value);
        return level && level->value > (other.contains("count") ? 1 : 0);
      });
    };
    return known->second = std::ranges::any_of(
               differences(edit.before->value, owner.value), [&](const Difference& one) {
                 return one.after != nullptr && any_field(*one.after, one.field, gives_it);
               });
  }

  // Returns whether the row knows the setting.
  bool add(const Json& row, const Setting& setting, Change& change) {
    const Edit& edit = change.edits.front();
    const std::string name = text(row["name"]);
    const auto level_of = [&](const Json* value) -> std::optional<Level> {
      if (row.contains("absent")) return flag_level(value == nullptr);
      return level_in_row(row, value != nullptr ? *value : at(row, "default"));
    };
    const bool is_count = row.contains("count");
    std::optional<Level> old = level_of(setting.before);
    std::optional<Level> now = level_of(setting.after);
    // An unknown default counts as better than a count of zero, and as worse than a removed value.
    if (setting.before == nullptr && is_count && now && now->value == 0)
      old = Level{1, "the default"};
    if (setting.after == nullptr && !now && old && old->value > (is_count ? 1 : 0) &&
        !row.contains("keeps_default"))
      now = Level{0, "the default", {}, "Its default now decides, which these files do not show."};
    if (!old || !now || old->value == now->value) return false;
    const bool is_lower =
        protections::is_worse(name, old->value, now->value, !has_one_replica(edit));
    if (is_lower && (setting.after == nullptr || row.contains("unless")) && has_moved(row, edit))
      return false;
    // The section and its switch are one protection.
    if (!std::ranges::contains(change.result.protections(), name, &v1::ProtectionChange::name)) {
      add_protection(component_of(change), edit.after->origin, name, *old, *now, is_lower, change);
    }
    return true;
  }

  std::string component_of(const Change& change) const {
    const Declaration& owner = *change.edits.front().after;
    if (const Part* part = parts_.defined_by(owner)) return part->name;
    // Such a file has a section for each component.
    const std::string& path = change.result.attribute();
    if (owner.type == kValuesType && path.contains('.')) return path.substr(0, path.rfind('.'));
    const bool is_all = change.edits.size() > 1 || owner.label.ends_with("[0]");
    return is_all ? cloud::without_keys(owner.label) : owner.label;
  }

  const Parts& parts_;
  std::map<std::pair<const Declaration*, const Json*>, bool> moves_;  // by owner and row
};

// The first count above zero that a setting names; zero without one.
Level named_replicas(const Declaration& owner) {
  const bool is_modelled = matches(text(settings_table("modelled")), owner.type);
  Level replicas;
  any_field(owner.value, "", [&](const std::string& field, const Json& value) {
    return std::ranges::any_of(settings_table("settings"), [&](const Json& row) {
      if (text(row["name"]) == kReplicas && applies(row, owner, field, is_modelled))
        replicas = level_in_row(row, value).value_or(Level());
      return replicas.value > 0;
    });
  });
  return replicas;
}

// A resource or module that is switched off loses its replicas, unless a twin is switched on.
void judge_switched_off(const RevisionPair& pair, Change& change) {
  const Edit& edit = change.edits.front();
  if (edit.after != nullptr || edit.before == nullptr || edit.before->form != Form::terraform ||
      change.is_irrelevant || change.removes_part || !change.result.protections().empty())
    return;
  const Declaration& old = *edit.before;
  const Level replicas = named_replicas(old);
  const std::optional<Origin> line = replicas.value > 0 ? pair.switch_of(old) : std::nullopt;
  const auto is_twin = [&](const Declaration& one) {  // its type may end with a version
    return one.scope == old.scope && one.type.starts_with(old.type) &&
           pair.matching.is_added(one) && named_replicas(one).value >= replicas.value;
  };
  if (!line || std::ranges::any_of(pair.after.declarations, is_twin)) return;
  add_switched_off(old.label.ends_with("[0]") ? cloud::without_keys(old.label) : old.label,
                   old.origin, *line, kReplicas, replicas.text, change);
}

}  // namespace

void add_named_settings(const RevisionPair& pair, const Parts& new_parts,
                        std::vector<Change>& changes) {
  SettingJudge judge(new_parts);
  for (Change& change : changes) {
    if (change.is_absorbed) continue;
    judge.judge(change);
    judge_switched_off(pair, change);
  }
}

}  // namespace chokepoint::import::changes
