#include "import/patch/yaml_edit.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "import/lines/outline.h"
#include "scenarios/text/yaml.h"
#include "scenarios/text/yaml_editor.h"
#include "scenarios/yaml/lines.h"

namespace chokepoint::import {
namespace {

using SlotKeys = std::span<const std::string>;

// The value below these keys.
Yaml nested_yaml(SlotKeys keys, const Yaml& value) {
  if (keys.empty()) return value;
  if (!keys.front().starts_with(kNamedItem))
    return Yaml::block({{keys.front(), nested_yaml(keys.subspan(1), value)}});
  Yaml item = Yaml::block({{"name", keys.front().substr(std::string_view(kNamedItem).size())}});
  item.at(keys.subspan(1)) = value;
  return Yaml::list().add(item).style(Yaml::Style::block);
}

// A list with one entry of `patches`.
Yaml new_patch(SlotKeys keys, const Yaml& value) {
  Yaml object = Yaml::block(
      {{"apiVersion", keys[1]}, {"kind", keys[2]}, {"metadata", Yaml::block({{"name", keys[3]}})}});
  object.at(keys.subspan(4)) = value;
  const Yaml entry = Yaml::block({{"target", Yaml::block({{"kind", keys[2]}, {"name", keys[3]}})},
                                  {"patch", Yaml(object.lines()).style(Yaml::Style::block)}});
  return Yaml::list().add(entry).style(Yaml::Style::block);
}

class SlotEditor {
 public:
  SlotEditor(std::string_view text, const Slot& slot)
      : file_(OutlinedFile::of_text(std::string(text))), text_(text), slot_(slot) {}

  std::optional<std::string> write(const std::string& value) const {
    if (!file_.is_readable()) return std::nullopt;
    const SlotKeys keys = slot_.keys;
    const Outline* node = node_at_slot(file_.documents());
    if (keys.empty()) return node == nullptr ? std::nullopt : replace(*node, value);
    if (file_.documents().empty())
      return add_lines_at(text_.size(), nested_yaml(keys, Yaml::literal(value)).lines());
    if (node == nullptr) return std::nullopt;
    if (keys.front() != kNewPatch) return set(*node, nullptr, keys, Yaml::literal(value));
    if (keys.size() < 5) return std::nullopt;
    const Yaml patch = new_patch(keys, Yaml::literal(value));
    const Outline* patches = node->find("patches");
    return patches == nullptr ? insert(*node, nullptr, Yaml::block({{"patches", patch}}))
                              : insert(*patches, node, patch);
  }

 private:
  // A scalar for a slot without keys, and otherwise a collection.
  const Outline* node_at_slot(const std::vector<Outline>& nodes) const {
    for (const Outline& node : nodes) {
      if (node.kind != yaml::Kind::null && file_.line_at(node.begin) == slot_.line &&
          file_.column_at(node.begin) == slot_.column &&
          (node.kind == yaml::Kind::scalar) == slot_.keys.empty()) {
        return &node;
      }
      const bool is_inline = file_.is_literal_block(node);
      if (const Outline* inner = node_at_slot(is_inline ? file_.documents_in(node) : node.children))
        return inner;
    }
    return nullptr;
  }

  std::string spliced(std::size_t begin, std::size_t end, std::string_view added) const {
    const std::string line_end = line_end_of(text_);
    std::string result(text_.substr(0, begin));
    for (const char c : added) result += c == '\n' ? line_end : std::string(1, c);
    return result.append(text_.substr(end));
  }

  // `offset` is the end of a line, or of the text.
  std::string add_lines_at(std::size_t offset, const std::string& lines) const {
    if (offset == text_.size() && (text_.empty() || text_.ends_with('\n')))
      return spliced(offset, offset, lines);
    return spliced(offset, offset, "\n" + lines.substr(0, lines.size() - 1));
  }

  // Its anchor, tag and quotes stay.
  std::optional<std::string> replace(const Outline& scalar, const std::string& value) const {
    if (scalar.is_alias) return spliced(scalar.begin, scalar.end, value);
    const std::size_t start = file_.source_of(scalar).rfind(scalar.text);
    if (start == std::string_view::npos || scalar.text.empty()) return std::nullopt;
    return spliced(scalar.begin + start, scalar.begin + start + scalar.text.size(), value);
  }

  std::optional<std::string> set(const Outline& node, const Outline* parent, SlotKeys keys,
                                 const Yaml& value) const {
    if (keys.empty() && node.kind == yaml::Kind::scalar) return replace(node, value.line());
    if (node.is_alias || (keys.empty() && node.kind != yaml::Kind::null)) return std::nullopt;
    if (node.kind == yaml::Kind::scalar) {
      const std::vector<Outline>& inner = file_.documents_in(node);
      return inner.size() == 1 ? set(inner.front(), nullptr, keys, value) : std::nullopt;
    }
    if (node.kind == yaml::Kind::null) return insert(node, parent, nested_yaml(keys, value));
    const bool is_named = keys.front().starts_with(kNamedItem);
    const std::vector<Step> step = {
        {keys.front(), node.kind == yaml::Kind::list,
         is_named ? keys.front().substr(std::string_view(kNamedItem).size()) : ""}};
    if (const std::vector<const Outline*> found = file_.nodes_at(node, step); !found.empty())
      return set(*found.back(), &node, keys.subspan(1), value);
    if (is_named != (node.kind == yaml::Kind::list)) return std::nullopt;
    return insert(node, parent, nested_yaml(keys, value));
  }

