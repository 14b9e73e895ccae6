#pragma once
// The YAML writer: a tree of values that prints itself. Readers of YAML 1.1 and 1.2 get the same
// tree back, except that a byte which is not UTF-8 becomes a Latin-1 character.

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace chokepoint {

struct Node;

class Yaml {
 public:
  using Entries = std::initializer_list<std::pair<std::string, Yaml>>;

  // Inside a value in flow style, all values are in flow style and have no comments.
  enum class Style {
    flow,    // on one line, in braces or brackets
    block,   // one entry or item a line; for a string of whole lines, a literal block scalar
    fitted,  // a mapping: flow if it is short and shallow, otherwise block
    bare,    // a mapping: flow without braces, as the pair in [a, b: 2]
  };

  Yaml() = default;  // null
  // A string. It gets quotes if a reader could take it for anything else.
  Yaml(std::string text);
  Yaml(const char* text) : Yaml(std::string(text)) {}
  template <std::integral Integer>
  Yaml(Integer value) : Yaml(literal(std::to_string(value))) {}
  Yaml(bool value) : Yaml(literal(value ? "true" : "false")) {}

  static Yaml quoted(std::string text) { return {Kind::quoted, std::move(text)}; }
  // A scalar whose type the reader decides, such as 3, true or 5min.
  static Yaml untyped(std::string text);
  // Text that is already one value in flow style.
  static Yaml literal(std::string text) { return {Kind::plain, std::move(text)}; }
  static Yaml map(Entries entries = {});
  static Yaml block(Entries entries = {}) { return map(entries).style(Style::block); }
  // A mapping without the entries whose values are empty.
  static Yaml non_empty(Entries entries);
  static Yaml pair(const std::string& key, const Yaml& value) {
    return map({{key, value}}).style(Style::bare);
  }
  static Yaml list() { return {Kind::list, ""}; }
  template <class Items>
  static Yaml list(const Items& items) {
    Yaml result = list();
    for (const auto& item : items) result.add(item);
    return result;
  }
  // A parsed tree without its comments. Short forms (spell_out.h) come back as they were written.
  static Yaml of(const Node& node);
  // The same for a text without errors.
  static Yaml parse(const std::string& text);

  Yaml& add(Yaml item);
  // The mapping must not have the key yet.
  Yaml& add(std::string key, Yaml value);
  void erase(const std::string& key);
  // The value of the key, which is added as null if it is missing. Null and scalars become block
  // mappings. Adding a key invalidates earlier references.
  Yaml& operator[](const std::string& key);
  // The same for each key of the path in turn.
  Yaml& at(std::span<const std::string> path);

  Yaml& style(Style style);
  // A comment at the end of its first line, after `gap` spaces. An empty text gives none.
  Yaml& comment(const std::string& text, std::size_t gap = 1);
  Yaml& comment_above(const std::vector<std::string>& lines);

  // True for null, the empty string, {} and [].
  bool empty() const { return text_.empty() && children_.empty(); }

  // The value in flow style.
  std::string line() const { return flow(false); }
  // The same as JSON. All scalars but unquoted counts and booleans are strings.
  std::string json() const { return flow(true); }
  // The entries or items in block style, each with a line end.
  std::string lines(std::size_t indent = 0) const;

 private:
  enum class Kind { null, plain, quoted, list, map };

  Yaml(Kind kind, std::string text) : kind_(kind), text_(std::move(text)) {}
  static Yaml of_short_form(const Node& node);
  int fitted_depth() const;
  bool is_block(std::size_t column) const;
  std::string flow(bool is_json) const;

  Kind kind_ = Kind::null;
  Style style_ = Style::flow;
  std::string text_;
  std::vector<Yaml> children_;
  std::vector<std::string> keys_;  // of a mapping: one for each child
  std::string comment_;
  std::vector<std::string> comment_above_;
};

// The string as one YAML scalar, for a place in a fixed text.
std::string yaml_scalar(const std::string& text);

// The text as a comment on one line, with its '#'.
std::string yaml_comment(const std::string& text);

}  // namespace chokepoint
