#include <algorithm>
#include <utility>

#include "infra/bloat/outline.h"
#include "infra/bloat/tree.h"
#include "scenarios/yaml/lines.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint::bloat {
namespace {

class YamlOutline {
 public:
  explicit YamlOutline(std::string_view text) : text_(text) {}

  Outline read(const yaml::Value& root) {
    Part part = part_of(root);
    return {.root = std::move(part), .anchors = std::move(anchors_)};
  }

 private:
  Part part_of(const yaml::Value& value) {
    const Span whole = trimmed(text_, {value.begin, std::max(value.begin, value.end)});
    if (value.is_alias) return {.whole = whole};
    if (value.anchor != 0) add_anchor(value);
    if (value.kind == yaml::Kind::list) return list_of(value);
    if (value.kind == yaml::Kind::map) return map_of(value);
    const Part scalar = scalar_at(text_, whole);
    const bool is_simple = scalar.is_quoted || whole.in(text_) == value.text();
    return value.kind == yaml::Kind::scalar && is_simple ? scalar : Part{.whole = whole};
  }

  void add_anchor(const yaml::Value& value) {
    const std::size_t begin = text_.find('&', value.begin);
    if (begin == std::string_view::npos) return;
    anchors_.emplace_back(begin, std::min(text_.find_first_of(" \t\r\n,]}", begin), text_.size()));
  }

  Part collection(Part::Kind kind, const yaml::Value& value) const {
    return {.kind = kind,
            .layout = value.is_flow ? Part::Layout::commas : Part::Layout::lines,
            .whole = trimmed(text_, {value.begin, value.end})};
  }

  Part list_of(const yaml::Value& value) {
    Part list = collection(Part::Kind::list, value);
    std::size_t dash = value.is_flow ? 0 : first_entry_of(text_, value);
    for (const yaml::Value& item : value.children()) {
      Part& part = list.parts.emplace_back(part_of(item));
      if (value.is_flow) continue;
      if (yaml::byte_at(text_, dash) != '-') list.layout = Part::Layout::fixed;
      if (list.layout == Part::Layout::fixed) continue;
      part.whole = {dash, std::max<std::size_t>(part.whole.end, dash + 1)};
      dash = yaml::next_token(text_, part.whole.end);
    }
    return list;
  }

  Part map_of(const yaml::Value& value) {
    Part map = collection(Part::Kind::map, value);
    const std::span<const yaml::Value> children = value.children();
    for (std::size_t i = 0; i + 1 < children.size(); i += 2) {
      const Part key = part_of(children[i]);
      Part& part = map.parts.emplace_back(part_of(children[i + 1]));
      part.key = key.value;
      part.whole = {key.whole.begin, std::max(key.whole.end, part.whole.end)};
      if (key.kind != Part::Kind::scalar) map.layout = Part::Layout::fixed;
    }
    return map;
  }

  std::string_view text_;
  std::vector<Span> anchors_;
};

}  // namespace

std::optional<Outline> outline_yaml(std::string_view text) {
  std::optional<Outline> outline;
  const std::optional<yaml::Mistake> mistake = yaml::read_documents(
      text, {.max_depth = kDeepestOutline},
      [&](const yaml::Value& root) { outline = YamlOutline(text).read(root); });
  if (mistake && mistake->type != yaml::Mistake::Type::second_document) return std::nullopt;
  return outline;
}

}  // namespace chokepoint::bloat
