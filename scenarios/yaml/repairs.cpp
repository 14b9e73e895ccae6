#include "scenarios/yaml/repairs.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string>

#include "scenarios/yaml/lines.h"

namespace chokepoint::yaml {
namespace {

constexpr std::string_view kWhiteSpace = " \t\r\n";
constexpr std::string_view kEndsName = " \t\r\n,[]{}";

Repair insertion(std::size_t offset, std::string text) { return {offset, {0, std::move(text)}}; }

Repair mask(std::string_view text, std::size_t offset) {
  return {offset, {1, masked(text[offset])}};
}

Repair invalid(Repair repair) {
  repair.is_valid_yaml = false;
  return repair;
}

// Whether only a tab puts its line deeper than the line before it.
bool is_indenting_tab(std::string_view text, std::size_t tab) {
  const std::size_t line = line_begin(text, tab);
  const std::string_view before = previous_line(text, tab);
  return skip_over(text, line, " ") == tab && !before.empty() && !before.starts_with("---") &&
         tab - line <= skip_over(before, 0, " ");
}

bool begins_block_entry(std::string_view text, std::size_t offset) {
  while (is_one_of(byte_at(text, offset), "&!")) {
    offset = skip_over(text, text.find_first_of(kWhiteSpace, offset), " \t");
  }
  const char first = byte_at(text, offset);
  if (is_one_of(first, "[{")) return false;
  if (is_one_of(first, "-?") && is_one_of(byte_at(text, offset + 1), kWhiteSpace)) return true;
  return byte_at(text, skip_over(text, end_of_scalar(text, offset), " \t")) == ':';
}

// A block scalar begins with a tab. The break after such a line is not folded, so it is doubled.
Repair repair_leading_tab(std::string_view text, const SyntaxError& error) {
  const std::size_t end = line_end(text, error.at);
  const std::size_t next = skip_over(text, end, " \r\n");
  const bool is_folded = text[error.context_at] == '>' && !is_one_of(byte_at(text, next), "\t\n") &&
                         next - line_begin(text, next) == error.at - line_begin(text, error.at);
  if (!is_folded) return mask(text, error.at);
  const std::string_view rest = text.substr(error.at + 1, end - error.at - 1);
  return {error.at, {end - error.at, fmt::format("{}{}\n", masked('\t'), rest)}};
}

// Tabs are white space, unless they indent a key or an item.
std::optional<Repair> repair_tab(std::string_view text, const SyntaxError& error) {
  const std::size_t next = skip_over(text, error.at, " \t");
  const char first = byte_at(text, next);
  Repair spaces{error.at, {next - error.at, std::string(next - error.at, ' ')}};
  if (error.problem.starts_with("found a tab character where")) {  // in a block scalar
    const std::size_t header = line_begin(text, error.context_at);
    const std::size_t column = error.at - line_begin(text, error.at);
    const bool is_first_line = skip_over(text, line_end(text, header), " \r\n") == error.at;
    if (is_first_line && column > skip_over(text, header, " ") - header) {
      return repair_leading_tab(text, error);
    }
    if (!is_one_of(first, "\r\n#")) return std::nullopt;
    return invalid({error.at, {next - error.at, ""}});
  }
  if (is_one_of(first, "\r\n#")) return spaces;
  const bool follows_scalar = error.problem.starts_with("found a tab character");
  spaces.is_valid_yaml = !follows_scalar && !is_indenting_tab(text, error.at);
  if (is_one_of(first, ",]}") || error.bracket != 0) return spaces;
  if (follows_scalar || begins_block_entry(text, next)) return std::nullopt;
  return spaces;
}

// Spells the name at `offset`, which is that of its `&` or `*`, in hexadecimal digits.
std::optional<Repair> repair_name(std::string_view text, std::size_t offset) {
  std::string_view name = text.substr(offset + 1);
  name = name.substr(0, name.find_first_of(kEndsName));
  if (name.empty()) return std::nullopt;
  std::string spelling = "_hex_";
  for (const char byte : name) spelling += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return Repair{offset + 1, {name.size(), std::move(spelling)}};
}

// JSON spells a character beyond U+FFFF as a surrogate pair. `digits` follows the first `\u`.
std::optional<Repair> repair_surrogates(std::string_view text, std::size_t digits) {
  const std::string_view pair = text.substr(digits, 10);
  if (digits == 0 || text[digits - 1] != 'u' || pair.size() < 10 || pair.substr(4, 2) != "\\u") {
    return std::nullopt;
  }
  std::uint32_t high = 0;
  std::uint32_t low = 0;
  std::from_chars(&pair[0], &pair[4], high, 16);
  std::from_chars(pair.data() + 6, pair.data() + 10, low, 16);
  if ((high & 0xFC00U) != 0xD800 || (low & 0xFC00U) != 0xDC00) return std::nullopt;
  const std::uint32_t code = 0x10000 + ((high & 0x3FFU) << 10U | (low & 0x3FFU));
  return Repair{digits - 1, {pair.size() + 1, fmt::format("U{:08x}", code)}};
}

bool is_between_documents(std::string_view text, std::size_t offset) {
  const std::string_view before = previous_line(text, offset);
  return before.empty() || before.starts_with('%') || before.starts_with("...");
}

// A document needs no `---` after a directive, after `...` or after a closing bracket.
std::optional<Repair> repair_document_start(std::string_view text, const SyntaxError& error) {
  const std::size_t last = text.substr(0, error.at).find_last_not_of(kWhiteSpace);
  if (is_one_of(byte_at(text, error.at), ",]}:") || error.at == text.size()) return std::nullopt;
  if (byte_at(text, error.at) == '{' && byte_at(text, last) == '}') {
    return invalid(insertion(error.at, "\n--- "));
  }
  const std::size_t line = line_begin(text, error.at);
  if (skip_over(text, line, " ") != error.at || !is_between_documents(text, error.at)) {
    return std::nullopt;
  }
  const Repair start = insertion(line, "---\n");
  return previous_line(text, error.at).starts_with("...") ? start : invalid(start);
}

// Makes a comment of an unknown directive, or of the lone `%` that zsh prints after an output.
std::optional<Repair> repair_directive(std::string_view text, const SyntaxError& error) {
  const std::size_t line = line_begin(text, error.at);
  const Repair comment{line, {1, "#"}};
  if (skip_over(text, line + 1, kWhiteSpace) == text.size()) return invalid(comment);
  if (!is_between_documents(text, error.at)) return std::nullopt;
  std::size_t next = line;
  while (byte_at(text, next) == '%') next = next_token(text, line_end(text, next));
  return text.substr(next).starts_with("---") ? comment : invalid(comment);
}

// Whether the line ends with a colon, an anchor or a tag.
bool awaits_value(std::string_view line) {
  return line.ends_with(':') || is_one_of(byte_at(line, line.find_last_of(" \t") + 1), "&!");
}

// A token stands where a key must stand, and no colon follows it.
std::optional<Repair> repair_missing_colon(std::string_view text, const SyntaxError& error) {
  const std::size_t begin = error.context_at;
  const std::size_t end = end_of_scalar(text, begin);
  const std::size_t next = skip_over(text, end, kWhiteSpace);
  const bool is_plain = !is_one_of(byte_at(text, begin), "[{&*!\"'");
  const bool has_comment = byte_at(text, next) == '#';
  if ((!is_plain || has_comment) && awaits_value(previous_line(text, begin))) {
    return invalid(insertion(begin, " "));  // a value in the column of its key
  }
  const std::string_view rest = text.substr(next_token(text, end));
  const bool ends_document = rest.empty() || rest.starts_with("---") || rest.starts_with("...");
  if (is_one_of(byte_at(text, begin), "[{&*!") || !ends_document) return std::nullopt;
  return invalid(insertion(end, ":"));  // a last key without a value
}

std::optional<Repair> repair_in_flow(std::string_view text, const SyntaxError& error) {
  const char found = byte_at(text, error.at);
  const bool lacks_value = error.problem == "did not find expected node content";
  if (lacks_value && found == ':' && !is_one_of(byte_at(text, error.at + 1), kEndsName)) {
    return mask(text, error.at);  // [--listen, :8080]
  }
  if (lacks_value && found == ',') {  // [a, , b]
    return invalid(error.bracket == '[' ? insertion(error.at, "~") : Repair{error.at, {1, " "}});
  }
  return std::nullopt;
}

}  // namespace

std::optional<Repair> repair_of(std::string_view text, const SyntaxError& error) {
  const std::string_view problem = error.problem;
  const char found = byte_at(text, error.at);
  const char next = byte_at(text, error.at + 1);
  if (found == '\t' && (problem.starts_with("found a tab") || problem.ends_with("any token"))) {
    return repair_tab(text, error);
  }
  if (problem == "found unexpected ':'") {
    if (is_one_of(next, ",]}")) return insertion(error.at + 1, " ");  // {a:, b:}
    if (next == '?') return mask(text, error.at);
  }
  if (problem == "could not find expected ':'") return repair_missing_colon(text, error);
  if (problem == "did not find expected alphabetic or numeric character") {
    return repair_name(text, error.context_at);
  }
  if (problem.ends_with("any token")) {
    const std::size_t word = text.substr(0, error.at).find_last_of(kEndsName) + 1;
    if (word < error.at && is_one_of(text[word], "&*")) return repair_name(text, word);
  }
  if (problem == "did not find expected whitespace or line break" && is_one_of(found, "[]{}\"|>")) {
    return invalid(insertion(error.at, " "));  // !If[a, b, c]
  }
  // Go's parser, and so kubectl and Helm, accept this escape.
  if (problem == "found unknown escape character" && next == '\'') return Repair{error.at, {1, ""}};
  if (problem == "found invalid Unicode character escape code") {
    return repair_surrogates(text, error.at);
  }
  if (problem.ends_with("directive name") || problem == "found incompatible YAML document" ||
      problem == "found unexpected non-alphabetical character") {
    return repair_directive(text, error);
  }
  if (problem == "did not find expected <document start>") {
    return repair_document_start(text, error);
  }
  if (error.bracket != 0) return repair_in_flow(text, error);
  if (problem == "did not find expected node content" && text.substr(error.at, 3) == "...") {
    return Repair{error.at, {3, ""}};  // it ends no document
  }
  return std::nullopt;
}

std::optional<Repair> repair_of(std::string_view text, const Event& event) {
  if (event.anchor.empty()) return std::nullopt;
  const std::size_t end = event.begin + 1 + event.anchor.size();
  const bool is_cut = is_one_of(byte_at(text, end), ":?") &&
                      !is_one_of(byte_at(text, end + 1), kEndsName) &&
                      text.substr(event.begin + 1).starts_with(event.anchor);
  return is_cut ? repair_name(text, event.begin) : std::nullopt;
}

}  // namespace chokepoint::yaml
