#include "import/patch/hcl_edit.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <span>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "import/hcl/syntax.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kNoOffset = std::string::npos;

bool begins_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; }

std::size_t characters_in(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, begins_character));
}

// The first of these symbols outside of quotes.
std::size_t find_unquoted(std::string_view line, std::initializer_list<std::string_view> symbols,
                          std::size_t from = 0) {
  bool is_quoted = false;
  for (std::size_t i = from; i < line.size(); ++i) {
    const auto is_here = [&](std::string_view one) { return line.substr(i).starts_with(one); };
    if (!is_quoted && std::ranges::any_of(symbols, is_here)) return i;
    if (line[i] == '"') is_quoted = !is_quoted;
    if (line[i] == '\\') ++i;
  }
  return kNoOffset;
}

// The arguments of a file or block, or the members of an object.
struct HclBody {
  hcl::Position where = {};  // line 0: a file
  bool is_object = false;
  std::vector<std::pair<hcl::Position, const hcl::Expression*>> values = {};
  std::vector<std::string> names = {};
};

HclBody body_of(const hcl::Block& block, bool is_file) {
  HclBody body{is_file ? hcl::Position() : block.where};
  for (const hcl::Argument& argument : block.arguments) {
    body.values.emplace_back(argument.where, &argument.value);
    body.names.push_back(argument.name);
  }
  return body;
}

HclBody body_of(const hcl::Expression& object) {
  HclBody body{object.where, true};
  for (std::size_t i = 0; i < object.operands.size(); i += 2) {
    body.values.emplace_back(object.operands[i].where, &object.operands[i + 1]);
    body.names.push_back(object.operands[i].value.text());
  }
  return body;
}

class HclEditor {
 public:
  HclEditor(std::string_view text, const std::string& file, std::string_view value)
      : file_(file), value_(value), mark_(byte_order_mark_of(text)) {
    text.remove_prefix(mark_.size());
    while (!text.empty()) {
      const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
      const std::string_view ending =
          text.substr(end, text.substr(end).starts_with("\r\n") ? 2 : 1);
      rows_.push_back({std::string(text.substr(0, end)), std::string(ending)});
      text.remove_prefix(end + ending.size());
    }
  }

  std::string text() const {
    std::string all(mark_);
    for (const Row& row : rows_) all += row.text + row.ending;
    return all;
  }

  bool replace_literal(const hcl::Position& where) {
    std::size_t begin = offset_of(where);
    if (begin == kNoOffset) return false;
    const auto index = static_cast<std::size_t>(where.line - 1);
    const std::string& line = rows_[index].text;
    const bool is_quoted = line[begin] == '"';
    if (is_quoted) ++begin;
    std::size_t end = std::min(line.find_first_not_of("0123456789.", begin), line.size());
    for (const std::string_view word : {"true", "false", "null"}) {
      if (line.substr(begin).starts_with(word)) end = begin + word.size();
    }
    if (end == begin || (is_quoted && line[end] != '"')) return false;
    std::size_t first = index;
    std::size_t last = index;
    while (first > 0 && comment_at(first - 1) != kNoOffset) --first;
    while (last + 1 < rows_.size() && comment_at(last + 1) != kNoOffset) ++last;
    const bool was_aligned = comment_at(index) != kNoOffset && align_comments(first, last, false);
    rows_[index].text.replace(begin, end - begin, value_);
    if (was_aligned) align_comments(first, last, true);
    return true;
  }

  bool set(const HclBody& body, std::span<const std::string> keys) {
    const auto found = std::ranges::find(body.names, keys.front());
    if (found == body.names.end()) return insert(body, keys);
    const hcl::Expression* value =
        body.values[static_cast<std::size_t>(found - body.names.begin())].second;
    if (keys.size() == 1)
      return value->kind == hcl::Expression::Kind::literal && replace_literal(value->where);
    // The last object of a merge wins.
    if (value->kind == hcl::Expression::Kind::call && value->name == "merge" &&
        !value->operands.empty()) {
      value = &value->operands.back();
    }
    return value->kind == hcl::Expression::Kind::object && set(body_of(*value), keys.subspan(1));
  }

 private:
  struct Row {
    std::string text;
    std::string ending;
  };

