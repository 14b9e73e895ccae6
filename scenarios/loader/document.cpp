#include "scenarios/loader/document.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <unordered_map>
#include <utility>

#include "scenarios/loader/document_text.h"
#include "scenarios/loader/split_numbers.h"
#include "scenarios/yaml/lines.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint {
namespace {

constexpr std::size_t kSmallMap = 16;  // up to here a look at each key is as quick as an index
constexpr std::string_view kMergeKey = "<<";

// Turns the reader's tree into nodes, and reports what has no meaning in our files.
class NodeConverter {
 public:
  NodeConverter(const Source& source, Problems& problems) : source_(source), problems_(problems) {}

  NodePtr convert(const yaml::Value& value) {
    if (value.is_alias) return anchored_.at(value.anchor);
    if (const std::string_view tag = value.tag; !tag.empty() && tag != "!") {
      problems_.add({position_of_token(source_, value.begin), "tags (!...) have no meaning here",
                     "remove the tag"});
    }
    Node node{.at = position_of(value)};
    if (value.kind == yaml::Kind::scalar) {
      node.kind = Node::Kind::scalar;
      node.text = value.text();
    } else if (value.kind == yaml::Kind::list) {
      node.kind = Node::Kind::list;
      for (const yaml::Value& item : value.children()) {
        node.items.push_back(counted(convert(item), node));
      }
    } else if (value.kind == yaml::Kind::map) {
      node.kind = Node::Kind::map;
      add_entries(value, node);
    }
    NodePtr made = finished(std::move(node));
    if (value.anchor != 0) anchored_[value.anchor] = made;
    return made;
  }

 private:
  static NodePtr counted(NodePtr child, Node& parent) {
    parent.size += child->size;
    parent.depth = std::max(parent.depth, child->depth + 1);
    return child;
  }

  // An empty value stands at the next token.
  Position position_of(const yaml::Value& value) const {
    if (value.is_alias) return position_of_token(source_, value.begin);
    if (value.is_collection()) return {&source_, value.begin, 1};
    const bool is_empty = value.begin == value.end;
    return position_of_scalar(
        source_, is_empty ? yaml::next_token(source_.text(), value.begin) : value.begin,
        value.kind == yaml::Kind::null ? "" : value.text());
  }

  void add_entries(const yaml::Value& written, Node& map) {
    const std::span<const yaml::Value> children = written.children();
    std::unordered_map<std::string_view, std::uint32_t> offsets;  // of the keys
    for (std::size_t i = 0; i < children.size(); i += 2) {
      const yaml::Value& key = children[i];
      const Position at = key.is_alias ? position_of(key) : convert(key)->at;
      NodePtr value = counted(convert(children[i + 1]), map);
      if (std::optional<Problem> split = split_value(children.subspan(i + 2), *value)) {
        problems_.add(*split);
        const std::uint32_t end = split->at.offset + split->at.length;
        value = finished(
            Node{.kind = Node::Kind::scalar,
                 .at = split->at,
                 .text = std::string(source_.text().substr(split->at.offset, split->at.length))});
        while (i + 2 < children.size() && children[i + 2].begin < end) {
          i += 2;
          convert(children[i + 1]);  // it may have an anchor
        }
      }
      if (key.is_collection()) {
        problems_.add({at, "a key must be a name, not a list or a mapping", ""});
      } else if (key.kind == yaml::Kind::null || key.text().empty()) {
        problems_.add({at, "a key must not be empty", ""});
      } else if (const auto [first, is_new] = offsets.emplace(key.text(), at.offset); is_new) {
        // The value of a key that is alone on its line stands at that key.
        if (!written.is_flow && lacks_colon(key, children[i + 1])) {
          value = finished(Node{.at = position_of_scalar(source_, key.begin, "")});
        }
        map.entries.push_back({std::string(key.text()), at, std::move(value)});
      } else if (problems_.wants(at)) {
        const int line = source_.span(first->second, 1).line;
        problems_.add({at, fmt::format("duplicate key '{}'", key.text()),
                       fmt::format("it is there already, in line {}", line)});
      }
    }
    if (offsets.contains(kMergeKey)) resolve_merge_key(map);
  }

  // In {price: 100,000 USD}, the second piece is a key without a colon. `later` is what follows the
  // value in its mapping.
  std::optional<Problem> split_value(std::span<const yaml::Value> later, const Node& value) const {
    const bool follows_directly =
        !later.empty() && later[0].begin == value.at.offset + value.at.length + 1;
    return follows_directly && lacks_colon(later[0], later[1]) ? split_number(value) : std::nullopt;
  }

