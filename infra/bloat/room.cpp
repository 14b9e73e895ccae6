#include "infra/bloat/room.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "infra/bloat/copies.h"
#include "infra/bloat/tree.h"
#include "infra/bloat/xml.h"
#include "infra/discovery/config_format.h"

namespace chokepoint::bloat {
namespace {

constexpr std::string_view kHole = "{n}";

std::string with_end_of_line(std::string text) {
  if (!text.empty() && text.back() != '\n') text += '\n';
  return text;
}

std::string entry_or(const v1::FileTarget& file, const std::string& harmless) {
  return file.entry().empty() ? harmless : file.entry();
}

Room behind(const std::string& original, const std::string& entry) {
  const std::string line_break = original.find("\r\n") == std::string::npos ? "\n" : "\r\n";
  std::string before = original;
  if (!before.empty() && before.back() != '\n') before += line_break;
  // A backslash would continue the last line.
  if (before.ends_with("\\" + line_break)) before += line_break;
  return {.before = before, .entry = entry + line_break, .between = {}, .after = {}};
}

Room nginx_map(const std::string& original, const v1::FileTarget& file) {
  const std::string entry = entry_or(file, "chokepoint-{n} 0;");
  const std::size_t end = original.rfind('}');
  if (end == std::string::npos) return behind(original, entry);
  return {.before = with_end_of_line(original.substr(0, end)),
          .entry = "    " + entry + "\n",
          .between = {},
          .after = original.substr(end)};
}

// As many as the first row has, with what stands between them; quotes may hold separators.
std::string row_like(const std::string& original) {
  const std::string row = original.substr(0, original.find('\n'));
  char separator = ',';
  for (const char candidate : {'\t', ';', ','}) {
    if (row.find(candidate) != std::string::npos) separator = candidate;
  }
  std::string entry(kHole);
  entry = "chokepoint-" + entry;
  const std::string field = entry;
  bool is_quoted = false;
  for (const char letter : row) {
    if (letter == '"') is_quoted = !is_quoted;
    if (letter == separator && !is_quoted) entry += separator + field;
  }
  return entry;
}

Result<Room> ini(const std::string& original, const v1::FileTarget& file, bool is_toml) {
  const std::string entry = entry_or(file, "chokepoint-{n} = 0");
  if (file.under().empty()) return behind(original, entry);
  const std::string text = with_end_of_line(original);
  const std::string head = "[" + file.under() + "]";
  for (std::size_t line = 0; line < text.size(); line = text.find('\n', line) + 1) {
    const std::size_t begin =
        text.find_first_not_of(" \t", std::max(line, byte_order_mark_of(text).size()));
    if (text.compare(begin, head.size(), head) != 0) continue;
    // In TOML, a line that begins with a bracket can also be part of a value.
    const std::size_t next = text.find(is_toml ? "\n" : "\n[", line);
    const std::size_t end = next == std::string::npos ? text.size() : next + 1;
    return Room{.before = text.substr(0, end),
                .entry = entry + "\n",
                .between = {},
                .after = text.substr(end)};
  }
  return Error{.code = Code::invalid_input,
               .message = fmt::format("the file has no section {}", head)};
}

// Drafts of version 0.3 wrote `lines` for each unknown ending, also for .toml.
Result<std::string> chosen_format(const std::string& original, const v1::FileTarget& file) {
  if (file.format() == "lines" && file.entry().empty()) {
    const std::string named = discovery::format_of_name(file.path());
    return named.empty() ? file.format() : named;
  }
  if (file.format() != "auto") return file.format();
  const std::string format = discovery::config_format(file.path(), original);
  if (!format.empty()) return format;
  if (!file.entry().empty()) return std::string("lines");
  return Error{.message = fmt::format("the format of {} is not clear, so more entries could be a "
                                      "syntax error",
                                      file.path()),
               .hint =
                   "in the agent's configuration, write the file's 'format', or a valid line "
                   "as its 'entry', such as 'feature-{n} on;'"};
}

Result<Room> room_for_made_up(const std::string& original, const v1::FileTarget& file,
                              const std::string& format, bool is_nested) {
  if (format == "yaml") return yaml_room(original, file, is_nested);
  if (format == "json") return json_room(original, file, is_nested);
  if (format == "xml") return xml_room(original, file);
  if (format == "ini" || format == "toml") return ini(original, file, format == "toml");
  if (format == "env") return behind(original, entry_or(file, "CHOKEPOINT_{n}=0"));
  if (format == "properties") return behind(original, entry_or(file, "chokepoint.{n}=0"));
  if (format == "nginx-map") return nginx_map(original, file);
  if (format == "haproxy-map") return behind(original, entry_or(file, "chokepoint-{n} 0"));
  if (format == "csv") return behind(original, entry_or(file, row_like(original)));
  return behind(original, entry_or(file, "chokepoint-{n}"));
}

std::optional<Room> room_in_own_list(const std::string& original, const std::string& format,
                                     const std::string& under) {
  const std::string text = format == "yaml" ? decode_text(original, Decoding::exact) : original;
  const std::optional<Outline> outline = format == "yaml"   ? outline_yaml(text)
                                         : format == "json" ? outline_json(text)
                                         : format == "toml" ? outline_toml(text)
                                         : format == "xml"  ? outline_xml(text)
                                         : format == "csv"  ? outline_csv(text)
                                                            : outline_lines(text, format);
  const auto found = outline ? largest_list(text, outline->root, under) : std::nullopt;
  if (!found) return std::nullopt;
  Room room = room_for_copies(text, *outline, *found);
  room.has_new_keys = found->list->kind != Part::Kind::list;
  if (format != "yaml") return room;
  // YAML has forms that cannot be repeated, such as a key behind a question mark.
  std::string trial;
  room.write(room.copies.size(), [&](std::string_view piece) {
    trial += piece;
    return true;
  });
  if (!outline_yaml(trial)) return std::nullopt;
  return room;
}

std::vector<Pattern> patterns_of(const Room& room) {
  if (!room.copies.empty()) return room.copies;
  Pattern pattern;
  for (std::string_view rest = room.entry;;) {
    const std::size_t next = rest.find(kHole);
    pattern.texts.emplace_back(rest.substr(0, next));
    if (next == std::string_view::npos) return {pattern};
    pattern.firsts.push_back(0);
    rest.remove_prefix(next + kHole.size());
  }
}

}  // namespace

double Room::size(std::uint64_t entries) const {
  const auto count = static_cast<double>(entries);
  const auto around = static_cast<double>(before.size() + after.size());
  if (is_nested) return around + 1 + count * static_cast<double>(entry.size() - kHole.size());
  double bytes = around + std::max(0.0, count - 1) * static_cast<double>(between.size());
  const std::vector<Pattern> patterns = patterns_of(*this);
  for (std::uint64_t turn = 0; turn < patterns.size(); ++turn) {
    // How many entries with this pattern have at least that position.
    const auto from = [&](std::uint64_t position) {
      const auto below = [&](std::uint64_t end) {
        return (end + patterns.size() - 1 - turn) / patterns.size();
      };
      return static_cast<double>(below(entries) - below(std::min(position, entries)));
    };
    for (const std::string& text : patterns[turn].texts) {
      bytes += from(0) * static_cast<double>(text.size());
    }
    for (const std::uint64_t first : patterns[turn].firsts) {
      bytes += from(0);
      for (std::uint64_t power = 10; power < first + entries; power *= 10) {
        bytes += from(power - std::min(power, first));  // one digit more
      }
    }
  }
  return bytes;
}

// By halving: a text grows with its entries, whatever they look like.
std::uint64_t Room::entries_for(double bytes) const {
  std::uint64_t enough = 1;
  while (size(enough) < bytes) enough *= 2;
  std::uint64_t too_few = enough / 2;
  while (too_few + 1 < enough) {
    const std::uint64_t middle = (too_few + enough) / 2;
    (size(middle) < bytes ? too_few : enough) = middle;
  }
  return enough;
}

bool Room::write(std::uint64_t entries, const std::function<bool(std::string_view)>& put) const {
  constexpr std::size_t kPiece = 1U << 16U;
  std::string piece;
  const auto add = [&](std::string_view text) {
    piece += text;
    if (piece.size() < kPiece) return true;
    const bool is_taken = put(piece);
    piece.clear();
    return is_taken;
  };
  const std::vector<Pattern> patterns = patterns_of(*this);
  if (!add(before)) return false;
  for (std::uint64_t number = 0; number < entries; ++number) {
    const auto& [texts, firsts] = patterns[number % patterns.size()];
    if (number > 0 && !is_nested && !add(between)) return false;
    for (std::size_t i = 0; i < (is_nested ? 1 : texts.size()); ++i) {
      if (i > 0) piece += std::to_string(firsts[i - 1] + number);
      if (!add(texts[i])) return false;
    }
  }
  if (is_nested) {
    piece += '0';
    for (std::uint64_t number = 0; number < entries; ++number) {
      if (!add(patterns.front().texts.back())) return false;
    }
  }
  return add(after) && (piece.empty() || put(piece));
}

Result<Room> room_in(const std::string& original, const v1::FileTarget& file, bool is_nested) {
  const Result<std::string> chosen = chosen_format(original, file);
  if (!chosen) return chosen.error();
  const std::string& format = *chosen;
  if (format != "yaml" && original.find('\0') != std::string::npos) {
    return Error{.message = fmt::format("{} is binary or UTF-16", file.path()),
                 .hint = "config bloat needs a text file in UTF-8 or another 8-bit encoding"};
  }
  const bool is_tree = format == "yaml" || format == "json";
  if (is_nested && !is_tree) {
    return Error{.code = Code::invalid_input,
                 .message = fmt::format("entries of {} cannot stand in each other", format),
                 .hint = "'nested' is for yaml and json"};
  }
  if (!file.under().empty() && !is_tree && format != "ini" && format != "toml" && format != "xml") {
    return Error{.code = Code::invalid_input,
                 .message = fmt::format("{} has nothing to stand 'under'", format)};
  }
  if (file.entry().empty() && !is_nested) {
    if (std::optional<Room> room = room_in_own_list(original, format, file.under())) {
      return *std::move(room);
    }
  }
  Result<Room> room = room_for_made_up(original, file, format, is_nested);
  if (!room) return room;
  room->description = is_nested              ? "in each other"
                      : file.entry().empty() ? "with made-up names"
                                             : "like its 'entry'";
  room->is_stand_in = !is_nested && file.entry().empty();
  if (!file.under().empty()) {
    room->description += " in " + file.under();
  } else if (!is_nested && file.entry().empty()) {
    room->description += ", because no list was found; name one with 'under' and 'entry'";
  }
  return room;
}

Result<Room> room_or_blank_lines(const std::string& original, const v1::FileTarget& file) {
  Result<Room> own = room_in(original, file, false);
  if (!file.entry().empty() || !file.under().empty() || (own && !own->has_new_keys)) return own;
  Room room = behind(original, "");
  room.description = "that are blank lines, because it has no sequence to enlarge";
  room.is_stand_in = true;
  return room;
}

}  // namespace chokepoint::bloat
