#include "infra/bloat/largest_list.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>
#include <tuple>
#include <utility>

namespace chokepoint::bloat {
namespace {

constexpr double kMostAlike = 0.8;  // of the values of a mapping
// Fewer numbers, texts or lists by name are mostly the settings of one thing.
constexpr std::size_t kFewestPlainValues = 8;

enum class Shape { other, word, number, text, list, record };

Shape shape_of(std::string_view text, const Part& part) {
  if (part.kind == Part::Kind::list) return Shape::list;
  if (part.kind == Part::Kind::map) return Shape::record;
  if (part.kind == Part::Kind::other) return Shape::other;
  const std::string_view value = part.value.in(text);
  if (is_switch_word(value)) return Shape::word;
  const bool is_number =
      !value.empty() && value.find_first_not_of("0123456789+-.") == std::string_view::npos;
  return is_number ? Shape::number : Shape::text;
}

// Whether at least half of their keys are keys that most of them have.
bool have_common_keys(std::string_view text, const std::vector<const Part*>& records) {
  std::map<std::string_view, std::size_t> counts;
  std::size_t all = 0;
  for (const Part* record : records) {
    for (const Part& field : record->parts) ++counts[field.key.in(text)];
    all += record->parts.size();
  }
  std::size_t common = 0;
  for (const auto& [key, count] : counts) {
    if (2 * count > records.size()) common += count;
  }
  return 2 * common >= all;
}

// None if it cannot grow by copies.
std::vector<const Part*> alike_entries(std::string_view text, const Part& all) {
  if (all.layout == Part::Layout::fixed || all.parts.empty()) return {};
  std::map<Shape, std::vector<const Part*>> by_shape;
  for (const Part& part : all.parts) {
    by_shape[all.kind == Part::Kind::list ? Shape::list : shape_of(text, part)].push_back(&part);
  }
  auto& [shape, entries] =
      *std::ranges::max_element(by_shape, {}, [](const auto& one) { return one.second.size(); });
  const bool are_alike =
      static_cast<double>(entries.size()) >= kMostAlike * static_cast<double>(all.parts.size()) &&
      shape != Shape::other && (shape != Shape::record || have_common_keys(text, entries));
  return are_alike ? std::move(entries) : std::vector<const Part*>();
}

std::string joined_path(const std::string& path, std::string_view step) {
  return path + (path.empty() || step.empty() ? "" : ".") + std::string(step);
}

class ListSearch {
 public:
  explicit ListSearch(std::string_view text) : text_(text) {}

  // `is_entry`: it is one entry of a list, so its keys are fields.
  void visit(const Part& part, const std::string& path, bool is_entry) {
    const bool is_list = part.kind == Part::Kind::list;
    std::vector<const Part*> entries;
    if (is_list || (!is_entry && part.parts.size() > 1)) entries = alike_entries(text_, part);
    const bool has_entries = !entries.empty();
    if (has_entries) offer({.list = &part, .entries = std::move(entries), .path = path});
    for (std::size_t i = 0; i < part.parts.size(); ++i) {
      const Part& inner = part.parts[i];
      if (inner.parts.empty()) continue;
      visit(inner, joined_path(path, is_list ? std::to_string(i) : inner.key.in(text_)),
            has_entries);
    }
  }

  std::optional<FoundList> take() { return std::move(best_); }

 private:
  // Of equal ones, a list wins over a mapping, and then the first one.
  void offer(FoundList found) {
    const bool is_list = found.list->kind == Part::Kind::list;
    const Shape shape = shape_of(text_, *found.entries.front());
    const bool is_clear = is_list || shape == Shape::word || shape == Shape::record ||
                          found.entries.size() >= kFewestPlainValues;
    const std::tuple rank(is_clear, found.entries.size(), is_list);
    if (rank <= best_rank_) return;
    best_rank_ = rank;
    best_ = std::move(found);
  }

  std::string_view text_;
  std::optional<FoundList> best_;
  std::tuple<bool, std::size_t, bool> best_rank_;
};

// A key may contain dots. In a list, a step is a position, counted from 0.
const Part* part_at(std::string_view text, const Part& from, std::string_view path) {
  if (path.empty()) return &from;
  for (std::size_t i = 0; i < from.parts.size(); ++i) {
    const std::string step(from.kind == Part::Kind::list ? std::to_string(i)
                                                         : from.parts[i].key.in(text));
    if (path == step) return &from.parts[i];
    if (!path.starts_with(step + ".")) continue;
    if (const Part* found = part_at(text, from.parts[i], path.substr(step.size() + 1)))
      return found;
  }
  return nullptr;
}

}  // namespace

bool is_switch_word(std::string_view value) {
  constexpr std::array<std::string_view, 8> kWords = {"true", "false", "on",      "off",
                                                      "yes",  "no",    "enabled", "disabled"};
  return std::ranges::any_of(kWords,
                             [&](std::string_view word) { return boost::iequals(value, word); });
}

std::optional<FoundList> largest_list(std::string_view text, const Part& root,
                                      const std::string& under) {
  if (under.empty()) {
    ListSearch search(text);
    search.visit(root, "", false);
    return search.take();
  }
  const Part* const named = part_at(text, root, under);
  if (named == nullptr) return std::nullopt;
  FoundList found{.list = named, .entries = alike_entries(text, *named), .path = under};
  for (const Part& inner : named->parts) {
    if (inner.layout != Part::Layout::blanks || inner.parts.size() <= found.entries.size())
      continue;
    found = {&inner, alike_entries(text, inner), joined_path(under, inner.key.in(text))};
  }
  if (found.entries.empty()) return std::nullopt;
  return found;
}

}  // namespace chokepoint::bloat