  // Written keys win, then the earlier mapping of a list (yaml.org/type/merge.html). Each entry
  // keeps its place in the text, and comes where its key first appears.
  void resolve_merge_key(Node& map) {
    std::vector<Entry> entries;
    std::unordered_map<std::string, std::size_t> indices;
    const auto add = [&](const Entry& entry, bool wins) {
      const auto [index, is_new] = indices.emplace(entry.key, entries.size());
      if (is_new) entries.push_back(entry);
      if (wins) entries[index->second] = entry;
    };
    for (const Entry& entry : map.entries) {
      if (entry.key != kMergeKey) {
        add(entry, true);
        continue;
      }
      const bool is_list = entry.value->kind == Node::Kind::list;
      for (const NodePtr& merged : is_list ? entry.value->items : std::vector{entry.value}) {
        if (merged->kind != Node::Kind::map) {
          problems_.add({entry.at, "a merge key (<<) takes a mapping, or a list of mappings",
                         "write '<<: *name', and '&name' in front of the mapping to copy"});
        }
        for (const Entry& inherited : merged->entries) add(inherited, false);
      }
    }
    map.entries = std::move(entries);
    map.has_merge_key = true;
  }

  bool lacks_colon(const yaml::Value& key, const yaml::Value& value) const {
    return value.begin == value.end &&
           yaml::byte_at(source_.text(), yaml::next_token(source_.text(), key.end)) != ':';
  }

  const Source& source_;
  Problems& problems_;
  std::unordered_map<std::uint32_t, NodePtr> anchored_;
};

}  // namespace

NodePtr finished(Node node) {
  if (node.entries.size() > kSmallMap) {
    node.by_key.resize(node.entries.size());
    std::iota(node.by_key.begin(), node.by_key.end(), 0U);
    std::sort(node.by_key.begin(), node.by_key.end(), [&](std::uint32_t a, std::uint32_t b) {
      return node.entries[a].key < node.entries[b].key;
    });
  }
  return std::make_shared<const Node>(std::move(node));
}

NodePtr map_node(const Position& at, std::vector<Entry> entries) {
  return finished(Node{.kind = Node::Kind::map, .at = at, .entries = std::move(entries)});
}

NodePtr without(const Node& map, std::string_view key) {
  Node copy = map;
  copy.by_key.clear();
  std::erase_if(copy.entries, [&](const Entry& entry) { return entry.key == key; });
  return finished(std::move(copy));
}

std::vector<std::string> keys_of(const Node& map) {
  std::vector<std::string> keys;
  for (const Entry& entry : map.entries) keys.push_back(entry.key);
  return keys;
}

const Entry* Node::find(std::string_view key) const {
  if (!by_key.empty()) {
    const auto first =
        std::lower_bound(by_key.begin(), by_key.end(), key,
                         [&](std::uint32_t i, std::string_view k) { return entries[i].key < k; });
    return first != by_key.end() && entries[*first].key == key ? &entries[*first] : nullptr;
  }
  const auto found =
      std::find_if(entries.begin(), entries.end(), [&](const Entry& e) { return e.key == key; });
  return found == entries.end() ? nullptr : &*found;
}

NodePtr parse_document(const Source& source, Problems& problems, std::size_t from) {
  if (auto problem = problem_of_text(source)) {
    problems.add(std::move(*problem));
    return nullptr;
  }
  NodePtr root = finished(Node{.at = {&source, static_cast<std::uint32_t>(from), 1}});
  const std::optional<yaml::Mistake> mistake = yaml::read_documents(
      source.text(),
      {.from = from, .repairs_invalid = true, .max_depth = kMaxDepth, .max_aliased = kMaxAliased},
      [&](const yaml::Value& value) { root = NodeConverter(source, problems).convert(value); });
  if (!mistake) return root;
  const Position at = {&source, static_cast<std::uint32_t>(mistake->offset),
                       static_cast<std::uint32_t>(std::max<std::size_t>(mistake->length, 1))};
  if (mistake->type == yaml::Mistake::Type::second_document) {
    problems.add(
        {at, mistake->message, "one file holds one scenario: move it to a file of its own"});
    return root;
  }
  problems.add({at, mistake->message, mistake->hint});
  return nullptr;
}

}  // namespace chokepoint
