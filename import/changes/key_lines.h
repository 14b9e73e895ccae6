#pragma once
// The line of a key in a YAML or JSON file, from the last steps of its path.

#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "import/lines/outline.h"

namespace chokepoint::import::changes {

class KeyLines {
 public:
  // Reads the file, so call it inside its border.
  explicit KeyLines(const std::string& file);

  // The line from `first` on with the shortest path that ends in these steps of a `Difference`, or
  // 0.
  std::uint32_t find(std::span<const std::string> steps, std::uint32_t first) const;

 private:
  void add(const OutlinedFile& file, const Outline& node, const std::string& path);

  std::multimap<std::string, std::uint32_t> lines_;  // by the path, with its last step first
};

}  // namespace chokepoint::import::changes
