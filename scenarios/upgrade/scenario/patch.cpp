#include "scenarios/upgrade/scenario/patch.h"

#include <algorithm>
#include <vector>

namespace chokepoint::upgrade {
namespace {

// Named entries of a component or capability, whose order matters.
bool is_ordered(const std::string& path) {
  return std::ranges::count(path, '.') == 3 &&
         (path.ends_with(".needs") || path.ends_with(".one_of") || path.ends_with(".members"));
}

std::vector<std::string> keys_in_order(const Tree& mapping) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : mapping.items()) keys.push_back(key);
  return keys;
}

}  // namespace

Tree shorten(const Tree& tree, const std::string& path) {
  if (tree.is_array() && tree.size() == 1 && tree.front().is_string()) return tree.front();
  if (!tree.is_object()) return tree;
  if (child(tree, "from").is_string() && child(tree, "to").is_string() &&
      !path.ends_with(".uses")) {
    return text(tree, "from") + ".." + text(tree, "to");
  }
  Tree out = is_ordered(path) ? Tree::array() : Tree::object();
  for (const auto& [key, value] : tree.items()) {
    const Tree item = shorten(value, path + "." + key);
    if (out.is_object()) out[key] = item;
    if (out.is_array()) out.push_back(item.empty() ? Tree(key) : Tree{{key, item}});
  }
  return out;
}

Tree make_patch(const Tree& base, const Tree& changed, const std::string& path) {
  const bool is_merged = base.is_object() && changed.is_object() &&
                         (!is_ordered(path) || keys_in_order(base) == keys_in_order(changed));
  if (!is_merged) return shorten(changed, path);
  Tree patch = Tree::object();
  for (const auto& [key, value] : changed.items()) {
    const Tree& before = child(base, key);
    if (before == value) continue;
    Tree part = make_patch(before, value, path + "." + key);
    if (!part.empty() || !before.is_object()) patch[key] = std::move(part);
  }
  for (const auto& [key, value] : base.items()) {
    if (!changed.contains(key)) patch[key] = nullptr;
  }
  return patch;
}

std::map<std::string, Tree> patch_leaves(const Tree& base, const Tree& patch) {
  std::map<std::string, Tree> leaves;
  for (const auto& [key, value] : patch.items()) {
    // A removal stays with its siblings: setting one of them may already remove the key.
    const bool has_removal =
        value.size() > 1 && std::find(value.begin(), value.end(), nullptr) != value.end();
    if (!value.is_object() || !child(base, key).is_object() || has_removal) {
      leaves[key] = value;
      continue;
    }
    for (const auto& [path, leaf] : patch_leaves(child(base, key), value))
      leaves[key + "." + path] = leaf;
  }
  return leaves;
}

std::string common_path(const std::map<std::string, Tree>& leaves) {
  std::string common = leaves.empty() ? "" : leaves.begin()->first;
  for (const auto& [path, value] : leaves) {
    while (!common.empty() && !(path + ".").starts_with(common + ".")) {
      const std::size_t dot = common.rfind('.');
      common.resize(dot == std::string::npos ? 0 : dot);
    }
  }
  return common;
}

const Tree& at_path(const Tree& tree, const std::string& path) {
  const std::size_t dot = path.find('.');
  const Tree& head = child(tree, path.substr(0, dot));
  return dot == std::string::npos ? head : at_path(head, path.substr(dot + 1));
}

}  // namespace chokepoint::upgrade
