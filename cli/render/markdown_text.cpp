#include "cli/render/markdown_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>

#include "base/escape.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMaxLiteralBytes = 2000;

// Backslashes do not stop mentions, references, emoji and bare links. Code spans do.
bool needs_code_span(const std::string& word) {
  return word.find_first_of("@#`$") != std::string::npos || word.contains("://") ||
         word.contains("www.") || std::ranges::count(word, ':') > 1;
}

}  // namespace

std::string shortened_literal(std::string line) {
  if (line.size() <= kMaxLiteralBytes) return line;
  std::size_t end = kMaxLiteralBytes;
  while (end > 0 && (static_cast<unsigned char>(line[end]) & 0xc0U) == 0x80) --end;  // UTF-8
  line.resize(end);
  return line + " ...";
}

std::string code_span(const std::string& word) {
  const auto ticks = static_cast<std::size_t>(std::ranges::count(word, '`'));
  return fmt::format("{0}{1}{2}{1}{0}", std::string(ticks + 1, '`'), ticks > 0 ? " " : "", word);
}

std::string markdown_literal(std::string_view text) {
  const std::string line = shortened_literal(escape_line(text));
  std::string result;
  for (std::size_t start = 0; start < line.size();) {
    const std::size_t end = std::min(line.find(' ', start), line.size());
    const std::string word = line.substr(start, end - start);
    if (start > 0) result += ' ';
    start = end + 1;
    if (needs_code_span(word)) {
      result += code_span(word);
      continue;
    }
    for (const char c : word) {
      if (std::string_view("\\*_[]<>&|~").contains(c)) result += '\\';
      result += c;
    }
  }
  return result;
}

// A table is split at each bar without a backslash, also in a code span.
std::string markdown_cell(std::string_view text) {
  std::string cell;
  for (const char c : markdown_literal(text)) {
    if (c == '|' && !cell.ends_with('\\')) cell += '\\';
    cell += c;
  }
  return cell;
}

}  // namespace chokepoint::cli
