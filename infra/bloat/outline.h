#pragma once
// Where the lists, mappings and values of a configuration stand in its text, whatever its format.
// Each reader gives nothing for a text that it does not understand.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

namespace chokepoint::bloat {

inline constexpr int kDeepestOutline = 500;

// Offsets in the text, which is shorter than 4 GB.
struct Span {
  std::uint32_t begin = 0;
  std::uint32_t end = 0;

  Span() = default;
  Span(std::size_t from, std::size_t to)
      : begin(static_cast<std::uint32_t>(from)), end(static_cast<std::uint32_t>(to)) {}
  std::string_view in(std::string_view text) const { return text.substr(begin, end - begin); }
};

struct Part {
  enum class Kind : std::uint8_t { other, scalar, list, map };
  // What separates its parts. With `fixed`, it takes no more.
  enum class Layout : std::uint8_t { fixed, commas, lines, blanks };

  Kind kind = Kind::other;
  Layout layout = Layout::fixed;
  bool is_quoted = false;
  Span whole = {};  // what a copy repeats: with its key, or with its dash
  Span key = {};    // without quotes
  Span value = {};  // of a scalar, without quotes
  std::vector<Part> parts = {};
};

struct Outline {
  Part root;
  // Further places of a key, by its first offset: the headers of a table's own tables.
  std::multimap<std::uint32_t, Span> key_repeats = {};
  // Names that no copy may repeat, in the order of the text: the anchors of YAML.
  std::vector<Span> anchors = {};
};

std::optional<Outline> outline_json(std::string_view text);
std::optional<Outline> outline_toml(std::string_view text);
// Of the first document.
std::optional<Outline> outline_yaml(std::string_view text);
// Elements of one name are a list within their parent. Attributes are scalars.
std::optional<Outline> outline_xml(std::string_view text);
// The rows below the first, with its fields as their keys.
std::optional<Outline> outline_csv(std::string_view text);
// For the formats lines, nginx-map, haproxy-map, env, properties and ini.
std::optional<Outline> outline_lines(std::string_view text, std::string_view format);

// Reads the value of JSON or TOML at `at`, and moves `at` behind it.
std::optional<Part> outline_value(std::string_view text, std::size_t& at, int depth = 0);
// The same for a key. It has several steps if dots join them.
std::vector<Span> outline_key(std::string_view text, std::size_t& at);

// Without white space at its ends.
inline Span trimmed(std::string_view text, Span span) {
  constexpr std::string_view kSpaces = " \t\r\n";
  const std::string_view inner = span.in(text);
  const std::size_t first = inner.find_first_not_of(kSpaces);
  if (first == std::string_view::npos) return {span.begin, span.begin};
  return {span.begin + first, span.begin + inner.find_last_not_of(kSpaces) + 1};
}

// The text of the span as a scalar, which may stand in quotes.
inline Part scalar_at(std::string_view text, Span span) {
  const std::string_view inner = span.in(text);
  const bool is_quoted = inner.size() >= 2 && inner.front() == inner.back() &&
                         (inner.front() == '"' || inner.front() == '\'');
  return {.kind = Part::Kind::scalar,
          .is_quoted = is_quoted,
          .whole = span,
          .value = is_quoted ? Span(span.begin + 1, span.end - 1) : span};
}

}  // namespace chokepoint::bloat
