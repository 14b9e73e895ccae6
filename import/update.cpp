// Importing again. The last lines of a draft are comments with a short hash of each imported value:
// a value with another hash is a person's.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "import/draft.h"
#include "import/marks.h"

namespace chokepoint::import {
namespace {

using Path = std::vector<std::string>;

std::string written(const Path& path) { return fmt::format("{}", fmt::join(path, ".")); }

// A line of a mapping: `key: value  # comment`.
struct Line {
  std::string text = {};
  std::size_t indent = 0;
  Path path = {};  // empty: another kind of line
  std::string value = {};
};

std::size_t end_of_value(std::string_view text) {
  char quote = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (quote != 0) {
      if (text[at] == quote) quote = 0;
    } else if (text[at] == '"' || text[at] == '\'') {
      quote = text[at];
    } else if (text[at] == '#' && (at == 0 || text[at - 1] == ' ')) {
      return at;
    }
  }
  return text.size();
}

std::string trimmed(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r");
  if (first == std::string_view::npos) return {};
  return std::string(text.substr(first, text.find_last_not_of(" \t\r") - first + 1));
}

std::vector<Line> lines_of(std::string_view text) {
  std::vector<Line> lines;
  std::vector<std::pair<std::size_t, std::string>> open;  // keys above, with their indents
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    Line line{.text = std::string(text.substr(0, end))};
    text.remove_prefix(std::min(end + 1, text.size()));
    const std::string content = line.text.substr(0, end_of_value(line.text));
    const std::size_t colon = std::min(content.find(": "), content.size());
    const std::string key = trimmed(content.substr(0, colon));
    const bool opens = colon == content.size() && key.ends_with(':');
    if (!key.empty() && key.front() != '-' && (colon < content.size() || opens)) {
      line.indent = content.find_first_not_of(' ');
      while (!open.empty() && open.back().first >= line.indent) open.pop_back();
      open.emplace_back(line.indent, opens ? key.substr(0, key.size() - 1) : key);
      for (const auto& [indent, name] : open) line.path.push_back(name);
      if (!opens) line.value = trimmed(content.substr(colon + 1));
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

std::string text_of(const Entry& entry, std::size_t indent) {
  std::string text = fmt::format("{:{}}{}: {}", "", indent, entry.path.back(), entry.value);
  if (!entry.origin.empty()) text += "  # " + entry.origin;
  return text;
}

class Document {
 public:
  explicit Document(std::string_view text) : lines_(lines_of(text)) {}

  // The line that says something about exactly this path.
  Line* find(const Path& path) {
    const auto found = std::ranges::find(lines_, path, &Line::path);
    return found == lines_.end() ? nullptr : &*found;
  }

  // Adds the entry below the longest part of its path that exists. False when a person wrote that
  // part in another way, as one value.
  bool insert(const Entry& entry) {
    Path parent = entry.path;
    Line* above = nullptr;
    while (above == nullptr && parent.size() > 1) {
      parent.pop_back();
      above = find(parent);
    }
    std::size_t at = lines_.size();
    std::size_t indent = 0;
    if (above == nullptr) {
      parent.clear();
    } else {
      if (above->value == "{}") {
        above->text = fmt::format("{:{}}{}:", "", above->indent, above->path.back());
        above->value.clear();
      }
      if (!above->value.empty()) return false;
      at = static_cast<std::size_t>(above - lines_.data()) + 1;
      indent = above->indent + 2;
      for (std::size_t next = at; next < lines_.size(); ++next) {
        const Path& path = lines_[next].path;
        if (path.empty()) continue;
        if (path.size() <= parent.size() || !std::equal(parent.begin(), parent.end(), path.begin()))
          break;
        if (path.size() == parent.size() + 1) indent = lines_[next].indent;
        at = next + 1;
      }
    }
    Path path = parent;
    while (path.size() + 1 < entry.path.size()) {
      path.push_back(entry.path[path.size()]);
      const std::string text = fmt::format("{:{}}{}:", "", indent, path.back());
      lines_.insert(lines_.begin() + static_cast<std::ptrdiff_t>(at++),
                    {.text = text, .indent = indent, .path = path, .value = {}});
      indent += 2;
    }
    lines_.insert(lines_.begin() + static_cast<std::ptrdiff_t>(at),
                  {text_of(entry, indent), indent, entry.path, entry.value});
    return true;
  }

  std::string text() const {
    std::string text;
    for (const Line& line : lines_) text += line.text + '\n';
    return text;
  }

 private:
  std::vector<Line> lines_;
};

}  // namespace

bool is_draft(std::string_view text) { return Marks::find(text).has_value(); }

Updated update(std::string_view earlier, const Draft& draft) {
  Updated updated;
  const Marks marks = Marks::find(earlier).value_or(Marks());
  Document document(Marks::without(earlier));
  Marks next = marks;
  for (const Entry& entry : draft.entries) {
    const std::string path = written(entry.path);
    Line* line = document.find(entry.path);
    if (line == nullptr) {
      // Imported once and no longer there: a person removed it.
      if (!marks.has(path) && document.insert(entry)) updated.added.push_back(path);
    } else if (line->value == entry.value || marks.has(path, line->value)) {
      if (line->value != entry.value) {
        updated.changed.push_back(fmt::format("{}: {}, was {}", path, entry.value, line->value));
      }
      *line = {text_of(entry, line->indent), line->indent, entry.path, entry.value};
    } else {
      updated.kept.push_back(path);
    }
    next.set(path, entry.value);
  }
  updated.text = document.text() + next.text();
  return updated;
}

}  // namespace chokepoint::import
