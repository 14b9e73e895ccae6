#include "scenarios/text/yaml.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <charconv>
#include <string_view>

#include "base/escape.h"
#include "base/log_commands.h"
#include "scenarios/loader/document.h"

namespace chokepoint {
namespace {

constexpr std::size_t kFittedWidth = 120;
constexpr int kFittedDepth = 2;
constexpr std::size_t kIndentStep = 2;

bool consists_of(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == std::string_view::npos;
}

// Whether YAML 1.1 or 1.2 reads the lower-case text as a number or a date. Signed numbers, times
// and sexagesimals need no test: they have characters that always get quotes.
bool is_number_or_date(std::string text) {
  if (text[0] != '.' && std::isdigit(static_cast<unsigned char>(text[0])) == 0) return false;
  if (text.find('-') == 4 && consists_of(text, "0123456789-")) return true;
  if (text.size() > 2 &&
      (text.starts_with("0x") || text.starts_with("0o") || text.starts_with("0b"))) {
    return consists_of(text.substr(2), "0123456789abcdef_");
  }
  std::erase(text, '_');
  double number = 0;
  const char* const end = text.data() + text.size();
  return text == "." || text == ".inf" || text == ".nan" ||
         std::from_chars(text.data(), end, number).ptr == end;
}

// Plain scalars are limited to characters that mean nothing in block or flow context. A string
// must also not look like another type.
bool needs_quotes(const std::string& text, bool is_string) {
  const auto is_alphanumeric_or = [](unsigned char c, std::string_view others) {
    return (c < 0x80 && std::isalnum(c) != 0) || others.find(static_cast<char>(c)) != others.npos;
  };
  if (text.empty() || text.back() == ' ' || text.starts_with("...") ||
      !is_alphanumeric_or(text[0], "/.") ||
      !std::ranges::all_of(text, [&](char c) { return is_alphanumeric_or(c, " ./_-+%$"); })) {
    return true;
  }
  const std::string lower = boost::to_lower_copy(text);
  constexpr std::array kBooleans = {"y", "n", "yes", "no", "on", "off", "true", "false"};
  return lower == "null" ||
         (is_string && (std::ranges::contains(kBooleans, lower) || is_number_or_date(lower)));
}

// Also a JSON string, if the text is UTF-8.
std::string double_quoted(std::string_view text) {
  std::string result = "\"";
  for (const char c : text) {
    const std::size_t special = std::string_view("\"\\\t\r").find(c);
    result += special == text.npos ? std::string{c} : std::string{'\\', "\"\\tr"[special]};
  }
  return escape_line(result) + '"';
}

// Whether `|` keeps the text as it is, also when it is printed.
bool is_whole_lines(const std::string& text) {
  return text.ends_with('\n') && !text.ends_with("\n\n") && text[0] != ' ' && text[0] != '\n' &&
         escape_log_commands(text) == text &&
         std::ranges::all_of(text, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); });
}

bool was_plain(const Node& scalar) {
  return scalar.at.source == nullptr ||
         scalar.at.source->text().substr(scalar.at.offset, 1).find_first_of("\"'|>") != 0;
}

}  // namespace

Yaml::Yaml(std::string text)
    : kind_(needs_quotes(text, true) ? Kind::quoted : Kind::plain), text_(std::move(text)) {}

Yaml Yaml::untyped(std::string text) {
  const Kind kind = needs_quotes(text, false) ? Kind::quoted : Kind::plain;
  return {kind, std::move(text)};
}

Yaml Yaml::map(Entries entries) {
  Yaml result(Kind::map, "");
  for (const auto& [key, value] : entries) result.add(key, value);
  return result;
}

Yaml Yaml::non_empty(Entries entries) {
  Yaml result = map();
  for (const auto& [key, value] : entries) {
    if (!value.empty()) result.add(key, value);
  }
  return result;
}

Yaml Yaml::of(const Node& node) {
  if (node.kind == Node::Kind::null) return {};
  if (node.kind == Node::Kind::scalar || !node.text.empty()) {
    return was_plain(node) ? untyped(node.text) : Yaml(node.text);
  }
  if (node.is_short) return of_short_form(node);
  Yaml result = node.kind == Node::Kind::list ? list() : map().style(Style::fitted);
  for (const NodePtr& item : node.items) result.add(of(*item));
  for (const Entry& entry : node.entries) result.add(entry.key, of(*entry.value));
  return result;
}

Yaml Yaml::parse(const std::string& text) {
  const Source source("text", text, kBuiltIn);
  Problems none;
  return of(*parse_document(source, none));
}

