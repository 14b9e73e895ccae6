// Formats with one entry on each line.
#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "infra/bloat/outline.h"
#include "scenarios/yaml/lines.h"

namespace chokepoint::bloat {
namespace {

// Trimmed, and without empty lines and comments.
std::vector<Span> entry_lines(std::string_view text) {
  std::vector<Span> lines;
  for (std::size_t at = byte_order_mark_of(text).size(); at < text.size();) {
    const std::size_t end = yaml::line_end(text, at);
    const Span line = trimmed(text, {at, end});
    if (line.end > line.begin && !yaml::is_one_of(text[line.begin], "#;!")) lines.push_back(line);
    at = end + 1;
  }
  return lines;
}

Span without_comment(std::string_view text, Span line) {
  const std::string_view inner = line.in(text);
  const std::size_t end = std::min({inner.find(" #"), inner.find("\t#"), inner.size()});
  return trimmed(text, {line.begin, line.begin + end});
}

Part lines_of(Part::Kind kind) { return {.kind = kind, .layout = Part::Layout::lines}; }

// The key ends at one of the `separators`.
Part pair_on(std::string_view text, Span line, std::string_view separators) {
  const std::string_view inner = line.in(text);
  const std::size_t quote_end = inner.starts_with('"') ? inner.find('"', 1) : 0;
  const std::size_t end =
      line.begin + std::min(inner.find_first_of(separators, quote_end), inner.size());
  const std::size_t value = yaml::skip_over(text.substr(0, line.end), end, " \t=:");
  Part pair = scalar_at(text, without_comment(text, {value, line.end}));
  pair.key = scalar_at(text, trimmed(text, {line.begin, end})).value;
  pair.whole = line;
  return pair;
}

Part outline_names(std::string_view text, bool has_values) {
  Part list = lines_of(Part::Kind::list);
  for (const Span& line : entry_lines(text)) {
    const Span name = has_values ? pair_on(text, line, " \t").key : without_comment(text, line);
    list.parts.emplace_back(scalar_at(text, name)).whole = line;
  }
  return list;
}

// Each `map` block is a mapping. A file without blocks is one itself.
Part outline_nginx(std::string_view text) {
  const std::vector<Span> lines = entry_lines(text);
  const auto opens = [&](Span line) { return without_comment(text, line).in(text).ends_with('{'); };
  Part root{.kind = Part::Kind::map};
  if (std::ranges::none_of(lines, opens)) root.layout = Part::Layout::lines;
  Part* map = root.layout == Part::Layout::lines ? &root : nullptr;
  for (const Span& line : lines) {
    Part pair = pair_on(text, line, " \t;");
    const std::string_view key = pair.key.in(text);
    if (key == "map" && opens(line)) {
      map = &root.parts.emplace_back(lines_of(Part::Kind::map));
      map->key = trimmed(text, {pair.value.begin, pair.value.end - 1});
    } else if (key.starts_with('}')) {
      map = nullptr;
    } else if (map != nullptr && pair.value.in(text).ends_with(';') && !key.ends_with('*') &&
               key != "default" && key != "include" && key != "hostnames" && key != "volatile") {
      pair.value = {};  // all entries of a map are alike
      map->parts.push_back(std::move(pair));
    }
  }
  return root;
}

// Keys with the same first word are a mapping: FEATURE_A and FEATURE_B.
Part outline_variables(std::string_view text) {
  constexpr std::string_view kExport = "export ";
  std::map<std::string_view, Part> groups;
  for (const Span& line : entry_lines(text)) {
    const std::size_t skipped = line.in(text).starts_with(kExport) ? kExport.size() : 0;
    Part pair = pair_on(text, trimmed(text, {line.begin + skipped, line.end}), "=: \t");
    pair.whole = line;
    const std::size_t word = pair.key.in(text).find_first_of("._");
    const Span prefix(pair.key.begin, pair.key.begin + (word == std::string_view::npos ? 0 : word));
    Part& group = groups.try_emplace(prefix.in(text), lines_of(Part::Kind::map)).first->second;
    group.key = prefix;
    group.parts.push_back(std::move(pair));
  }
  Part root{.kind = Part::Kind::map};
  for (auto& [prefix, group] : groups) root.parts.push_back(std::move(group));
  return root;
}

Part outline_ini(std::string_view text) {
  Part root = lines_of(Part::Kind::map);
  Part* section = &root;
  const auto column = [&](Span span) { return span.begin - yaml::line_begin(text, span.begin); };
  for (const Span& line : entry_lines(text)) {
    const std::size_t close = line.in(text).find(']');
    if (text[line.begin] == '[' && close != std::string_view::npos) {
      if (section == &root && !root.parts.empty()) root.layout = Part::Layout::fixed;
      section = &root.parts.emplace_back(lines_of(Part::Kind::map));
      section->key = {line.begin + 1, line.begin + close};
      section->whole = line;
    } else if (!section->parts.empty() && column(line) > column(section->parts.back().whole)) {
      section->parts.back().whole.end = line.end;  // its value goes on
    } else {
      section->parts.push_back(pair_on(text, line, "=:"));
    }
    section->whole.end = line.end;
  }
  return root;
}

}  // namespace

std::optional<Outline> outline_lines(std::string_view text, std::string_view format) {
  const auto goes_on = [&](Span line) {
    return line.in(text).ends_with('\\') || std::ranges::count(line.in(text), '"') % 2 != 0 ||
           (format == "env" && std::ranges::count(line.in(text), '\'') % 2 != 0);
  };
  if (std::ranges::any_of(entry_lines(text), goes_on)) return std::nullopt;
  if (format == "ini") return Outline{.root = outline_ini(text)};
  if (format == "nginx-map") return Outline{.root = outline_nginx(text)};
  if (format == "env" || format == "properties") return Outline{.root = outline_variables(text)};
  return Outline{.root = outline_names(text, format == "haproxy-map")};
}

}  // namespace chokepoint::bloat
