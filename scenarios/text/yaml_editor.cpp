#include "scenarios/text/yaml_editor.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "scenarios/yaml/lines.h"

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

// The end of its last character that is no blank.
std::size_t end_of_node(std::string_view text, const yaml::Outline& node) {
  if (node.is_flow || node.is_alias || node.kind == yaml::Kind::scalar)
    return text.find_last_not_of(" \t\r\n", node.end - 1) + 1;
  std::size_t end = node.key_begin + 1;
  for (const yaml::Outline& child : node.children) end = std::max(end, end_of_node(text, child));
  return end;
}

// The end of the last line of a block collection. Merge keys are not among its children, so the
// lines after the last child count too, up to an action of a template.
std::size_t end_of_block(std::string_view text, const yaml::Outline& node) {
  std::size_t end = yaml::line_end(text, end_of_node(text, node));
  for (std::size_t next = yaml::next_token(text, end);
       next < node.end && !text.substr(next).starts_with("{{");
       next = yaml::next_token(text, end)) {
    end = yaml::line_end(text, next);
  }
  return end;
}

// The first key of a block mapping, which may be `<<`. The mapping's anchor and tag end their line.
std::size_t first_key_of(std::string_view text, const yaml::Outline& map) {
  std::size_t first = map.begin;
  for (std::size_t at = first; yaml::is_one_of(yaml::byte_at(text, at), "&!");) {
    const std::size_t end = yaml::line_end(text, at);
    at = yaml::next_token(text, std::min(text.find_first_of(kBlanks, at), end));
    if (at > end) first = at;
  }
  return first;
}

// A merged key may stand anywhere above, so this is not always that of the last child.
std::size_t last_key_of(const yaml::Outline& map) {
  return std::ranges::max_element(map.children, {}, &yaml::Outline::key_begin)->key_begin;
}

std::size_t column_of(std::string_view text, std::size_t offset) {
  return offset - yaml::line_begin(text, offset);
}

// Whether the text begins with a brace and a key in double quotes.
bool begins_as_json(std::string_view text) {
  const std::size_t first = yaml::next_token(text, 0);
  return yaml::byte_at(text, first) == '{' &&
         yaml::byte_at(text, yaml::next_token(text, first + 1)) == '"';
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

YamlEditor::YamlEditor(std::string_view text) : YamlEditor(text, true) {}

YamlEditor::YamlEditor(std::string_view text, bool has_fields)
    : source_("text", text, 0), byte_order_mark_(byte_order_mark_of(text)) {
  if (!has_fields) return;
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

bool YamlEditor::set_scalar(const yaml::Outline& scalar, const std::string& value) {
  std::string_view written = source_.text().substr(scalar.begin, scalar.end - scalar.begin);
  if (!scalar.is_alias) {
    const std::size_t start = written.rfind(scalar.text);
    if (start == kNoOffset || scalar.text.empty()) return false;
    written = written.substr(start, scalar.text.size());
  }
  splice(written, value);
  return true;
}

void YamlEditor::add_lines(std::size_t offset, const std::string& lines) {
  const std::string_view text = source_.text();
  const bool begins_line = offset == text.size() && (text.empty() || text.ends_with('\n'));
  splices_[{offset, offset, false}] +=
      begins_line ? lines : "\n" + lines.substr(0, lines.size() - 1);
}

bool YamlEditor::add(const yaml::Outline& node, const yaml::Outline* parent, const Yaml& added) {
  const std::string_view text = source_.text();
  const bool has_key = parent != nullptr && parent->kind == yaml::Kind::map;
  if (node.is_alias || node.kind == yaml::Kind::scalar) return false;
  if (node.kind == yaml::Kind::null) return has_key && fill_null(node, *parent, added);
  if (node.is_flow) {
    add_in_brackets(node, added);
  } else if (node.kind == yaml::Kind::list) {
    const std::size_t dash = text.rfind('-', node.children.front().begin - 1);
    add_lines(end_of_block(text, node), added.lines(column_of(text, dash)));
  } else {
    // A new key of a section comes first, where no action of a template encloses it.
    add_lines(has_key ? yaml::line_end(text, node.key_begin) : end_of_block(text, node),
              added.lines(column_of(text, first_key_of(text, node))));
  }
  return true;
}

bool YamlEditor::fill_null(const yaml::Outline& null, const yaml::Outline& parent,
                           const Yaml& added) {
  const std::string_view text = source_.text();
  const std::size_t colon = text.find(':', null.key_begin + null.key.size());
  const bool is_spelled = null.end > null.begin;
  if (colon == kNoOffset || (is_spelled && !yaml::is_one_of(text[null.begin], "~nN"))) return false;
  const std::size_t end = is_spelled ? null.end : colon + 1;
  const std::string line = parent.is_flow && begins_as_json(text) ? added.json() : added.line();
  const bool stays_in_line = parent.is_flow || (!line.starts_with('{') && !line.starts_with('['));
  splices_[{colon + 1, end, false}] = stays_in_line ? " " + line : "";
  if (!stays_in_line)
    add_lines(yaml::line_end(text, end), added.lines(column_of(text, null.key_begin) + 2));
  return true;
}

// Entries go before the last key, where no comment and no trailing comma can be in the way.
void YamlEditor::add_in_brackets(const yaml::Outline& node, const Yaml& added) {
  const std::string_view text = source_.text();
  std::size_t at = text.find_first_of("{[", node.begin) + 1;
  const bool has_keys = node.kind == yaml::Kind::map && !node.children.empty();
  if (has_keys) at = std::max(at, last_key_of(node));
  const bool is_json = begins_as_json(text) || (has_keys && text[at] == '"');
  std::string line = is_json ? added.json() : added.line();
  line = line.substr(1, line.size() - 2);
  if (has_keys) {
    const std::string_view margin = text.substr(0, at).substr(yaml::line_begin(text, at));
    line += without_blanks(margin).empty() ? ",\n" + std::string(margin) : ", ";
  } else if (!node.children.empty()) {
    at = end_of_node(text, node.children.back());
    line.insert(0, ", ");
  }
  splices_[{at, at, false}] = line;
}

bool YamlEditor::append_in_braces(const std::string& section, const Yaml& entries) {
  std::vector<yaml::Outline> documents;
  if (yaml::read_outlines(source_.text(), 0, {.repairs_invalid = true}, documents)) return false;
  const yaml::Outline& root = documents.front();
  const yaml::Outline* found = root.find(section);
  return found == nullptr ? add(root, nullptr, Yaml::map({{section, entries}}))
                          : add(*found, &root, entries);
}

bool YamlEditor::append(const std::string& section, const Yaml& entries) {
  if (root_ == nullptr || root_->kind != Node::Kind::map) return false;
  const Entry* found = root_->find(section);
  if (root_->has_merge_key || (found != nullptr && found->value->has_merge_key)) return false;
  const bool is_null = found != nullptr && found->value->kind == Node::Kind::null;
  if (found == nullptr || is_null
          ? is_flow_mapping(*root_)
          : found->value->at.offset > found->at.offset && is_flow_mapping(*found->value)) {
    return append_in_braces(section, entries);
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
    if (field.value.find('{') != kNoOffset) return append_in_braces(section, entries);
    splices_[{at, at, true}] += entries.lines(first.offset - line_begin(first));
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
