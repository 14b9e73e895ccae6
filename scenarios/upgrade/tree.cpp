#include "scenarios/upgrade/tree.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "scenarios/model/quantity.h"

namespace chokepoint::upgrade {

Tree to_tree(const Node& node) {
  if (node.kind == Node::Kind::null) return nullptr;
  if (node.kind == Node::Kind::scalar) return node.text;
  Tree tree = node.kind == Node::Kind::list ? Tree::array() : Tree::object();
  for (const NodePtr& item : node.items) tree.push_back(to_tree(*item));
  for (const Entry& entry : node.entries) tree[entry.key] = to_tree(*entry.value);
  return tree;
}

Tree parse_json(const std::string& json) {
  int depth = 0;
  bool is_in_string = false;
  for (std::size_t at = 0; at < json.size(); ++at) {
    if (json[at] == '\\') {
      ++at;
    } else if (json[at] == '"') {
      is_in_string = !is_in_string;
    } else if (!is_in_string) {
      if (json[at] == '[' || json[at] == '{') ++depth;
      if (json[at] == ']' || json[at] == '}') --depth;
    }
    if (depth > 4 * kMaxDepth) return nullptr;
  }
  Tree tree = Tree::parse(json, nullptr, false);
  if (tree.is_discarded()) return nullptr;
  return tree;
}

const Tree& child(const Tree& tree, const std::string& key) {
  static const Tree absent;
  const auto found = tree.find(key);
  return found == tree.end() ? absent : *found;
}

const Tree::object_t& entries(const Tree& tree, const std::string& key) {
  static const Tree::object_t none;
  const Tree& value = child(tree, key);
  return value.is_object() ? value.get_ref<const Tree::object_t&>() : none;
}

std::string text(const Tree& tree, const std::string& key, const std::string& fallback) {
  const Tree& value = child(tree, key);
  return value.is_string() ? value.get<std::string>() : fallback;
}

double number(const Tree& tree, const std::string& key, double fallback) {
  const Tree& value = child(tree, key);
  if (!value.is_string()) return value.is_number() ? value.get<double>() : fallback;
  const Result<Number> parsed = parse_quantity(value.get<std::string>(), v1::UNIT_ANY);
  return parsed ? parsed->value : fallback;
}

bool flag(const Tree& tree, const std::string& key, bool fallback) {
  return tree.contains(key) ? text(tree, key) == "true" : fallback;
}

std::string quantity(double value, v1::Unit unit) {
  std::string rounded = format_quantity(value, unit);
  const Result<Number> parsed = parse_quantity(rounded, unit);
  if (parsed && std::abs(parsed->value - value) <= 1e-12 * std::abs(value)) return rounded;
  static const std::map<v1::Unit, std::string> suffixes = {
      {v1::UNIT_DURATION, "s"}, {v1::UNIT_RATE, "/s"},   {v1::UNIT_RATIO, "%"},
      {v1::UNIT_BYTES, "B"},    {v1::UNIT_MONEY, "USD"}, {v1::UNIT_TEMPERATURE, "degC"}};
  std::string digits = fmt::format("{:.7f}", unit == v1::UNIT_RATIO ? 100 * value : value);
  digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return suffixes.contains(unit) ? digits + suffixes.at(unit) : digits;
}

void copy(const Tree& from, Tree& to, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) {
    const std::size_t arrow = key.find('>');
    const Tree& value = child(from, std::string(key.substr(0, arrow)));
    if (value.is_null()) continue;
    to[std::string(arrow == std::string_view::npos ? key : key.substr(arrow + 1))] = value;
  }
}

void add_note(Notes& notes, const std::string& note) {
  if (std::ranges::find(notes, note) == notes.end()) notes.push_back(note);
}

Error malformed_error(const std::string& path) {
  return {.message = fmt::format("{} has a value of the wrong type", path),
          .hint = "use a file that Chokepoint 0.1 wrote or accepts"};
}

}  // namespace chokepoint::upgrade
