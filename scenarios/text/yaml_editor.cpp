#include "scenarios/text/yaml_editor.h"

#include <algorithm>
#include <utility>

namespace chokepoint {
namespace {

constexpr const char* kBlanks = " \t\r";
constexpr std::size_t kNoOffset = std::string_view::npos;

// An empty result stands at the start of the text.
std::string_view without_blanks(std::string_view text) {
  text = text.substr(0, text.find_last_not_of(kBlanks) + 1);
  return text.substr(std::min(text.find_first_not_of(kBlanks), text.size()));
}

// Whether blank lines after it are part of its last scalar, as with `|+`.
bool ends_in_blank_lines(const Node& node) {
  if (!node.items.empty()) return ends_in_blank_lines(*node.items.back());
  if (!node.entries.empty()) return ends_in_blank_lines(*node.entries.back().value);
  return node.text.ends_with("\n\n");
}

std::size_t offset_in(const Source& source, std::string_view part) {
  return static_cast<std::size_t>(part.data() - source.text().data());
}

std::size_t line_begin(const Position& at) {
  return offset_in(*at.source, at.source->line_at(at.offset));
}

std::size_t next_line(std::string_view text, std::size_t offset) {
  const std::size_t end = std::min(text.find_first_of("\r\n", offset), text.size() - 1);
  return end + (text.substr(end).starts_with("\r\n") ? 2 : 1);
}

// Blank lines and comments before `limit` belong to what follows. A '#' deeper than `indent` does
// not: it may be part of a block scalar.
std::size_t end_of_content(const Position& key, std::size_t limit, std::size_t indent) {
  for (const std::size_t least = next_line(key.source->text(), key.offset); limit > least;) {
    const std::string_view last = key.source->line_at(limit - 1);
    const std::size_t first = last.find_first_not_of(kBlanks);
    const bool is_content = first != kNoOffset && (last[first] != '#' || first > indent);
    if (is_content && (first > 0 || split_comment(last).first != "...")) break;
    limit = offset_in(*key.source, last);
  }
  return limit;
}

bool is_flow_mapping(const Node& node) {
  return node.kind == Node::Kind::map && node.at.source->text()[node.at.offset] == '{';
}

// Its keys begin their lines, in one column and in order. So none comes from a merge.
bool is_block_mapping(const Node& node) {
  if (node.has_merge_key) return false;
  if (node.entries.empty() || node.at.offset != node.entries.front().at.offset) return false;
  const std::size_t column = node.at.offset - line_begin(node.at);
  return std::ranges::is_sorted(node.entries, {}, [](const Entry& one) { return one.at.offset; }) &&
         std::ranges::all_of(node.entries, [&](const Entry& one) {
           return one.at.offset == line_begin(one.at) + column &&
                  one.at.source->line_at(one.at.offset).find_first_not_of(' ') == column;
         });
}

}  // namespace

std::vector<std::string> split_lines(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::size_t length = next_line(text, 0);
    lines.emplace_back(text.substr(0, length));
    text.remove_prefix(length);
  }
  return lines;
}

std::string line_end_of(std::string_view text) {
  const std::size_t end = text.find_first_of("\r\n");
  return end == kNoOffset ? "\n" : std::string(text.substr(end, next_line(text, end) - end));
}

std::pair<std::string_view, std::string_view> split_comment(std::string_view line) {
  char quote = 0;
  bool may_open = true;  // a quote opens only where a scalar begins, or as the second of ''
  std::size_t at = 0;
  for (; at < line.size(); ++at) {
    const char c = line[at];
    if (quote != 0) {
      if (quote == '"' && c == '\\') ++at;
      if (c == quote) quote = 0;
    } else if (c == '#' && (at == 0 || line[at - 1] == ' ' || line[at - 1] == '\t')) {
      break;
    } else if (may_open && (c == '"' || c == '\'')) {
      quote = c;
    } else if (c != ' ' && c != '\t') {
      may_open = std::string_view(":,[{-").find(c) != kNoOffset;
    }
  }
  at = std::min(at, line.size());
  return {without_blanks(line.substr(0, at)), without_blanks(line.substr(at))};
}

YamlEditor::YamlEditor(std::string_view text)
    : source_("text", text, 0), byte_order_mark_(text.starts_with("\uFEFF") ? "\uFEFF" : "") {
  Problems problems;
  root_ = parse_document(source_, problems);
  if (!problems.empty()) root_ = nullptr;
  if (root_ == nullptr) return;
  const std::size_t size = source_.text().size();
  if (root_->kind == Node::Kind::null) {
    fields_[{}] = {.node = root_.get(), .child_indent = 0, .end = size};
  } else if (is_block_mapping(*root_)) {
    fields_[{}] = {.node = root_.get(), .end = size};
    index_children(*root_, {});
  }
}

