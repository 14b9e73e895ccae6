#pragma once
// A YAML file as a tree that knows where each key and value is written.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/yaml/outline.h"

namespace chokepoint::import {

// One step of a path: a key, or an item of a list.
struct Step {
  std::string key = {};  // of an item: its index, or empty if that is unknown
  bool is_item = false;
  std::string name = {};  // the `name` of the item, which identifies it better than its index
};

using Steps = std::vector<Step>;

using yaml::Outline;

// In the outline of a template, it replaces each character of an action that prints a value.
inline constexpr char kActionMask = '^';

// Whether the value can be the text with something in place of each action.
bool fits_template(std::string_view text, std::string_view value);

// Thread rule: one thread.
class OutlinedFile {
 public:
  // It is read at the first use, which must be inside the border. A large file counts as empty.
  explicit OutlinedFile(std::string name, bool is_template = false);
  static OutlinedFile of_text(std::string text);

  const std::string& name() const { return name_; }
  const std::string& text() const;
  // Whether it could be read as YAML or as a template, so that a patch can change it.
  bool is_readable() const;
  bool is_template() const;
  const std::vector<Outline>& documents() const;
  // The documents inside a literal block scalar, such as an inline patch; otherwise none.
  const std::vector<Outline>& documents_in(const Outline& scalar) const;
  bool is_literal_block(const Outline& node) const;
  std::string_view source_of(const Outline& node) const;

  // All nodes at the path: a template may have a key in several branches. A key also finds the
  // items `KEY` and `KEY=value` of a list.
  std::vector<const Outline*> nodes_at(const Outline& root, std::span<const Step> path) const;

  // Both begin at 1. Columns count bytes.
  std::uint32_t line_at(std::size_t offset) const;
  std::uint32_t column_at(std::size_t offset) const;

 private:
  struct Content {
    std::string text = {};
    std::vector<std::uint32_t> line_begins = {0};
    std::vector<Outline> documents = {};
    bool is_readable = false;
    bool is_template = false;
  };

  const Content& content() const;
  void parse(std::string text) const;
  std::vector<const Outline*> children_at(const Outline& node, const Step& step) const;

  std::string name_;
  bool is_template_;
  mutable std::optional<Content> content_;
  mutable std::map<std::uint32_t, std::vector<Outline>> embedded_;  // by the scalar's offset
};

}  // namespace chokepoint::import
