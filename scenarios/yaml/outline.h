#pragma once
// A YAML text as a tree that knows where each key and value is written.

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/yaml/tree.h"

namespace chokepoint::yaml {

struct Outline {
  Kind kind = Kind::null;
  bool is_flow = false;
  bool is_alias = false;
  std::uint32_t key_begin = 0;  // byte offsets in the file; an item has no key, so it is `begin`
  std::uint32_t begin = 0;
  std::uint32_t end = 0;
  std::uint32_t content = 0;  // `begin`, except that an alias has that of its anchor
  std::string key = {};
  std::string text = {};  // of a scalar
  std::vector<Outline> children = {};
  // Of a large node, once it has been searched: the positions of its children, by key or name.
  mutable std::shared_ptr<const std::multimap<std::string, std::size_t>> index = {};

  // The last child with this key, or null.
  const Outline* find(std::string_view wanted) const;
  std::string text_at(std::string_view wanted) const;
};

// Replaces `documents` by those that are lists or mappings. The text begins at the offset `base` of
// its file.
std::optional<Mistake> read_outlines(std::string_view text, std::size_t base,
                                     const Options& options, std::vector<Outline>& documents);

}  // namespace chokepoint::yaml