void YamlEditor::index_children(const Node& map, const Path& path) {
  const std::size_t indent = map.at.offset - line_begin(map.at);
  Field& parent = fields_.at(path);
  parent.child_indent = indent;
  for (std::size_t i = 0; i < map.entries.size(); ++i) {
    const Entry& entry = map.entries[i];
    const Node& node = *entry.value;
    const std::string_view line = source_.line_at(entry.at.offset);
    const std::size_t limit =
        i + 1 < map.entries.size() ? line_begin(map.entries[i + 1].at) : parent.end;
    Path child = path;
    child.push_back(entry.key);
    Field& field = fields_[child] = {.node = &node, .begin = offset_in(source_, line)};
    const std::size_t colon = std::min(line.find(':', indent + entry.at.length), line.size() - 1);
    std::tie(field.value, field.comment) = split_comment(line.substr(colon + 1));
    field.end = end_of_content(entry.at, limit, indent);
    while (field.end < limit && ends_in_blank_lines(node) &&
           without_blanks(source_.line_at(field.end)).empty()) {
      field.end = next_line(source_.text(), field.end);
    }
    // Lines that look like comments count only if they can be part of the scalar.
    const std::size_t last =
        node.text.find('#') == kNoOffset ? end_of_content(entry.at, limit, kNoOffset) : field.end;
    field.is_one_line = last == next_line(source_.text(), field.begin);
    if (field.is_one_line && (field.value.empty() || field.value == "{}")) {
      field.child_indent = indent + 2;
    } else if (field.value.empty() && node.at.offset > entry.at.offset && is_block_mapping(node)) {
      index_children(node, child);
    }
    if (path.empty() && i + 1 == map.entries.size()) parent.end = field.end;
  }
}

const YamlEditor::Field* YamlEditor::find(const Path& path) const {
  const auto found = fields_.find(path);
  return found == fields_.end() ? nullptr : &found->second;
}

std::vector<YamlEditor::Path> YamlEditor::paths() const {
  std::vector<Path> paths;
  for (const auto& [path, field] : fields_) {
    if (!path.empty()) paths.push_back(path);
  }
  return paths;
}

YamlEditor::Path YamlEditor::existing_prefix(Path path) const {
  while (!path.empty() && !fields_.contains(path)) path.pop_back();
  return path;
}

void YamlEditor::splice(std::string_view part, std::string text) {
  splices_[{offset_in(source_, part), offset_in(source_, part) + part.size(), false}] =
      std::move(text);
}

void YamlEditor::erase_value(const Field& field) {
  if (field.value.empty()) return;
  const std::size_t begin =
      source_.text().find_last_not_of(kBlanks, offset_in(source_, field.value) - 1) + 1;
  splices_[{begin, offset_in(source_, field.value) + field.value.size(), false}] = "";
}

void YamlEditor::set(const Path& field, const Yaml& value) {
  const std::string_view written = fields_.at(field).value;
  splice(written, (written.empty() ? " " : "") + value.line());
}

void YamlEditor::replace_scalars(const std::string& text, const Yaml& value) {
  const std::function<void(const Node&)> visit = [&](const Node& node) {
    if (node.kind == Node::Kind::scalar && node.text == text) {
      splice(source_.text().substr(node.at.offset, node.at.length), value.line());
    }
    for (const NodePtr& item : node.items) visit(*item);
    for (const Entry& entry : node.entries) visit(*entry.value);
  };
  if (root_ != nullptr) visit(*root_);
}

void YamlEditor::set_comment(const Path& field, const std::string& text) {
  const Field& found = fields_.at(field);
  const std::size_t gap = offset_in(source_, found.value) + found.value.size();
  if (text.empty()) {
    splices_[{gap, offset_in(source_, found.comment) + found.comment.size(), false}] = "";
  } else {
    splice(found.comment, (found.comment.empty() ? " " : "") + yaml_comment(text));
  }
}

void YamlEditor::insert(const Path& path, Yaml value) {
  const Path prefix = existing_prefix(path);
  erase_value(fields_.at(prefix));
  inserted_[prefix].at(std::span(path).subspan(prefix.size())) = std::move(value);
}