  // The end of its last character that is no blank.
  std::size_t end_of(const Outline& node) const {
    std::size_t end = node.key_begin + 1;
    if (node.is_flow || node.is_alias || node.kind == yaml::Kind::scalar)
      return text_.find_last_not_of(" \t\r\n", node.end - 1) + 1;
    for (const Outline& child : node.children) end = std::max(end, end_of(child));
    return end;
  }

  std::size_t indent_at(std::size_t offset) const {
    const bool has_mark = file_.line_at(offset) == 1 && text_.starts_with("\uFEFF");
    return file_.column_at(offset) - (has_mark ? 4 : 1);
  }

  // Adds the entries or items of `added` to a collection, or writes it in place of null.
  std::optional<std::string> insert(const Outline& node, const Outline* parent,
                                    const Yaml& added) const {
    if (node.is_alias || node.kind == yaml::Kind::scalar) return std::nullopt;
    if (node.kind == yaml::Kind::null) return fill(node, parent, added);
    if (node.is_flow) return insert_in_brackets(node, added);
    const Outline& first = node.children.front();
    if (node.kind == yaml::Kind::list) {
      const std::size_t dash = text_.rfind('-', first.begin - 1);
      return add_lines_at(yaml::line_end(text_, end_of(node)), added.lines(indent_at(dash)));
    }
    // A merged key may stand anywhere above.
    const Outline& own = *std::ranges::max_element(node.children, {}, &Outline::key_begin);
    const std::string lines = added.lines(indent_at(own.key_begin));
    // A new key of a section comes first, where no action of a template encloses it.
    const bool is_section = parent != nullptr && parent->kind == yaml::Kind::map;
    return add_lines_at(yaml::line_end(text_, is_section ? node.key_begin : end_of(node)), lines);
  }

  std::optional<std::string> fill(const Outline& null, const Outline* parent,
                                  const Yaml& added) const {
    static const RE2 kNull(R"(^([ \t]*(?:~|null|Null|NULL))?)");
    if (parent == nullptr || parent->kind != yaml::Kind::map) return std::nullopt;
    const std::size_t colon = text_.find(':', null.key_begin + null.key.size());
    if (colon == std::string_view::npos) return std::nullopt;
    std::string spelling;
    const std::size_t line_end = yaml::line_end(text_, colon);
    const std::string rest(text_.substr(colon + 1, line_end - colon - 1));
    RE2::PartialMatch(rest, kNull, &spelling);
    const std::string line = added.line();
    if (parent->is_flow || (!line.starts_with('{') && !line.starts_with('[')))
      return spliced(colon + 1, colon + 1 + spelling.size(), " " + line);
    const std::string lines = added.lines(indent_at(null.key_begin) + 2);
    return spliced(colon + 1, line_end,
                   rest.substr(spelling.size()) + "\n" + lines.substr(0, lines.size() - 1));
  }

  std::string insert_in_brackets(const Outline& node, const Yaml& added) const {
    std::string line = added.line();
    line = line.substr(1, line.size() - 2);
    if (node.children.empty()) return spliced(node.end - 1, node.end - 1, line);
    if (node.kind == yaml::Kind::list) {
      const std::size_t end = end_of(node.children.back());
      return spliced(end, end, ", " + line);
    }
    const std::size_t first =
        std::ranges::max_element(node.children, {}, &Outline::key_begin)->key_begin;
    static const RE2 kKey(R"((^|\{)([\w./-]+):)");
    if (text_[first] == '"') RE2::GlobalReplace(&line, kKey, R"(\1"\2":)");  // JSON stays JSON
    const std::size_t indent = indent_at(first);
    const bool begins_line = text_.find_first_not_of(" \t", first - indent) == first;
    return spliced(
        first, first,
        line + (begins_line ? ",\n" + std::string(text_.substr(first - indent, indent)) : ", "));
  }

  OutlinedFile file_;
  std::string_view text_;
  const Slot& slot_;
};

}  // namespace

Result<std::string> with_yaml_value(std::string_view text, const Slot& slot,
                                    std::string_view value) {
  std::optional<std::string> edited;
  if (slot.format == Slot::Format::yaml) edited = SlotEditor(text, slot).write(std::string(value));
  if (edited) return *std::move(edited);
  return Error{.message = fmt::format("cannot write {} there", value),
               .where = chokepoint::Span{.file = slot.file, .line = static_cast<int>(slot.line)},
               .hint = "change the value by hand"};
}

}  // namespace chokepoint::import
