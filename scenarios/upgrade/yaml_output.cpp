#include "scenarios/upgrade/yaml_output.h"

#include <fmt/format.h>

#include <cctype>
#include <map>
#include <utility>

#include "base/escape.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/text/yaml_editor.h"

namespace chokepoint::upgrade {
namespace {

// The tree has numbers and booleans as strings, too.
Yaml to_yaml(const Tree& tree) {
  if (tree.is_null()) return {};
  if (!tree.is_structured()) {
    const auto& text = tree.get_ref<const std::string&>();
    const bool is_word = std::isalpha(static_cast<unsigned char>(text[0])) != 0;
    return is_word && text != "true" && text != "false" ? Yaml(text) : Yaml::untyped(text);
  }
  Yaml yaml = tree.is_object() ? Yaml::map().style(Yaml::Style::fitted) : Yaml::list();
  for (const auto& [key, value] : tree.items()) {
    tree.is_object() ? yaml.add(key, to_yaml(value)) : yaml.add(to_yaml(value));
  }
  return yaml;
}

using Owner = std::pair<std::string, std::string>;  // section and entry
using Comments = std::map<Owner, std::vector<std::string>>;

// A comment after a value quotes its line, because that line no longer exists.
Comments collect_comments(const Node& root) {
  std::map<std::size_t, Owner> owners = {{0, {}}};
  for (const Entry& section : root.entries) {
    const std::string name = section.key == "operators" ? "teams" : section.key;
    owners[section.at.offset] = {name, ""};
    for (const Entry& entry : section.value->entries) owners[entry.at.offset] = {name, entry.key};
  }
  Comments comments;
  std::vector<std::string> pending;
  const std::string_view source = root.at.source->text();
  for (std::size_t begin = 0, end = 0; begin < source.size(); begin = end + 1) {
    end = std::min(source.find('\n', begin), source.size());
    const std::string_view line = source.substr(begin, end - begin);
    const auto [code, comment] = split_comment(line);
    if (!comment.empty()) {
      pending.push_back(code.empty() ? std::string(comment)
                                     : fmt::format("# (0.1) {}  {}", code, comment));
    }
    if (code.empty()) continue;
    auto& lines = comments[std::prev(owners.upper_bound(end))->second];
    lines.insert(lines.end(), pending.begin(), pending.end());
    pending.clear();
  }
  comments[{"", "end"}] = pending;
  return comments;
}

}  // namespace

std::string block_yaml(const Tree& mapping, std::size_t indent) {
  return to_yaml(mapping).lines(indent);
}

std::string inline_yaml(const Tree& value) { return to_yaml(value).line(); }

std::string document_yaml(const Tree& tree, const Node& original, const Notes& notes) {
  std::string yaml = "# Converted from Chokepoint 0.1 by `chokepoint upgrade`.\n";
  for (const std::string& note : notes) yaml += "# - " + escape_line(note) + "\n";
  yaml += fmt::format("{}: {}\n", kFormatVersionKey, kFormatVersion);
  Comments comments = collect_comments(original);
  const auto add_comments = [&](const Owner& owner, const char* indent) {
    for (const std::string& line : std::exchange(comments[owner], {})) yaml += indent + line + "\n";
  };
  add_comments({}, "");
  for (const auto& [section, value] : tree.items()) {
    const bool is_block = value.is_object() && !value.empty();
    if (is_block) yaml += "\n";
    add_comments({section, ""}, "");
    yaml += is_block ? yaml_scalar(section) + ":\n" : block_yaml({{section, value}});
    for (const auto& [name, entry] : entries(tree, section)) {
      add_comments({section, name}, "  ");
      yaml += block_yaml({{name, entry}}, 2);
    }
  }
  for (const auto& orphan : comments) add_comments(orphan.first, "");
  return yaml;
}

}  // namespace chokepoint::upgrade
