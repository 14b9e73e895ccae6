#include "upgrade/yaml_output.h"

#include <fmt/format.h>

#include <map>
#include <utility>

#include "base/escape.h"
#include "scenarios/loader/document_writer.h"
#include "scenarios/loader/format_version.h"

namespace chokepoint::upgrade {
namespace {

NodePtr to_node(const Tree& tree) {
  Node node;
  if (tree.is_object()) {
    node.kind = Node::Kind::map;
    for (const auto& [key, value] : tree.items()) node.entries.push_back({key, {}, to_node(value)});
  } else if (tree.is_array()) {
    node.kind = Node::Kind::list;
    for (const Tree& item : tree) node.items.push_back(to_node(item));
  } else if (!tree.is_null()) {
    node.kind = Node::Kind::scalar;
    node.text = tree.get<std::string>();
  }
  return finished(std::move(node));
}

// Where the comment of a line begins, or the length of the line.
std::size_t comment_start(std::string_view line) {
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char before = at == 0 ? ' ' : line[at - 1];
    if (line[at] == '#' && (before == ' ' || before == '\t')) return at;
    const bool opens_quote =
        (line[at] == '"' || line[at] == '\'') && (before == ' ' || before == '[');
    const std::size_t close = opens_quote ? line.find(line[at], at + 1) : std::string_view::npos;
    if (close != std::string_view::npos) at = close;
  }
  return line.size();
}

std::string_view strip(std::string_view line) {
  const std::size_t first = line.find_first_not_of(" \t\r");
  if (first == std::string_view::npos) return {};
  return line.substr(first, line.find_last_not_of(" \t\r") - first + 1);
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
    const std::string_view code = strip(line.substr(0, comment_start(line)));
    const std::string_view comment = strip(line.substr(comment_start(line)));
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
  return yaml_of(*to_node(mapping), indent);
}

std::string inline_yaml(const Tree& value) {
  const std::string line = block_yaml({{"list", Tree::array({value})}});  // lists take one line
  const std::size_t begin = line.find('[') + 1;
  return line.substr(begin, line.rfind(']') - begin);
}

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
    yaml += is_block ? inline_yaml(section) + ":\n" : block_yaml({{section, value}});
    for (const auto& [name, entry] : entries(tree, section)) {
      add_comments({section, name}, "  ");
      yaml += block_yaml({{name, entry}}, 2);
    }
  }
  for (const auto& orphan : comments) add_comments(orphan.first, "");
  return yaml;
}

}  // namespace chokepoint::upgrade
