#include "import/manifests/variables.h"

#include <algorithm>
#include <cctype>
#include <vector>

namespace chokepoint::import::manifests {
namespace {

constexpr std::size_t kMaxExpansion = 1U << 16U;  // bytes: values may double with each line
constexpr int kMaxNesting = 16;

std::size_t identifier_length(std::string_view text) {
  const auto is_part = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  if (text.empty() || std::isdigit(static_cast<unsigned char>(text.front())) != 0) return 0;
  return static_cast<std::size_t>(std::ranges::find_if_not(text, is_part) - text.begin());
}

std::size_t closing_brace(std::string_view text) {
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}' && --depth == 0) return i;
  }
  return text.size();
}

struct Interpolator {
  const Variables& variables;
  std::set<std::string>& unset;

  std::string expand(std::string_view text, int depth) const {
    std::string result;
    while (depth < kMaxNesting && result.size() < kMaxExpansion) {
      const std::size_t dollar = text.find('$');
      if (dollar == std::string_view::npos) break;
      result += text.substr(0, dollar);
      text.remove_prefix(dollar + 1);
      if (text.starts_with('{')) {
        const std::size_t end = closing_brace(text);
        result += evaluate(text.substr(1, end - 1), depth);
        text.remove_prefix(std::min(end + 1, text.size()));
      } else if (const std::size_t length = identifier_length(text)) {
        // An unset $name is not reported: it may be the rest of a password.
        const std::string name(text.substr(0, length));
        result += variables.contains(name) ? variables.at(name) : "${" + name + "}";
        text.remove_prefix(length);
      } else {
        result += '$';
        if (text.starts_with('$')) text.remove_prefix(1);
      }
    }
    return result.append(text);
  }

  std::string evaluate(std::string_view expression, int depth) const {
    const std::string name(expression.substr(0, identifier_length(expression)));
    expression.remove_prefix(name.size());
    bool is_set = variables.contains(name);
    if (expression.starts_with(':')) {
      is_set = is_set && !variables.at(name).empty();
      expression.remove_prefix(1);
    }
    if (expression.starts_with('+')) return is_set ? expand(expression.substr(1), depth + 1) : "";
    if (is_set) return variables.at(name);
    if (expression.starts_with('-')) return expand(expression.substr(1), depth + 1);
    if (!name.empty()) unset.insert(name);
    return "${" + name + "}";
  }
};

void skip_any(std::string_view& text, std::string_view characters) {
  text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
}

// Quoted values may have several lines; others end at a comment.
std::string_view take_value(std::string_view& text) {
  if (text.starts_with('"') || text.starts_with('\'')) {
    for (std::size_t end = 1; end < text.size(); end += text[end] == '\\' ? 2 : 1) {
      if (text[end] != text.front()) continue;
      const std::string_view value = text.substr(1, end - 1);
      text.remove_prefix(end);
      return value;
    }
  }
  std::string_view value = text.substr(0, text.find_first_of("\r\n"));
  value = value.substr(0, value.starts_with("# ") ? 0 : value.find(" #"));
  return value.substr(0, value.find_last_not_of(" \t") + 1);
}

struct Assignment {
  std::size_t offset = 0;
  std::string name = {};
  bool is_literal = false;
  std::string_view value = {};
};

std::vector<Assignment> assignments_in(std::string_view text) {
  std::vector<Assignment> all;
  const std::size_t size = text.size();
  for (skip_any(text, " \t\r\n"); !text.empty(); skip_any(text, " \t\r\n")) {
    if (text.starts_with("export ")) text.remove_prefix(std::string_view("export ").size());
    const std::size_t offset = size - text.size();
    const std::string name(text.substr(0, text.find_first_of("=: \t\r\n")));
    text.remove_prefix(name.size());
    skip_any(text, " \t");
    if (identifier_length(name) > 0 && (text.starts_with('=') || text.starts_with(':'))) {
      text.remove_prefix(1);
      skip_any(text, " \t");
      const bool is_literal = text.starts_with('\'');
      all.push_back({offset, name, is_literal, take_value(text)});
    }
    text.remove_prefix(std::min(text.find_first_of("\r\n"), text.size()));
  }
  return all;
}

}  // namespace

std::string interpolate(std::string_view text, const Variables& variables,
                        std::set<std::string>& unset) {
  return Interpolator{variables, unset}.expand(text, 0);
}

Variables parse_env_file(std::string_view text, const Variables& outer) {
  Variables own;
  Variables visible = outer;
  std::set<std::string> unset;
  for (const Assignment& one : assignments_in(text)) {
    own[one.name] =
        one.is_literal ? std::string(one.value) : interpolate(one.value, visible, unset);
    visible[one.name] = own[one.name];
  }
  return own;
}

std::map<std::string, std::uint32_t> lines_of_variables(std::string_view text) {
  std::map<std::string, std::uint32_t> lines;
  std::uint32_t line = 1;
  std::size_t counted = 0;
  for (const Assignment& one : assignments_in(text)) {
    for (; counted < one.offset; ++counted) line += text[counted] == '\n' ? 1 : 0;
    lines[one.name] = line;
  }
  return lines;
}

}  // namespace chokepoint::import::manifests
