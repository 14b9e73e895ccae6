#include "import/patch/diff.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/secrets.h"
#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

using TextLines = std::vector<std::string_view>;

constexpr std::size_t kContextLines = 3;

// As for Git, only LF ends a line.
TextLines lines_with_ends(std::string_view text) {
  TextLines lines;
  while (!text.empty()) {
    const std::size_t length = std::min(text.find('\n'), text.size() - 1) + 1;
    lines.push_back(text.substr(0, length));
    text.remove_prefix(length);
  }
  return lines;
}

// A way through both texts, as in Myers's algorithm.
struct EditPath {
  std::size_t old_line = 0;
  std::size_t new_line = 0;
  std::vector<v1::Hunk> hunks = {};
  bool is_in_hunk = false;

  v1::Hunk& hunk() {
    if (!std::exchange(is_in_hunk, true))
      hunks.emplace_back().set_line(static_cast<std::uint32_t>(old_line + 1));
    return hunks.back();
  }
};

// Each round allows one more edit, and keeps the furthest path of each diagonal.
std::vector<v1::Hunk> shortest_edit(const TextLines& before, const TextLines& after,
                                    std::size_t most_lines) {
  for (std::vector<EditPath> paths(1); paths.size() - 1 <= most_lines;) {
    for (EditPath& path : paths) {
      for (; path.old_line < before.size() && path.new_line < after.size() &&
             before[path.old_line] == after[path.new_line];
           ++path.old_line, ++path.new_line)
        path.is_in_hunk = false;
      if (path.old_line == before.size() && path.new_line == after.size()) return path.hunks;
    }
    std::vector<EditPath> next;
    for (std::size_t diagonal = 0; diagonal <= paths.size(); ++diagonal) {
      const bool adds = diagonal == 0 || (diagonal < paths.size() &&
                                          paths[diagonal - 1].old_line < paths[diagonal].old_line);
      EditPath& path = next.emplace_back(paths[adds ? diagonal : diagonal - 1]);
      const TextLines& lines = adds ? after : before;
      std::size_t& at = adds ? path.new_line : path.old_line;
      if (at < lines.size())
        *(adds ? path.hunk().add_added() : path.hunk().add_removed()) = lines[at];
      ++at;
    }
    paths = std::move(next);
  }
  return {};
}

std::string quoted_for_git(const std::string& path) {
  std::string escaped;
  for (const char c : path) {
    const auto byte = static_cast<unsigned char>(c);
    escaped +=
        byte < ' ' || c == '"' || c == '\\' ? fmt::format("\\{:03o}", byte) : std::string(1, c);
  }
  return escaped == path && !path.contains(' ') ? path : "\"" + escaped + "\"";
}

std::string diff_line(char mark, std::string_view line) {
  return fmt::format("{}{}{}", mark, line,
                     line.ends_with('\n') ? "" : "\n\\ No newline at end of file\n");
}

std::size_t end_of_hunk(const v1::Hunk& hunk) {
  return hunk.line() - 1 + static_cast<std::size_t>(hunk.removed_size());
}

