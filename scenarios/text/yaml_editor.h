#pragma once
// The YAML editor: changes, adds and removes single entries of a text. All other bytes stay, and
// new lines get the text's line ends. Paths, fields and nodes always describe the original text,
// without its byte order mark.

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "scenarios/loader/document.h"
#include "scenarios/text/yaml.h"
#include "scenarios/yaml/outline.h"

namespace chokepoint {

// The lines of a text, each with its line end.
std::vector<std::string> split_lines(std::string_view text);

// The line end of the first line: LF, CRLF or CR.
std::string line_end_of(std::string_view text);

// A line of YAML as its code and its comment with the '#', both without blanks around them.
std::pair<std::string_view, std::string_view> split_comment(std::string_view line);

class YamlEditor {
 public:
  using Path = std::vector<std::string>;

  // A key of a block mapping. Keys inside braces, lists, anchors and aliases are not fields.
  struct Field {
    const Node* node = nullptr;
    std::string_view value = {};    // as written in the line of the key
    std::string_view comment = {};  // of that line, with its '#'
    bool is_one_line = false;
    std::optional<std::size_t> child_indent = {};  // set if keys can be added below it
    std::size_t begin = 0;                         // offsets of its lines
    std::size_t end = 0;
  };

  // For one of Chokepoint's own files, whose fields are found by their paths.
  explicit YamlEditor(std::string_view text);
  // For any other YAML, also a template. It has no fields, so the caller brings the nodes.
  static YamlEditor without_fields(std::string_view text) { return {text, false}; }
  YamlEditor(const YamlEditor&) = delete;  // its tree points into it
  YamlEditor& operator=(const YamlEditor&) = delete;

  // The empty path is a field if the document is a block mapping or empty. Null for no field.
  const Field* find(const Path& path) const;
  // The paths of all fields, children before parents.
  std::vector<Path> paths() const;
  // The longest prefix of the path that is a field.
  Path existing_prefix(Path path) const;

  // Replaces what follows the key in its line. The comment stays.
  void set(const Path& field, const Yaml& value);
  // Replaces each value that has this text and is written on one line, also in lists and braces.
  void replace_scalars(const std::string& text, const Yaml& value);
  // An empty text removes the comment.
  void set_comment(const Path& field, const std::string& text);
  // Adds a missing path below its existing prefix, which must have a `child_indent`. Comments after
  // the last entry stay after the new one.
  void insert(const Path& path, Yaml value);
  bool has_inserted_below(const Path& field) const { return inserted_.contains(field); }
  // Writes these entries in place of the field and its children. Comment lines between them stay.
  void replace(const Path& field, const Yaml& entries);
  void remove(const Path& field) { replace(field, Yaml::block()); }
  // Adds entries to a mapping of the top level, which may be missing, null or in braces. If nothing
  // follows it, they end the document. JSON stays JSON. False if the layout allows no addition.
  bool append(const std::string& section, const Yaml& entries);

  // These reach into lists and brackets. They return false if the node allows no such edit.
  // Replaces the text of a scalar. Its anchor, tag and quotes stay.
  bool set_scalar(const yaml::Outline& scalar, const std::string& value);
  // Adds the entries or items of `added` to a collection, or writes it in place of null.
  bool add(const yaml::Outline& node, const yaml::Outline* parent, const Yaml& added);
  // Adds whole lines at the end of a line, or of the text.
  void add_lines(std::size_t offset, const std::string& lines);

  std::string text() const;

 private:
  // The offsets of what is replaced, and whether the new text begins a line.
  using Stretch = std::tuple<std::size_t, std::size_t, bool>;

  YamlEditor(std::string_view text, bool has_fields);

  void index_children(const Node& map, const Path& path);
  void splice(std::string_view part, std::string text);
  void erase_value(const Field& field);
  bool append_in_braces(const std::string& section, const Yaml& entries);
  bool fill_null(const yaml::Outline& null, const yaml::Outline& parent, const Yaml& added);
  void add_in_brackets(const yaml::Outline& node, const Yaml& added);

  Source source_;
  std::string byte_order_mark_;
  NodePtr root_;
  std::map<Path, Field, std::greater<>> fields_;   // children before parents
  std::map<Path, Yaml, std::greater<>> inserted_;  // by parent
  std::map<Stretch, std::string> splices_;
};

}  // namespace chokepoint
