// JSON, and the values of TOML, which differ only in details: comments, more quotes, and `=`.
#include <nlohmann/json.hpp>
#include <utility>

#include "base/encoding.h"
#include "infra/bloat/outline.h"
#include "scenarios/yaml/lines.h"

namespace chokepoint::bloat {
namespace {

// Behind the closing quotes; beyond the text if there are none.
std::size_t end_of_quoted(std::string_view text, std::size_t at, std::string_view quotes) {
  for (at += quotes.size(); at < text.size(); ++at) {
    if (text[at] == '\\' && quotes.front() == '"') {
      ++at;
    } else if (text.substr(at).starts_with(quotes)) {
      return quotes.size() == 1 ? at + 1 : yaml::skip_over(text, at, quotes);
    }
  }
  return text.size() + 1;
}

std::optional<Part> outline_scalar(std::string_view text, std::size_t& at) {
  const std::size_t begin = at;
  if (!yaml::is_one_of(yaml::byte_at(text, at), "\"'")) {
    const Span span =
        trimmed(text, {at, std::min(text.find_first_of(",]}#\r\n", at), text.size())});
    at = span.end;
    return at > begin ? std::optional(scalar_at(text, span)) : std::nullopt;
  }
  const bool is_long = text.substr(at, 3) == "\"\"\"" || text.substr(at, 3) == "'''";
  at = end_of_quoted(text, at, text.substr(at, is_long ? 3 : 1));
  if (at > text.size()) return std::nullopt;
  return is_long ? Part{.whole = {begin, at}} : scalar_at(text, {begin, at});
}

}  // namespace

std::vector<Span> outline_key(std::string_view text, std::size_t& at) {
  std::vector<Span> steps;
  while (true) {
    const std::size_t begin = yaml::skip_over(text, at, " \t");
    at = yaml::is_one_of(yaml::byte_at(text, begin), "\"'")
             ? end_of_quoted(text, begin, text.substr(begin, 1))
             : std::min(text.find_first_of(" \t\r\n.=:]", begin), text.size());
    if (at == begin || at > text.size()) return {};
    steps.push_back(scalar_at(text, {begin, at}).value);
    at = yaml::skip_over(text, at, " \t");
    if (yaml::byte_at(text, at) != '.') return steps;
    ++at;
  }
}

std::optional<Part> outline_value(std::string_view text, std::size_t& at, int depth) {
  const char open = yaml::byte_at(text, at);
  if (open != '[' && open != '{') return outline_scalar(text, at);
  if (depth > kDeepestOutline) return std::nullopt;
  Part all{.kind = open == '[' ? Part::Kind::list : Part::Kind::map,
           .layout = Part::Layout::commas};
  const std::size_t first = at;
  at = yaml::next_token(text, at + 1);
  while (yaml::byte_at(text, at) != (open == '[' ? ']' : '}')) {
    const std::size_t begin = at;
    Span key;
    if (open == '{') {
      const std::vector<Span> steps = outline_key(text, at);
      if (steps.empty()) return std::nullopt;
      key = steps.back();
      at = yaml::next_token(text, at);
      if (!yaml::is_one_of(yaml::byte_at(text, at), ":=")) return std::nullopt;
      at = yaml::next_token(text, at + 1);
    }
    std::optional<Part> part = outline_value(text, at, depth + 1);
    if (!part) return std::nullopt;
    part->key = key;
    part->whole = {begin, at};
    all.parts.push_back(*std::move(part));
    at = yaml::next_token(text, at);
    if (yaml::byte_at(text, at) == ',') at = yaml::next_token(text, at + 1);
  }
  all.whole = {first, ++at};
  return all;
}

std::optional<Outline> outline_json(std::string_view text) {
  if (!nlohmann::json::accept(text)) return std::nullopt;
  std::size_t at = yaml::next_token(text, byte_order_mark_of(text).size());
  std::optional<Part> root = outline_value(text, at);
  if (!root) return std::nullopt;
  return Outline{.root = *std::move(root)};
}

}  // namespace chokepoint::bloat
