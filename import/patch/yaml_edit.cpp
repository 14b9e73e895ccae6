#include "import/patch/yaml_edit.h"

#include <fmt/format.h>

#include <cstddef>
#include <span>
#include <vector>

#include "base/encoding.h"
#include "import/lines/outline.h"
#include "scenarios/text/yaml.h"
#include "scenarios/text/yaml_editor.h"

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

// Finds the node of a slot, and edits it.
class SlotWriter {
 public:
  SlotWriter(std::string_view text, const Slot& slot)
      : file_(OutlinedFile::of_text(std::string(without_byte_order_mark(text)))),
        editor_(YamlEditor::without_fields(text)),
        slot_(slot),
        column_(slot.column - (slot.line == 1 ? byte_order_mark_of(text).size() : 0)) {}

  bool write(const std::string& value) {
    if (!file_.is_readable()) return false;
    const SlotKeys keys = slot_.keys;
    const Outline* node = node_at_slot(file_.documents());
    if (keys.empty()) return node != nullptr && editor_.set_scalar(*node, value);
    if (file_.documents().empty()) {
      editor_.add_lines(file_.text().size(), nested_yaml(keys, Yaml::literal(value)).lines());
      return true;
    }
    if (node == nullptr) return false;
    if (keys.front() != kNewPatch) return set(*node, nullptr, keys, Yaml::literal(value));
    if (keys.size() < 5) return false;
    const Yaml patch = new_patch(keys, Yaml::literal(value));
    const Outline* patches = node->find("patches");
    return patches == nullptr ? editor_.add(*node, nullptr, Yaml::block({{"patches", patch}}))
                              : editor_.add(*patches, node, patch);
  }

  std::string text() const { return editor_.text(); }

 private:
  // A scalar for a slot without keys, and otherwise a collection.
  const Outline* node_at_slot(const std::vector<Outline>& nodes) const {
    for (const Outline& node : nodes) {
      if (node.kind != yaml::Kind::null && file_.line_at(node.begin) == slot_.line &&
          file_.column_at(node.begin) == column_ &&
          (node.kind == yaml::Kind::scalar) == slot_.keys.empty()) {
        return &node;
      }
      const bool is_inline = file_.is_literal_block(node);
      if (const Outline* inner = node_at_slot(is_inline ? file_.documents_in(node) : node.children))
        return inner;
    }
    return nullptr;
  }

  bool set(const Outline& node, const Outline* parent, SlotKeys keys, const Yaml& value) {
    if (keys.empty() && node.kind == yaml::Kind::scalar)
      return editor_.set_scalar(node, value.line());
    if (node.is_alias || (keys.empty() && node.kind != yaml::Kind::null)) return false;
    if (node.kind == yaml::Kind::scalar) {
      const std::vector<Outline>& inner = file_.documents_in(node);
      return inner.size() == 1 && set(inner.front(), nullptr, keys, value);
    }
    if (node.kind == yaml::Kind::null) return editor_.add(node, parent, nested_yaml(keys, value));
    const bool is_named = keys.front().starts_with(kNamedItem);
    const std::vector<Step> step = {
        {keys.front(), node.kind == yaml::Kind::list,
         is_named ? keys.front().substr(std::string_view(kNamedItem).size()) : ""}};
    if (const std::vector<const Outline*> found = file_.nodes_at(node, step); !found.empty())
      return set(*found.back(), &node, keys.subspan(1), value);
    if (is_named != (node.kind == yaml::Kind::list)) return false;
    return editor_.add(node, parent, nested_yaml(keys, value));
  }

  OutlinedFile file_;
  YamlEditor editor_;
  const Slot& slot_;
  std::size_t column_;  // without a byte order mark
};

}  // namespace

Result<std::string> with_yaml_value(std::string_view text, const Slot& slot,
                                    std::string_view value) {
  SlotWriter writer(text, slot);
  if (slot.format == Slot::Format::yaml && writer.write(std::string(value))) {
    std::string edited = writer.text();
    if (OutlinedFile::of_text(edited).is_readable()) return edited;
  }
  return Error{.message = fmt::format("cannot write {} there", value),
               .where = chokepoint::Span{.file = slot.file, .line = static_cast<int>(slot.line)},
               .hint = "change the value by hand"};
}

}  // namespace chokepoint::import
