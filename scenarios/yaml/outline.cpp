#include "scenarios/yaml/outline.h"

#include <ranges>
#include <span>

#include "base/encoding.h"

namespace chokepoint::yaml {
namespace {

class OutlineBuilder {
 public:
  explicit OutlineBuilder(std::uint32_t base) : base_(base) {}

  Outline build(const Value& value) {
    const std::uint32_t begin = base_ + value.begin;
    Outline node{.kind = value.kind,
                 .is_flow = value.is_flow,
                 .is_alias = value.is_alias,
                 .key_begin = begin,
                 .begin = begin,
                 .end = base_ + value.end,
                 .content = begin};
    if (value.anchor > 0 && !value.is_alias) anchors_[value.anchor] = begin;
    if (value.is_alias && anchors_.contains(value.anchor)) node.content = anchors_[value.anchor];
    if (value.kind == Kind::scalar) node.text = value.text();
    if (!value.is_collection()) return node;
    const std::span<const Value> children = value.children();
    const std::size_t stride = value.kind == Kind::map ? 2 : 1;
    node.children.reserve(children.size() / stride);
    for (std::size_t i = 0; i < children.size(); i += stride) {
      Outline& child = node.children.emplace_back(build(children[i + stride - 1]));
      if (stride == 1 || children[i].is_collection()) continue;
      child.key = children[i].text();
      child.key_begin = base_ + children[i].begin;
    }
    return node;
  }

 private:
  std::uint32_t base_;
  std::map<std::uint32_t, std::uint32_t> anchors_;  // offsets, by number
};

}  // namespace

const Outline* Outline::find(std::string_view wanted) const {
  if (kind != Kind::map) return nullptr;
  for (const Outline& child : std::views::reverse(children)) {
    if (child.key == wanted) return &child;
  }
  return nullptr;
}

std::string Outline::text_at(std::string_view wanted) const {
  const Outline* child = find(wanted);
  return child == nullptr ? std::string() : child->text;
}

std::optional<Mistake> read_outlines(std::string_view text, std::size_t base,
                                     const Options& options, std::vector<Outline>& documents) {
  documents.clear();
  base += byte_order_mark_of(text).size();
  return read_documents(without_byte_order_mark(text), options, [&](const Value& root) {
    if (root.is_collection())
      documents.push_back(OutlineBuilder(static_cast<std::uint32_t>(base)).build(root));
  });
}

}  // namespace chokepoint::yaml