// It has only brackets, a key without a value, a flag, a short number, an expression of Terraform
// without any text, or a short value of a key that names a kind, a size or a place.
bool is_plain_line(std::string_view line) {
  static const RE2 kPlain(
      R"([\s\-]*(?:\d{1,3}|[\w.\-/"]{1,40}\s*(?::|[:=]\s*(?:true|false|\d{1,3}|[{\[(])|\{)|)"
      R"(\w{1,40}\s+=\s+\[?[a-z_]+\.[\w.\[\]*, \-]+|)"
      R"((?:resource|variable|module|data|output)(?:\s+"[\w\-]+")+\s*\{|)"
      R"((?i:\w*(?:name|engine|class|type|version|kind|tier|region|zone|storage|image|port|policy)))"
      R"(\s*[:=]\s*"?[\w.\-/:${}]{1,60}"?|selector:[\w\s{}:.\-/]+)?[\s{}\[\](),]*)");
  return RE2::FullMatch(re2::StringPiece(line.data(), line.size()), kPlain) &&
         !may_have_secret(line);
}

// The end of the context that begins at `from`. It reaches the next hunk, at `limit`, if that is
// near.
std::size_t end_of_context(const TextLines& lines, std::size_t from, std::size_t limit,
                           bool has_next) {
  std::size_t end = from;
  while (end < std::min(limit, from + 2 * kContextLines) && is_plain_line(lines[end])) ++end;
  return end == limit && has_next ? end : std::min(end, from + kContextLines);
}

}  // namespace

std::vector<v1::Hunk> hunks_between(const std::string& file, std::string_view before,
                                    std::string_view after, std::size_t most_lines) {
  std::vector<v1::Hunk> hunks =
      shortest_edit(lines_with_ends(before), lines_with_ends(after), most_lines);
  for (v1::Hunk& hunk : hunks) hunk.set_file(file);
  return hunks;
}

std::string with_hunk(std::string_view text, const v1::Hunk& hunk) {
  const TextLines lines = lines_with_ends(text);
  std::string result;
  for (std::size_t at = 0; at + 1 < hunk.line(); ++at) result += lines[at];
  for (const std::string& line : hunk.added()) result += line;
  for (std::size_t at = end_of_hunk(hunk); at < lines.size(); ++at) result += lines[at];
  return result;
}

std::string unified_diff(const std::string& file, std::string_view before, std::string_view after) {
  const TextLines lines = lines_with_ends(before);
  const std::vector<v1::Hunk> hunks = hunks_between(file, before, after);
  if (hunks.empty()) return "";
  std::string text = fmt::format("diff --git {0} {1}\n--- {0}\n+++ {1}\n",
                                 quoted_for_git("a/" + file), quoted_for_git("b/" + file));
  std::size_t added = 0;
  std::size_t removed = 0;
  std::size_t at = 0;  // the first line that no hunk has shown
  for (auto hunk = hunks.begin(); hunk != hunks.end();) {
    std::size_t first = hunk->line() - 1;
    while (first > at && hunk->line() - first <= kContextLines && is_plain_line(lines[first - 1]))
      --first;
    // Git would put a hunk that only follows the first line at the beginning of the file.
    if (first == 1 && lines.size() == 1 && at == 0 && !may_have_secret(lines.front())) first = 0;
    const std::size_t new_first = first + added - removed;
    at = first;
    std::string body;
    // Hunks whose contexts touch share a header.
    do {
      for (; at + 1 < hunk->line(); ++at) body += diff_line(' ', lines[at]);
      for (const std::string& line : hunk->removed()) body += diff_line('-', line);
      for (const std::string& line : hunk->added()) body += diff_line('+', line);
      removed += static_cast<std::size_t>(hunk->removed_size());
      added += static_cast<std::size_t>(hunk->added_size());
      at = end_of_hunk(*hunk++);
      const std::size_t next = hunk == hunks.end() ? lines.size() : hunk->line() - 1;
      for (const std::size_t end = end_of_context(lines, at, next, hunk != hunks.end()); at < end;
           ++at)
        body += diff_line(' ', lines[at]);
    } while (hunk != hunks.end() && hunk->line() - 1 == at);
    const auto range = [](std::size_t from, std::size_t to) {
      return fmt::format("{},{}", from == to ? from : from + 1, to - from);
    };
    text += fmt::format("@@ -{} +{} @@\n{}", range(first, at),
                        range(new_first, at + added - removed), body);
  }
  return text;
}

bool needs_zero_context(std::string_view diff) {
  static const RE2 kBareEnd(R"((?m)^[-+](?:[^+\n].*)?\n(?:@@|diff |\z))", RE2::Latin1);
  return RE2::PartialMatch(re2::StringPiece(diff.data(), diff.size()), kBareEnd);
}

bool may_have_secret(std::string_view line) {
  // In a comment, "key" is mostly an ordinary word, unless a value follows it.
  static const RE2 kTellingWord(
      R"((?i)passw|secret|(?:pass|pw|key|token|salt)d?\W{0,2}\s*(?:[:=]|\bis\s))", RE2::Latin1);
  const auto names_one = [](const std::string& word) { return is_credential_name("_" + word); };
  const re2::StringPiece text(line.data(), line.size());
  return !find_secrets(line).empty() || RE2::PartialMatch(text, kTellingWord) ||

         std::ranges::any_of(split_words(line.substr(0, line.find('#'))), names_one);
}

}  // namespace chokepoint::import