  std::size_t offset_of(const hcl::Position& where) const {
    if (where.line < 1 || std::cmp_greater(where.line, rows_.size())) return kNoOffset;
    const std::string& line = rows_[static_cast<std::size_t>(where.line - 1)].text;
    int column = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
      if (begins_character(line[i]) && ++column == where.column) return i;
    }
    return kNoOffset;
  }

  // Of a comment that follows code.
  std::size_t comment_at(std::size_t index) const {
    const std::string& line = rows_[index].text;
    const std::size_t comment = find_unquoted(line, {"#", "//"});
    return comment == line.find_first_not_of(" \t") ? kNoOffset : comment;
  }

  // Returns whether the comments of these lines were aligned as `tofu fmt` does it.
  bool align_comments(std::size_t first, std::size_t last, bool moves) {
    const auto code_of = [&](std::size_t i) {
      return boost::trim_right_copy(rows_[i].text.substr(0, comment_at(i)));
    };
    std::size_t width = 0;
    for (std::size_t i = first; i <= last; ++i) width = std::max(width, characters_in(code_of(i)));
    bool was_aligned = true;
    for (std::size_t i = first; i <= last; ++i) {
      if (comment_at(i) == kNoOffset) continue;
      std::string line = code_of(i);
      line.append(width + 1 - characters_in(line), ' ').append(rows_[i].text, comment_at(i));
      was_aligned &= line == rows_[i].text;
      if (moves) rows_[i].text = std::move(line);
    }
    return was_aligned;
  }

  std::string indent_of(std::size_t index) const {
    return rows_[index].text.substr(0, rows_[index].text.find_first_not_of(" \t"));
  }

  void insert_rows(std::size_t index, const std::vector<std::string>& lines) {
    const std::string ending = rows_.empty() || rows_[0].ending.empty() ? "\n" : rows_[0].ending;
    if (index > 0 && rows_[index - 1].ending.empty()) rows_[index - 1].ending = ending;
    for (const std::string& line : lines)
      rows_.insert(rows_.begin() + static_cast<std::ptrdiff_t>(index++), {line, ending});
  }

  std::vector<std::string> lines_of(std::span<const std::string> keys,
                                    const std::string& indent) const {
    if (keys.size() == 1) return {fmt::format("{}{} = {}", indent, keys.front(), value_)};
    std::vector<std::string> lines = lines_of(keys.subspan(1), indent + "  ");
    lines.insert(lines.begin(), fmt::format("{}{} = {{", indent, keys.front()));
    lines.push_back(indent + "}");
    return lines;
  }

  // After the last argument that fills one line. A longer name begins a paragraph, so that no other
  // line needs a new alignment.
  bool insert_after_argument(const HclBody& body, std::span<const std::string> keys) {
    for (auto one = body.values.rbegin(); one != body.values.rend(); ++one) {
      const auto index = static_cast<std::size_t>(one->first.line - 1);
      const std::string indent = indent_of(index);
      const Result<hcl::Block> alone = hcl::parse_file(rows_[index].text, file_);
      if (offset_of(one->first) != indent.size() || !alone || alone->arguments.size() != 1)
        continue;
      const bool has_follower = one != body.values.rbegin() &&
                                std::prev(one)->first.line == one->first.line + 1 &&
                                (comment_at(index + 1) != kNoOffset ||
                                 find_unquoted(rows_[index + 1].text, {"<<"}) != kNoOffset);
      if (has_follower) return false;  // `tofu fmt` aligns it with this line
      std::vector<std::string> lines = lines_of(keys, indent);
      const std::string& line = rows_[index].text;
      const std::size_t column = characters_in(line.substr(0, find_unquoted(line, {"="})));
      const std::size_t equals = indent.size() + keys.front().size() + 1;
      if (keys.size() == 1 && equals <= column) {
        lines.front().insert(equals, column - equals, ' ');
      } else {
        lines.insert(lines.begin(), "");
      }
      insert_rows(index + 1, lines);
      return true;
    }
    return false;
  }

  bool insert(const HclBody& body, std::span<const std::string> keys) {
    const bool is_file = body.where.line == 0;
    if ((!is_file || keys.size() == 1) && insert_after_argument(body, keys)) return true;
    if (is_file) {
      if (!rows_.empty() && !rows_.back().text.empty()) insert_rows(rows_.size(), {""});
      insert_rows(rows_.size(), lines_of(keys, ""));
      return true;
    }
    const auto index = static_cast<std::size_t>(body.where.line - 1);
    const std::string line = rows_[index].text;
    const std::size_t open = find_unquoted(line, {"{"}, offset_of(body.where));
    if (open == kNoOffset) return false;
    const std::size_t next = line.find_first_not_of(" \t", open + 1);
    const std::string indent = indent_of(index);
    std::vector<std::string> lines = lines_of(keys, indent + "  ");
    if (next == kNoOffset || next == comment_at(index)) {
      if (index + 1 == rows_.size()) return false;
      const std::size_t below = rows_[index + 1].text.find_first_not_of(" \t");
      if (below != kNoOffset && rows_[index + 1].text[below] != '}') lines.emplace_back();
    } else if (body.is_object) {
      if (keys.size() > 1) return false;
      rows_[index].text.replace(
          open + 1, next - open - 1,
          fmt::format(" {} = {}{} ", keys.front(), value_, line[next] == '}' ? "" : ","));
      return true;
    } else {
      // A block on one line has at most one argument.
      const std::size_t close = line.rfind('}', comment_at(index));
      if (close == kNoOffset || close < next) return false;
      if (close > next) {
        const std::string argument = boost::trim_right_copy(line.substr(next, close - next));
        lines.insert(lines.begin(), {indent + "  " + argument, ""});
      }
      lines.push_back(indent + line.substr(close));
      rows_[index].text.resize(open + 1);
    }
    insert_rows(index + 1, lines);
    return true;
  }

  const std::string& file_;
  std::string_view value_;
  std::string_view mark_;
  std::vector<Row> rows_ = {};
};

Result<hcl::Block> parsed_for_edit(std::string_view text, const std::string& file) {
  return file.ends_with(".json") ? hcl::parse_json_values(text, file) : hcl::parse_file(text, file);
}

}  // namespace

Result<std::string> with_hcl_value(std::string_view text, const Slot& slot,
                                   std::string_view value) {
  const Result<hcl::Block> file = parsed_for_edit(text, slot.file);
  if (!file) return file.error();
  const hcl::Position where{&slot.file, static_cast<int>(slot.line), static_cast<int>(slot.column)};
  HclEditor editor(text, slot.file, value);
  bool is_done = false;
  if (slot.keys.empty()) {
    is_done = editor.replace_literal(where);
  } else if (slot.line == 0) {
    is_done = editor.set(body_of(*file, true), slot.keys);
  } else {
    const auto block = std::ranges::find_if(file->blocks, [&](const hcl::Block& one) {
      return one.where.line == where.line && one.where.column == where.column;
    });
    is_done = block != file->blocks.end() && editor.set(body_of(*block, false), slot.keys);
  }
  std::string edited = editor.text();
  if (is_done && parsed_for_edit(edited, slot.file)) return edited;
  return Error{.message = "no value can be written here",
               .where = where.span(),
               .hint = "change the setting by hand"};
}

}  // namespace chokepoint::import
