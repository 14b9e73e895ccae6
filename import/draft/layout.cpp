#include "import/draft/layout.h"

#include <re2/re2.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/assert.h"
#include "base/encoding.h"

namespace chokepoint::import {
namespace {

using FieldPath = YamlEditor::Path;
using KeyedNodes = std::vector<chokepoint::Entry>;

FieldPath below(FieldPath path, const std::string& key) {
  path.push_back(key);
  return path;
}

// The value on one line, as an import spells it. Quoted scalars stay quoted.
Yaml flow_of(const chokepoint::Node& node) {
  using Kind = chokepoint::Node::Kind;
  if (node.kind == Kind::null) return {};
  if (node.kind == Kind::scalar) {
    const bool is_plain = node.at.source->text().substr(node.at.offset).starts_with(node.text) &&
                          !node.text.empty() &&
                          node.text.find_first_of(",:?[]{}\"'\n") == std::string::npos;
    return is_plain ? Yaml::literal(node.text) : Yaml::quoted(node.text);
  }
  Yaml result = node.kind == Kind::list ? Yaml::list() : Yaml::map();
  for (const NodePtr& item : node.items) result.add(flow_of(*item));
  for (const chokepoint::Entry& entry : node.entries) result.add(entry.key, flow_of(*entry.value));
  return result;
}

// The entries of a mapping, or of its short forms: `db` and `[db, pay: {timeout: 2s}]`.
KeyedNodes entries_of(const chokepoint::Node& node) {
  if (node.kind == chokepoint::Node::Kind::scalar) return {{node.text, node.at, map_node(node.at)}};
  KeyedNodes entries = node.entries;
  for (const NodePtr& item : node.items) entries.append_range(entries_of(*item));
  return entries;
}

bool has_anchor_or_alias(std::string code) {
  static const RE2 quoted(R"((^\s*|[\[{,]\s*|["']:|[:-]\s+)("(\\.|[^"\\])*"|'(''|[^'])*'))");
  static const RE2 anchor_or_alias(R"((^|[\s\[{,])[&*]\S)");
  RE2::GlobalReplace(&code, quoted, "\\1");
  return RE2::PartialMatch(code, anchor_or_alias);
}

class LayoutReader {
 public:
  LayoutReader(std::string_view text, const Marks& marks)
      : text_(without_byte_order_mark(text)), editor_(text), marks_(marks) {}

  std::vector<RewrittenField> read() && {
    if (editor_.find({}) != nullptr) read_below({});
    return std::move(fields_);
  }

 private:
  // Whether an import writes its entries on lines of their own. The calls of a component always
  // are, so that a new one can join them.
  bool is_parent(const FieldPath& path, const chokepoint::Node& node) const {
    if (path.size() == 3 && path[0] == "components" && path[2] == "needs") return true;
    return std::ranges::any_of(entries_of(node), [&](const chokepoint::Entry& entry) {
      const FieldPath child = below(path, entry.key);
      return marks_.has(dotted_path(child)) || is_parent(child, *entry.value);
    });
  }

  void read_below(const FieldPath& parent) {
    for (const chokepoint::Entry& entry : editor_.find(parent)->node->entries) {
      const FieldPath path = below(parent, entry.key);
      const std::string key = dotted_path(path);
      const YamlEditor::Field& field = *editor_.find(path);
      if (field.is_one_line && marks_.has(key, field.value)) continue;
      const bool is_imported = marks_.has(key) && marks_.has(key, flow_of(*field.node).line());
      if (field.child_indent && !is_imported) {
        read_below(path);
        continue;
      }
      RewrittenField found{.path = path, .begin = field.begin, .end = field.end};
      comments_.clear();
      std::size_t end = field.begin;
      for (const std::string& line : split_lines(text_.substr(end, field.end - end))) {
        end += line.size();
        const auto [code, comment] =
            split_comment(std::string_view(line).substr(0, line.find('\n')));
        found.is_shared |= has_anchor_or_alias(std::string(code));
        const std::size_t first_word = std::min(comment.find_first_not_of("# "), comment.size());
        comments_[end] = comment.substr(first_word);
      }
      if (!found.is_shared && !is_imported && !is_parent(path, *field.node)) continue;
      Yaml value = laid_out(path, entry, field.begin);
      std::vector<std::string> rest;
      for (auto& [offset, comment] : comments_) {
        if (!comment.empty()) rest.push_back(std::move(comment));
      }
      const auto place = editor_.find(parent);
      CHOKEPOINT_ASSERT(place && place->child_indent, "the parent of a field is a block");
      found.lines =
          Yaml::block({{entry.key, value.comment_above(rest)}}).lines(*place->child_indent);
      fields_.push_back(std::move(found));
    }
  }

  // The first key of each line takes its comment. An alias may lead to keys before `begin`.
  Yaml laid_out(const FieldPath& path, const chokepoint::Entry& entry, std::size_t begin) {
    const auto line = comments_.upper_bound(entry.at.offset);
    const std::string comment =
        entry.at.offset < begin || line == comments_.end() ? "" : std::exchange(line->second, {});
    if (!is_parent(path, *entry.value)) return flow_of(*entry.value).comment(comment, 2);
    Yaml block = Yaml::block();
    for (const chokepoint::Entry& child : entries_of(*entry.value))
      block.add(child.key, laid_out(below(path, child.key), child, begin));
    return block.comment(comment, 2);
  }

  std::string_view text_;
  YamlEditor editor_;
  const Marks& marks_;
  std::map<std::size_t, std::string> comments_;  // of the current field, by the end of their line
  std::vector<RewrittenField> fields_;
};

}  // namespace

std::vector<RewrittenField> rewritten_fields(std::string_view text, const Marks& marks) {
  return LayoutReader(text, marks).read();
}

std::string unfolded(std::string_view text, const std::vector<RewrittenField>& fields) {
  std::string result(byte_order_mark_of(text));
  text = without_byte_order_mark(text);
  const std::string line_end = line_end_of(text);
  std::size_t copied = 0;
  for (const RewrittenField& field : fields) {
    result += text.substr(copied, field.begin - copied);
    for (const char c : field.lines) result += c == '\n' ? line_end : std::string(1, c);
    copied = field.end;
  }
  return result.append(text.substr(copied));
}

bool has_same_value(const YamlEditor& one, const YamlEditor& other, const FieldPath& path) {
  const auto value_in = [&](const YamlEditor& editor) {
    const YamlEditor::Field* field = editor.find(path);
    return field == nullptr ? std::string() : flow_of(*field->node).line();
  };
  return value_in(one) == value_in(other);
}

}  // namespace chokepoint::import
