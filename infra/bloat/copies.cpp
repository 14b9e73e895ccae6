#include "infra/bloat/copies.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <charconv>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "scenarios/yaml/lines.h"

namespace chokepoint::bloat {
namespace {

constexpr std::size_t kMostPatterns = 64;
constexpr std::size_t kLongestInteger = 18;  // digits
constexpr std::size_t kUuidTail = 12;        // digits behind its last dash
constexpr std::uint64_t kFirstUuidTail = 100'000'000'000;

std::string_view trailing_digits(std::string_view name) {
  return name.substr(name.find_last_not_of("0123456789") + 1);
}

bool is_plain_integer(std::string_view name) {
  return !name.empty() && name.size() <= kLongestInteger && trailing_digits(name) == name;
}

bool is_uuid(std::string_view name) {
  return name.size() == 36 && std::ranges::count(name, '-') == 4 && name[23] == '-' &&
         name.find_first_not_of("0123456789abcdefABCDEF-") == std::string_view::npos;
}

// Addresses, amounts, dates and patterns would not stay valid with a number behind them.
bool is_like_a_name(std::string_view name) {
  const auto letters = std::ranges::count_if(
      name, [](unsigned char one) { return std::isalpha(one) != 0 || one > 0x7f; });
  return letters > (yaml::is_one_of(yaml::byte_at(name, 0), "0123456789+-.") ? 3 : 0) &&
         name.find_first_of(":*$") == std::string_view::npos && !is_switch_word(name) &&
         name != "null" && name != "inf" && name != "nan";
}

bool takes_a_number(std::string_view name) {
  return is_uuid(name) || is_plain_integer(name) || is_like_a_name(name);
}

bool is_naming_path(std::string_view path) {
  constexpr std::array<std::string_view, 6> kPaths = {"name", "id",   "key",
                                                      "uuid", "slug", "metadata.name"};
  return std::ranges::contains(kPaths, path);
}

// The scalars of an entry that can take a number, by their lower-case paths down to metadata.name.
// "" is the entry itself.
using EntryFields = std::vector<std::pair<std::string, const Part*>>;

void add_entry_fields(std::string_view text, const Part& part, const std::string& path, int depth,
                      EntryFields& fields) {
  if (part.kind == Part::Kind::scalar &&
      (takes_a_number(part.value.in(text)) || (part.is_quoted && is_naming_path(path)))) {
    fields.emplace_back(path, &part);
  }
  if (part.kind != Part::Kind::map || depth == 2) return;
  for (const Part& inner : part.parts) {
    std::string key(inner.key.in(text));
    boost::to_lower(key);
    add_entry_fields(text, inner, path.empty() ? key : fmt::format("{}.{}", path, key), depth + 1,
                     fields);
  }
}

EntryFields entry_fields(std::string_view text, const Part& entry) {
  EntryFields fields;
  add_entry_fields(text, entry, "", 0, fields);
  return fields;
}

// The paths of the fields that tell the entries apart.
std::set<std::string> naming_fields(std::string_view text, const FoundList& found) {
  std::map<std::string, std::set<std::string_view>> values;
  std::set<std::string> repeated;
  for (const Part* entry : found.entries) {
    for (const auto& [path, field] : entry_fields(text, *entry)) {
      if (!values[path].insert(field->value.in(text)).second) repeated.insert(path);
    }
  }
  std::erase_if(values, [&](const auto& one) {
    return repeated.contains(one.first) || 2 * one.second.size() < found.entries.size();
  });
  std::set<std::string> names;
  for (const auto& [path, distinct] : values) {
    if (is_naming_path(path)) names.insert(path);
  }
  if (!names.empty() || found.list->kind == Part::Kind::map) return names;
  const EntryFields last = entry_fields(text, *found.entries.back());
  for (const auto& [path, field] : last) {
    const bool has_ending = path.ends_with("name") || path.ends_with("id") || path.ends_with("key");
    if ((path.empty() || has_ending) && values.contains(path)) return {path};
  }
  // Otherwise the first field, such as a path or a symbol.
  const bool is_first = !last.empty() && found.entries.size() > 1 &&
                        values.contains(last.front().first) &&
                        last.front().second == found.entries.back()->parts.data();
  if (is_first) names.insert(last.front().first);
  return names;
}

class Copier {
 public:
  Copier(std::string_view text, const Outline& outline, const FoundList& found)
      : text_(text),
        outline_(outline),
        is_map_(found.list->kind == Part::Kind::map),
        fields_(naming_fields(text, found)) {
    for (const Part& entry : found.list->parts) {
      for (const Span& name : names_in(entry)) avoid(name.in(text));
    }
  }

