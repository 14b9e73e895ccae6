#include "import/changes/difference.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

constexpr std::string_view kOrderedLists = "args|command|cmd|entrypoint|ordered*|fn*|http";
// Terraform leaves these rules alone if they are omitted, and deletes them if the list is empty.
constexpr std::string_view kClearedLists = "ingress|egress|route";
constexpr std::size_t kMostPairedElements = 50;

bool is_absent(const Json& value) { return value.is_null() || (value.is_array() && value.empty()); }

bool is_ordered(const std::string& key) {
  return cloud::matches(kOrderedLists, cloud::field_name(key));
}

// Equal for values that mean the same: 80 and "80", or lists in another order.
std::string canonical(const Json& value, const std::string& key) {
  if (!value.is_structured()) return std::to_string(text(value).size()) + ":" + text(value);
  std::vector<std::string> parts;
  for (const auto& [name, member] : value.items()) {
    if (value.is_array()) {
      parts.push_back(canonical(member, ""));
    } else if (!is_absent(member)) {
      parts.push_back(name + "=" + canonical(member, name));
    }
  }
  if (!is_ordered(key)) std::ranges::sort(parts);
  std::string all = value.is_array() ? "[" : "{";
  for (const std::string& part : parts) all += part + ",";
  return all + ")";
}

std::string element_name(const Json& element) {
  for (const char* key : {"name", "Name", "Key", "Sid", "sid", "topologyKey"}) {
    if (at(element, key).is_string()) return text(at(element, key));
  }
  return {};
}

class Differ {
 public:
  std::vector<Difference> found;

  void compare(const Json& before, const Json& after, Difference where) {
    const std::string key = where.steps.empty() ? "" : where.steps.back();
    const auto has_objects = [](const Json& list) {
      return list.is_array() && std::ranges::all_of(list, &Json::is_object);
    };
    if (before.is_object() && after.is_object()) return compare_members(before, after, where);
    if (before.is_null() && after.is_array() && after.empty() && where.steps.size() == 1 &&
        cloud::matches(kClearedLists, key)) {
      where.after = &after;
      return found.push_back(std::move(where));
    }
    if (is_absent(before) && is_absent(after)) return;
    if (has_objects(before) && has_objects(after) && !is_ordered(key))
      return compare_elements(before, after, where);
    if (!is_absent(before)) where.before = &before;
    if (!is_absent(after)) where.after = &after;
    if (where.before == nullptr || where.after == nullptr ||
        canonical(before, key) != canonical(after, key))
      found.push_back(std::move(where));
  }

 private:
  using Rest = std::vector<std::size_t>;  // positions in a list

  void compare_members(const Json& before, const Json& after, const Difference& where) {
    std::set<std::string> keys;
    for (const Json* side : {&before, &after}) {
      for (const auto& [key, member] : side->items()) keys.insert(key);
    }
    for (const std::string& key : keys) {
      if (at(before, key) == at(after, key)) continue;
      Difference inner = where;
      inner.steps.push_back(key);
      inner.field = field_below(where.field, key);
      inner.place /= key;
      compare(at(before, key), at(after, key), std::move(inner));
    }
  }

  static std::size_t shared_members(const Json& one, const Json& other) {
    std::size_t count = 0;
    for (const auto& [key, member] : one.items())
      count += canonical(member, key) == canonical(at(other, key), key) ? 1 : 0;
    return count;
  }

  // Of the same name; without a name, the most similar one.
  static Rest::iterator partner_of(const Json& element, const Json& before, Rest& rest) {
    const std::string name = element_name(element);
    auto best = rest.end();
    std::size_t most = 0;
    for (auto one = rest.begin(); one != rest.end(); ++one) {
      if (element_name(before[*one]) != name) continue;
      if (!name.empty() || rest.size() > kMostPairedElements) return one;
      const std::size_t shared = 1 + shared_members(element, before[*one]);
      if (shared > most) best = one;
      most = std::max(most, shared);
    }
    return best;
  }

  void compare_elements(const Json& before, const Json& after, const Difference& where) {
    std::multimap<std::string, std::size_t> old_ones;
    std::multimap<std::string, std::size_t> new_ones;
    for (std::size_t i = 0; i < before.size(); ++i) old_ones.emplace(canonical(before[i], ""), i);
    for (std::size_t i = 0; i < after.size(); ++i) {
      std::string form = canonical(after[i], "");
      if (const auto same = old_ones.find(form); same != old_ones.end()) {
        old_ones.erase(same);
      } else {
        new_ones.emplace(std::move(form), i);
      }
    }
    Rest rest;
    for (const auto& [form, position] : old_ones) rest.push_back(position);
    const auto inside = [&](const Json& element, const std::string& position) {
      Difference inner = where;
      inner.place /= position;
      if (const std::string name = element_name(element); !name.empty()) {
        inner.steps.push_back("[" + name + "]");
        inner.element = name;
        inner.element_field = where.field;
      }
      return inner;
    };
    static const Json kNothing;
    for (const auto& [form, position] : new_ones) {
      const auto partner = partner_of(after[position], before, rest);
      const Json& old = partner == rest.end() ? kNothing : before[*partner];
      if (partner != rest.end()) rest.erase(partner);
      compare(old, after[position], inside(after[position], std::to_string(position)));
    }
    for (const std::size_t position : rest)
      compare(before[position], kNothing, inside(before[position], "-"));
  }
};

}  // namespace

std::vector<Difference> differences(const Json& before, const Json& after) {
  Differ differ;
  differ.compare(before, after, {});
  return std::move(differ.found);
}

void undo(const Difference& difference, Json& value) {
  if (difference.place.empty()) {
    value = difference.before == nullptr ? Json::object() : *difference.before;
    return;
  }
  const Json::json_pointer outer = difference.place.parent_pointer();
  if (!value_or_null(value, outer).is_structured()) return;
  Json& parent = value[outer];
  const std::string& key = difference.place.back();
  if (parent.is_object() && difference.before == nullptr) {
    parent.erase(key);
  } else if (parent.is_object()) {
    parent[key] = *difference.before;
  } else if (key == "-") {
    parent.push_back(*difference.before);
  } else if (cloud::is_digits(key) && std::stoul(key) < parent.size()) {
    parent[std::stoul(key)] = difference.before == nullptr ? Json::object() : *difference.before;
  }
}

const Json& value_or_null(const Json& value, const Json::json_pointer& place) {
  static const Json kNull;
  return value.contains(place) ? value[place] : kNull;
}

std::string dumped(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string field_below(const std::string& field, const std::string& key) {
  return (field.empty() ? "" : field + ".") + cloud::field_name(key);
}

}  // namespace chokepoint::import::changes
