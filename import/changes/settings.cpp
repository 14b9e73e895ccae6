#include "import/changes/settings.h"

#include <re2/re2.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <functional>
#include <sstream>
#include <utility>

#include "base/assert.h"
#include "base/boolean.h"
#include "import/cloud/pattern.h"

namespace chokepoint {
std::string_view gate_settings();  // embedded
}

namespace chokepoint::import::changes {
namespace {

using cloud::matches;

bool any_changed_field(const Difference& difference, const FieldTest& test) {
  return (difference.before != nullptr && any_field(*difference.before, difference.field, test)) ||
         (difference.after != nullptr && any_field(*difference.after, difference.field, test));
}

// CloudFormation has the attributes of a resource below `Properties`.
std::string own_field(const Declaration& owner, const std::string& field) {
  constexpr std::string_view kProperties = "properties.";
  const bool is_nested = owner.form == Form::document && field.starts_with(kProperties);
  return is_nested ? field.substr(kProperties.size()) : field;
}

bool is_open(const Json& value) { return value.is_object() || is_unknown_value(value); }

std::optional<Level> list_level(const Json& row, const Json& list) {
  // The zones of a DNS provider are domains.
  const auto is_domain = [](const Json& one) {
    return one.is_structured() || (!is_unknown_value(one) && text(one).contains('.'));
  };
  if (text(at(row, "count")) != "list" || std::ranges::any_of(list, is_domain)) return std::nullopt;
  return Level{static_cast<double>(list.size()), std::to_string(list.size())};
}

std::optional<Level> word_level(const Json& row, const std::string& word) {
  // Longer numbers and words may be secret.
  static const RE2 kAmount("([0-9]{1,7})(?:(h)(?:0m0s)?|([dw]))?");
  static const RE2 kKeyword("[a-z0-9_-]{1,32}");
  const Json& levels = at(row, "levels");
  for (std::size_t level = 0; level < levels.size(); ++level) {
    if (matches(text(levels[level]), word) && RE2::FullMatch(word, kKeyword))
      return Level{static_cast<double>(level), word};
  }
  if (!levels.is_null()) return std::nullopt;
  double amount = 0;
  std::string hours;
  std::string unit;
  if (RE2::FullMatch(word, kAmount, &amount, &hours, &unit)) {
    const double days = !hours.empty() ? amount / 24 : unit == "w" ? amount * 7 : amount;
    return Level{std::min(days, number(at(row, "enough"), days)), word};
  }
  const std::optional<bool> flag = parse_boolean(word);
  if (!flag || row.contains("count")) return std::nullopt;
  return Level{*flag != row.contains("inverted") ? 1.0 : 0.0,
               *flag != row.contains("inverted") ? "yes" : "no"};
}

}  // namespace

const Json& settings_table(std::string_view section) {
  static const Json kTable = [] {
    Json table;
    std::istringstream input{std::string(gate_settings())};
    const Status read = read_records(input, [&](Record one) { table = std::move(one.value); });
    CHOKEPOINT_ASSERT(static_cast<bool>(read), "the embedded table is valid YAML");
    return table;
  }();
  return at(kTable, section);
}

bool any_field(const Json& value, const std::string& field, const FieldTest& test) {
  if (value.is_null() || (value.is_array() && value.empty())) return false;
  if (!value.is_array() && test(field, value)) return true;
  if (!value.is_structured()) return false;
  for (const auto& [key, member] : value.items()) {
    if (any_field(member, value.is_array() ? field : field_below(field, key), test)) return true;
  }
  return false;
}

bool is_unknown_value(const Json& value) { return text(value).contains(kOpenBegin); }

bool is_lookup(const Declaration& declaration) {
  return declaration.key.contains("data." + declaration.type + ".");
}

bool is_released(const Declaration& old, const Revision& after) {
  return std::ranges::any_of(after.released, [&](const std::string& address) {
    return (cloud::dotted_address(old.key) + ".").starts_with(address + ".") ||
           (cloud::without_keys(old.key) + ".").starts_with(address + ".");
  });
}

std::optional<Level> level_in_row(const Json& row, const Json& value) {
  if (value.is_null()) return std::nullopt;
  std::optional<Level> level = row.contains("present") ? Level{1, "yes"}
                               : value.is_array()      ? list_level(row, value)
                               : is_open(value)
                                   ? std::nullopt
                                   : word_level(row, boost::to_lower_copy(text(value)));
  const std::string name = text(at(row, "name"));
  if (level && row.contains("count") && name == kReplicas)
    return replica_level(std::stoi(level->text), {});
  return level;
}

bool is_irrelevant(const Declaration& owner, const Difference& difference) {
  const Json& list = settings_table("irrelevant");
  const auto acts = [&](const std::string& field, const Json& value) {
    return matches(text(at(list, "except")), owner.type + "." + field) ||
           (matches("*alarmactions", field) &&
            matches(text(at(list, "except_actions")), text(value)));
  };
  if (any_changed_field(difference, acts)) return false;
  if (matches(text(at(list, "types")), owner.type)) return true;
  if (difference.steps.empty()) return false;
  const bool is_replaced = difference.before != nullptr && difference.after != nullptr;
  if (is_replaced && matches(text(at(list, "credentials")), owner.type + "." + difference.field))
    return true;
  if (difference.after == nullptr && matches("*containers.image", difference.field)) return false;
  if (difference.before == nullptr && difference.after != nullptr && difference.after->is_array() &&
      difference.after->empty())
    return false;
  // Such an image changes without any commit.
  if (difference.after != nullptr && text(*difference.after).ends_with(":latest")) return false;
  const bool is_object = owner.form != Form::terraform && owner.value.contains("apiVersion") &&
                         owner.type != "Namespace";
  const std::string fields = text(at(list, "fields"));
  const std::string object_fields = is_object ? text(at(list, "object_fields")) : "";
  return !any_changed_field(difference, [&](const std::string& field, const Json& value) {
    if (value.is_object() && (!value.empty() || matches("*labels|*annotations", field)))
      return false;
    return !matches(fields, owner.type + "." + field) &&
           (!is_object || !matches(object_fields, field));
  });
}

bool grants_access(const Declaration& owner, const Difference& difference) {
  return matches(text(settings_table("access")), owner.type + "." + difference.field);
}

bool keeps_data(const Declaration& declaration) {
  if (declaration.form != Form::terraform ||
      !at(declaration.value, "replicate_source_db").is_null() || is_lookup(declaration))
    return false;
  return std::ranges::any_of(settings_table("replaced_by").items(),
                             [&](const auto& row) { return matches(row.key(), declaration.type); });
}

bool replaces_store(const Declaration& owner, const Difference& difference) {
  // An omitted flag is false. The default of another omitted field is unknown.
  const auto is_known = [&](const Json* value, const Json* other) {
    return value != nullptr ? !is_open(*value) : other != nullptr && text(*other) == "true";
  };
  if (!keeps_data(owner) || !is_known(difference.before, difference.after) ||
      !is_known(difference.after, difference.before))
    return false;
  for (const auto& [types, fields] : settings_table("replaced_by").items()) {
    if (matches(types, owner.type) && matches(text(fields), difference.field)) return true;
  }
  return false;
}

std::vector<ProtectiveSetting> protective_settings(const Declaration& declaration) {
  std::vector<ProtectiveSetting> all;
  for (const Json& row : settings_table("protections")) {
    if (!matches(text(at(row, "type")), declaration.type)) continue;
    ProtectiveSetting& setting =
        all.emplace_back(ProtectiveSetting{.name = text(at(row, "name")),
                                           .field = text(at(row, "field")),
                                           .is_part = row.contains("part")});
    std::vector<const Json*> values;
    bool is_hidden = false;  // in an unknown value further up
    any_field(declaration.value, "", [&](const std::string& field, const Json& value) {
      const std::string own = own_field(declaration, field);
      if (matches(setting.field, own)) values.push_back(&value);
      is_hidden |= !value.is_object() && is_open(value) && setting.field.starts_with(own + ".");
      return false;
    });
    if (is_hidden) continue;
    if (row.contains("present")) {
      setting.level = flag_level(setting.field.empty() || !values.empty());
      continue;
    }
    if (values.empty() && row.contains("default")) values.push_back(&row["default"]);
    std::vector<std::optional<Level>> levels;
    for (const Json* value : values) levels.push_back(level_in_row(row, *value));
    const auto rank = [](const std::optional<Level>& one) { return one ? one->value : -1; };
    if (!levels.empty()) setting.level = std::ranges::min(levels, {}, rank);
    // Of two rows for two formats, only one has a value.
    if (levels.empty() && std::ranges::count(all, setting.name, &ProtectiveSetting::name) > 1)
      all.pop_back();
  }
  return all;
}

bool touches(const Declaration& owner, const Difference& difference,
             const ProtectiveSetting& setting) {
  if (difference.steps.empty()) return true;
  return any_changed_field(difference, [&](const std::string& field, const Json&) {
    return setting.field.empty() || matches(setting.field, own_field(owner, field));
  });
}

}  // namespace chokepoint::import::changes