  Pattern pattern_of(const Part& entry) const {
    Pattern pattern;
    std::size_t at = entry.whole.begin;
    for (const Span& span : names_in(entry)) {
      if (span.begin < at || span.end > entry.whole.end) continue;
      const std::string_view name = span.in(text_);
      const bool is_integer = is_plain_integer(name);
      const std::size_t replaced = is_integer ? name.size() : is_uuid(name) ? kUuidTail : 0;
      pattern.texts.push_back(fmt::format("{}{}", text_.substr(at, span.end - replaced - at),
                                          replaced == 0 ? joint_for(name) : ""));
      pattern.firsts.push_back(is_integer      ? first_integer_
                               : replaced != 0 ? kFirstUuidTail
                                               : first_suffix_);
      at = span.end;
    }
    pattern.texts.emplace_back(text_.substr(at, entry.whole.end - at));
    return pattern;
  }

 private:
  // Only signs that the name has already. The number must not run into one of its own.
  static std::string_view joint_for(std::string_view name) {
    for (const std::string_view sign : {"-", "_"}) {
      if (name.contains(sign)) return sign;
    }
    if (trailing_digits(name).empty()) return "";
    const bool has_small =
        std::ranges::any_of(name, [](unsigned char one) { return std::islower(one) != 0; });
    return has_small ? "x" : "X";
  }

  // Copies get larger numbers than all entries have.
  void avoid(std::string_view name) {
    const std::string_view digits = trailing_digits(name);
    if (!is_plain_integer(digits) || is_uuid(name)) return;
    std::uint64_t number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    std::uint64_t& first = digits == name ? first_integer_ : first_suffix_;
    first = std::max(first, number + 1);
  }

  // In the order of the text.
  std::vector<Span> names_in(const Part& entry) const {
    std::vector<Span> names;
    if (is_map_) {
      names.push_back(entry.key);
      const auto [first, last] = outline_.key_repeats.equal_range(entry.key.begin);
      for (auto repeat = first; repeat != last; ++repeat) names.push_back(repeat->second);
    }
    for (const auto& [path, field] : entry_fields(text_, entry)) {
      if (fields_.contains(path)) names.push_back(field->value);
    }
    const std::vector<Span>& anchors = outline_.anchors;
    names.insert(names.end(),
                 std::ranges::lower_bound(anchors, entry.whole.begin, {}, &Span::begin),
                 std::ranges::lower_bound(anchors, entry.whole.end, {}, &Span::begin));
    std::ranges::sort(names, {}, &Span::begin);
    return names;
  }

  std::string_view text_;
  const Outline& outline_;
  bool is_map_;
  std::set<std::string> fields_;
  std::uint64_t first_integer_ = 0;
  std::uint64_t first_suffix_ = 0;
};

std::string separator_in(std::string_view text, const Part& list) {
  const std::size_t last = list.parts.back().whole.begin;
  if (list.layout != Part::Layout::lines) {
    const std::size_t blanks = text.substr(0, last).find_last_not_of(" \t\r\n") + 1;
    const std::string indent(text.substr(blanks, last - blanks));
    return list.layout == Part::Layout::blanks ? indent : indent.empty() ? ", " : "," + indent;
  }
  const std::size_t line = std::max(yaml::line_begin(text, last), byte_order_mark_of(text).size());
  std::string indent(text.substr(line, last - line));
  std::ranges::replace_if(
      indent, [](char one) { return one != '\t'; }, ' ');  // as in "- a: 1"
  const std::size_t end = yaml::line_end(text, 0);
  const std::size_t length = text.substr(end).starts_with("\r\n") ? 2 : 1;
  return std::string(end == text.size() ? "\n" : text.substr(end, length)) + indent;
}

// It goes to the controller, and comes from a file that others write.
std::string printable_path(std::string path) {
  constexpr std::size_t kLongestPath = 80;
  if (path.size() > kLongestPath) path = path.substr(0, kLongestPath) + "...";
  std::ranges::replace_if(
      path, [](unsigned char one) { return one < ' ' || one > '~'; }, '?');
  return path;
}

}  // namespace

Room room_for_copies(std::string_view text, const Outline& outline, const FoundList& found) {
  const Part& list = *found.list;
  const std::size_t last = list.parts.back().whole.end;
  const std::size_t end = list.layout == Part::Layout::lines ? yaml::line_end(text, last) : last;
  const std::string between = separator_in(text, list);
  Room room{.before = std::string(text.substr(0, end)) + between,
            .entry = {},
            .between = between,
            .after = std::string(text.substr(end))};
  const Copier copier(text, outline, found);
  const std::size_t count = std::min(found.entries.size(), kMostPatterns);
  for (std::size_t i = 0; i < count; ++i) {
    room.copies.push_back(copier.pattern_of(*found.entries[i * found.entries.size() / count]));
  }
  const bool are_repeats =
      std::ranges::all_of(room.copies, [](const Pattern& copy) { return copy.firsts.empty(); });
  room.is_stand_in = are_repeats;
  room.description =
      fmt::format("{} its own{}{} ({} now)", are_repeats ? "equal to" : "like",
                  found.path.empty() ? "" : " in ", printable_path(found.path), list.parts.size());
  return room;
}

}  // namespace chokepoint::bloat