Yaml Yaml::of_short_form(const Node& node) {
  if (node.kind == Node::Kind::list) {  // [a, b, a] was {a: 2, b: 1}
    Yaml counts = map();
    for (const NodePtr& item : node.items) {
      counts[item->text] = std::ranges::count(node.items, item->text, &Node::text);
    }
    return counts;
  }
  // A field that the text left out begins where its mapping does; a name in a list does not.
  if (!node.entries.empty() && node.entries.front().at.offset == node.at.offset) {
    return of(*node.entries.front().value).style(Style::flow);
  }
  Yaml names = list();
  for (const Entry& entry : node.entries) {
    names.add(entry.value->entries.empty() ? Yaml(entry.key) : pair(entry.key, of(*entry.value)));
  }
  return names;
}

Yaml& Yaml::add(Yaml item) {
  children_.push_back(std::move(item));
  return *this;
}

Yaml& Yaml::add(std::string key, Yaml value) {
  keys_.push_back(std::move(key));
  return add(std::move(value));
}

void Yaml::erase(const std::string& key) {
  const auto found = std::ranges::find(keys_, key);
  if (found == keys_.end()) return;
  children_.erase(children_.begin() + (found - keys_.begin()));
  keys_.erase(found);
}

Yaml& Yaml::operator[](const std::string& key) {
  if (kind_ != Kind::map) *this = block();
  // Callers mostly continue the last entry.
  const auto left =
      static_cast<std::size_t>(keys_.rend() - std::find(keys_.rbegin(), keys_.rend(), key));
  return left == 0 ? add(key, {}).children_.back() : children_[left - 1];
}

Yaml& Yaml::at(std::span<const std::string> path) {
  return path.empty() ? *this : (*this)[path.front()].at(path.subspan(1));
}

Yaml& Yaml::style(Style style) {
  style_ = style;
  return *this;
}

Yaml& Yaml::comment(const std::string& text, std::size_t gap) {
  comment_ = text.empty() ? "" : std::string(gap, ' ') + yaml_comment(text);
  return *this;
}

Yaml& Yaml::comment_above(const std::vector<std::string>& lines) {
  comment_above_ = lines;
  return *this;
}

int Yaml::fitted_depth() const {
  if (style_ != Style::fitted) return 0;
  int deepest = 0;
  for (const Yaml& child : children_) deepest = std::max(deepest, child.fitted_depth());
  return deepest + 1;
}

bool Yaml::is_block(std::size_t column) const {
  if (children_.empty()) return false;
  if (style_ != Style::fitted) return style_ == Style::block;
  return fitted_depth() > kFittedDepth || column + line().size() > kFittedWidth;
}

std::string Yaml::flow(bool is_json) const {
  if (kind_ == Kind::null) return "null";
  const bool is_count = !text_.empty() &&
                        text_.find_first_not_of("0123456789") == std::string::npos &&
                        (text_ == "0" || text_[0] != '0');
  const bool is_json_literal = is_count || text_ == "true" || text_ == "false";
  if (kind_ == Kind::plain && (!is_json || is_json_literal)) return text_;
  if (kind_ == Kind::plain || kind_ == Kind::quoted) return double_quoted(text_);
  std::string inside;
  for (std::size_t i = 0; i < children_.size(); ++i) {
    if (i > 0) inside += ", ";
    if (kind_ == Kind::map) inside += Yaml(keys_[i]).flow(is_json) + ": ";
    inside += children_[i].flow(is_json);
  }
  if (kind_ == Kind::list) return "[" + inside + "]";
  return style_ == Style::bare && !is_json ? inside : "{" + inside + "}";
}

std::string Yaml::lines(std::size_t indent) const {
  const std::string margin(indent, ' ');
  const std::size_t deeper = indent + kIndentStep;
  std::string text;
  for (std::size_t i = 0; i < children_.size(); ++i) {
    const Yaml& child = children_[i];
    for (const std::string& line : child.comment_above_) text += margin + yaml_comment(line) + '\n';
    const std::string head = margin + (kind_ == Kind::map ? yaml_scalar(keys_[i]) + ":" : "-");
    if (child.style_ == Style::block && is_whole_lines(child.text_)) {
      text += head + " |" + child.comment_ + '\n';
      for (const char c : child.text_) {
        if (text.back() == '\n' && c != '\n') text.append(deeper, ' ');
        text += c;
      }
    } else if (!child.is_block(head.size() + 1)) {
      text += head + ' ' + child.line() + child.comment_ + '\n';
    } else if (kind_ == Kind::list && child.kind_ == Kind::map && child.comment_.empty()) {
      text += head + child.lines(deeper).substr(head.size());
    } else {
      text += head + child.comment_ + '\n' + child.lines(deeper);
    }
  }
  return text;
}

std::string yaml_scalar(const std::string& text) { return Yaml(text).line(); }

std::string yaml_comment(const std::string& text) {
  return text.empty() ? "#" : "# " + escape_line(text);
}

}  // namespace chokepoint
