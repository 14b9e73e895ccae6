#pragma once
// Finds the list to enlarge. Programs limit the entries of a list and ignore unknown keys.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "infra/bloat/outline.h"

namespace chokepoint::bloat {

struct FoundList {
  const Part* list = nullptr;
  std::vector<const Part*> entries;  // those that are alike; not empty
  std::string path;                  // keys joined by dots; empty for the whole file
};

// The list with the most entries, at any depth. A mapping counts if its values are alike. With
// `under`, it is the one at that path, or in XML the most frequent element there.
std::optional<FoundList> largest_list(std::string_view text, const Part& root,
                                      const std::string& under);

// true, off, Yes and so on.
bool is_switch_word(std::string_view value);

}  // namespace chokepoint::bloat
