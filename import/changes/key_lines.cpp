#include "import/changes/key_lines.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

namespace chokepoint::import::changes {

KeyLines::KeyLines(const std::string& file) {
  const OutlinedFile outlined(file);
  for (const Outline& document : outlined.documents()) add(outlined, document, "");
}

void KeyLines::add(const OutlinedFile& file, const Outline& node, const std::string& path) {
  if (node.is_alias) return;
  for (const Outline& child : node.children) {
    std::string step = child.key;
    if (node.kind == yaml::Kind::list) {
      const std::string name = child.text_at(child.find("name") != nullptr ? "name" : "Key");
      step = name.empty() ? "" : "[" + name + "]";
    }
    const std::string own = step.empty() ? path : step + "\n" + path;
    if (!step.empty()) lines_.emplace(own, file.line_at(child.key_begin));
    add(file, child, own);
  }
}

std::uint32_t KeyLines::find(std::span<const std::string> steps, std::uint32_t first) const {
  std::string end;
  for (const std::string& step : std::views::reverse(steps)) end += step + "\n";
  std::optional<std::pair<std::ptrdiff_t, std::uint32_t>> best;  // its depth and its line
  for (auto one = lines_.lower_bound(end); one != lines_.end() && one->first.starts_with(end);
       ++one) {
    const std::pair found(std::ranges::count(one->first, '\n'), one->second);
    if (found.second >= first && (!best || found < *best)) best = found;
  }
  return best ? best->second : 0;
}

}  // namespace chokepoint::import::changes