void YamlEditor::replace(const Path& field, const Yaml& entries) {
  const Field& found = fields_.at(field);
  const bool has_only_key_line = found.is_one_line || found.child_indent.has_value();
  const std::size_t indent = source_.line_at(found.begin).find_first_not_of(' ');
  splices_[{found.begin, has_only_key_line ? next_line(source_.text(), found.begin) : found.end,
            true}] = entries.lines(indent);
  if (!found.child_indent) return;
  Path child = field;
  child.emplace_back();
  for (const Entry& entry : found.node->entries) {
    child.back() = entry.key;
    remove(child);
  }
}

// The entries go before the last key, where no comment and no trailing comma can be in the way.
void YamlEditor::append_in_braces(const std::string& section, const Yaml& entries) {
  const std::string_view text = source_.text();
  const bool is_json = is_flow_mapping(*root_) && !root_->entries.empty() &&
                       text[root_->entries.front().at.offset] == '"';
  const Entry* found = root_->find(section);
  const Yaml added = found == nullptr ? Yaml::map({{section, entries}}) : entries;
  std::string line = is_json ? added.json() : added.line();
  const Node& map = found == nullptr ? *root_ : *found->value;
  if (found != nullptr && map.kind == Node::Kind::null) {
    const std::size_t begin = text.find(':', found->at.offset) + 1;
    const std::size_t word = text.find_first_not_of(" \t", begin);
    const std::size_t end = text.find_first_not_of("nulNUL~", word);
    splices_[{begin, end == word ? begin : end, false}] = " " + line;
    return;
  }
  line = line.substr(1, line.size() - 2);
  std::size_t at = map.at.offset + std::size_t{1};
  if (!map.entries.empty()) {
    at = map.entries.back().at.offset;
    const std::size_t before = text.find_last_not_of(" \t", at - 1);
    line += "," + std::string(text[before] == '\n' ? text.substr(before, at - before) : " ");
  }
  splices_[{at, at, false}] = line;
}

bool YamlEditor::append(const std::string& section, const Yaml& entries) {
  if (root_ == nullptr || root_->kind != Node::Kind::map) return false;
  const Entry* found = root_->find(section);
  if (root_->has_merge_key || (found != nullptr && found->value->has_merge_key)) return false;
  const bool is_null = found != nullptr && found->value->kind == Node::Kind::null;
  if (found == nullptr || is_null
          ? is_flow_mapping(*root_)
          : found->value->at.offset > found->at.offset && is_flow_mapping(*found->value)) {
    append_in_braces(section, entries);
    return true;
  }
  const Field* top = find({});
  if (top == nullptr) return false;
  const std::size_t indent = top->child_indent.value_or(0);
  const std::string_view text = source_.text();
  std::size_t at = top->end;
  while (at < text.size() && !text.substr(at).starts_with("...")) at = next_line(text, at);
  if (found == nullptr) {
    splices_[{at, at, true}] += Yaml::block({{section, entries}}).lines(indent);
    return true;
  }
  const Field& field = fields_.at({section});
  if (found != &root_->entries.back()) at = field.end;
  const bool has_alias = found->value.use_count() > 1;  // aliases share their anchor's node
  if (field.value.starts_with('&') && !has_alias && !field.node->entries.empty()) {
    const Position& first = field.node->entries.front().at;
    if (field.value.find('{') != kNoOffset) {
      append_in_braces(section, entries);
    } else {
      splices_[{at, at, true}] += entries.lines(first.offset - line_begin(first));
    }
    return true;
  }
  if (!field.child_indent && !(is_null && field.is_one_line)) return false;
  erase_value(field);
  splices_[{at, at, true}] += entries.lines(field.child_indent.value_or(indent + 2));
  return true;
}

std::string YamlEditor::text() const {
  std::map<Stretch, std::string> splices;
  for (const auto& [path, entries] : inserted_) {
    const Field& parent = fields_.at(path);
    splices[{parent.end, parent.end, true}] += entries.lines(parent.child_indent.value_or(0));
  }
  for (const auto& [stretch, added] : splices_) splices[stretch] += added;
  const std::string line_end = line_end_of(source_.text());
  std::string text;
  std::size_t copied = 0;
  for (const auto& [stretch, added] : splices) {
    const auto [begin, end, begins_line] = stretch;
    if (begin < copied) continue;  // inside what is replaced
    text += source_.text().substr(copied, begin - copied);
    if (begins_line && !text.empty() && text.back() != '\n' && text.back() != '\r')
      text += line_end;
    for (const char c : added) text += c == '\n' ? line_end : std::string(1, c);
    copied = end;
  }
  return byte_order_mark_ + text + std::string(source_.text().substr(copied));
}

}  // namespace chokepoint
