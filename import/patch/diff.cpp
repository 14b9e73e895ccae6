#include "import/patch/diff.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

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
  return escaped == path && path.find(' ') == std::string::npos ? path : "\"" + escaped + "\"";
}

std::string diff_line(char mark, std::string_view line) {
  return fmt::format("{}{}{}", mark, line,
                     line.ends_with('\n') ? "" : "\n\\ No newline at end of file\n");
}

std::size_t end_of_hunk(const v1::Hunk& hunk) {
  return hunk.line() - 1 + static_cast<std::size_t>(hunk.removed_size());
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
  for (auto hunk = hunks.begin(); hunk != hunks.end();) {
    const std::size_t first =
        hunk->line() - 1 - std::min<std::size_t>(hunk->line() - 1, kContextLines);
    const std::size_t new_first = first + added - removed;
    std::size_t at = first;
    std::string body;
    // Hunks whose contexts touch share a header.
    do {
      for (; at + 1 < hunk->line(); ++at) body += diff_line(' ', lines[at]);
      for (const std::string& line : hunk->removed()) body += diff_line('-', line);
      for (const std::string& line : hunk->added()) body += diff_line('+', line);
      removed += static_cast<std::size_t>(hunk->removed_size());
      added += static_cast<std::size_t>(hunk->added_size());
      at = end_of_hunk(*hunk++);
    } while (hunk != hunks.end() && hunk->line() - 1 <= at + 2 * kContextLines);
    for (const std::size_t end = std::min(lines.size(), at + kContextLines); at < end; ++at)
      body += diff_line(' ', lines[at]);
    const auto range = [](std::size_t from, std::size_t to) {
      return fmt::format("{},{}", from == to ? from : from + 1, to - from);
    };
    text += fmt::format("@@ -{} +{} @@\n{}", range(first, at),
                        range(new_first, at + added - removed), body);
  }
  return text;
}

}  // namespace chokepoint::import
