#include "cli/render/table.h"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>
#include <initializer_list>
#include <numeric>

#include "base/assert.h"
#include "base/escape.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kIndent = 2;
constexpr std::size_t kColumnGap = 2;
constexpr std::size_t kNarrowest = 8;
constexpr std::size_t kRestNarrowest = 10;
constexpr std::size_t kLastNarrowest = 24;

bool is_continuation(char c) { return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U; }

// Bytes of the first `width` code points.
std::size_t bytes_of(std::string_view text, std::size_t width) {
  std::size_t bytes = 0;
  while (bytes < text.size() && width > 0) {
    ++bytes;
    while (bytes < text.size() && is_continuation(text[bytes])) ++bytes;
    --width;
  }
  return bytes;
}

bool starts_with_word(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::count(words, text.substr(0, text.find_first_of(" ,.;:)"))) > 0;
}

// Whether the space at this position belongs to a quantity, as in "4 h 25 min" or "80 EUR".
bool is_inside_quantity(std::string_view text, std::size_t space) {
  const std::string_view before = text.substr(0, space);
  const std::string_view after = text.substr(space + 1);
  if (before.ends_with(" d") || before.ends_with(" h") || before.ends_with(" min")) {
    const std::size_t unit = after.find_first_not_of("0123456789. ");
    return unit > 0 && unit < after.size() &&
           starts_with_word(after.substr(unit), {"h", "min", "s"});
  }
  if (!before.ends_with("illion") && std::isdigit(static_cast<unsigned char>(before.back())) == 0)
    return false;
  const bool is_currency =
      std::min(after.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"), after.size()) == 3;
  return is_currency ||
         starts_with_word(after, {"ms", "s", "min", "h", "d", "million", "billion", "trillion"});
}

// How many bytes of a text that is too long belong on its first line.
std::size_t break_point(std::string_view text, std::size_t width) {
  const std::size_t fitting = bytes_of(text, width);
  const std::size_t first_word = text.find_first_not_of(' ');
  const std::size_t space = text.rfind(' ', fitting);
  if (space != std::string_view::npos && space > first_word) {
    for (std::size_t at = space; at != std::string_view::npos && at > first_word;
         at = text.rfind(' ', at - 1)) {
      if (!is_inside_quantity(text, at)) return at;
    }
    return space;
  }
  const std::size_t joint = text.find_last_of("-/", fitting - 1);
  return joint == std::string_view::npos || joint == 0 ? fitting : joint + 1;
}

// The column that gives way: the last, which holds the longest texts; then the widest of those that
// are not the first, which names the row.
std::size_t narrowed_next(const std::vector<std::size_t>& widths, Table::Narrowing narrowing) {
  if (narrowing == Table::Narrowing::last_first && widths.back() > kLastNarrowest)
    return widths.size() - 1;
  const auto rest = std::max_element(
      widths.begin() + (narrowing == Table::Narrowing::widest ? 0 : 1), widths.end());
  const auto widest = rest != widths.end() && *rest > kRestNarrowest
                          ? rest
                          : std::max_element(widths.begin(), widths.end());
  return static_cast<std::size_t>(widest - widths.begin());
}

std::string padded(const Cell& cell, Align align, std::size_t width, Colour colour) {
  const std::string space(width - std::min(width, width_of(cell.text)), ' ');
  const std::string text = paint(cell.text, cell.tone, colour);
  return align == Align::left ? text + space : space + text;
}

}  // namespace

std::vector<std::string> wrap(std::string_view text, std::size_t width) {
  CHOKEPOINT_ASSERT(width > 0, "a column has at least one character");
  // A line break in a name must not begin a line.
  const std::string escaped = text.find('\n') == text.npos ? "" : escape_line(text);
  if (!escaped.empty()) text = escaped;
  std::vector<std::string> lines;
  while (width_of(text) > width) {
    const std::size_t end = break_point(text, width);
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(end);
    while (text.starts_with(' ')) text.remove_prefix(1);
  }
  if (!text.empty() || lines.empty()) lines.emplace_back(text);
  return lines;
}

std::vector<std::string> wrap(std::string_view text, std::size_t width, std::size_t most_lines) {
  std::vector<std::string> lines = wrap(text, width);
  if (lines.size() <= most_lines) return lines;
  lines.resize(most_lines);
  lines.back() = wrap(lines.back(), width - 2).front() + " …";
  return lines;
}

Table::Table(std::vector<Align> columns, Narrowing narrowing)
    : columns_(std::move(columns)), narrowing_(narrowing) {}

void Table::add(std::vector<Cell> row) {
  CHOKEPOINT_ASSERT(row.size() == columns_.size(), "a row has one cell for each column");
  rows_.push_back(std::move(row));
}

std::vector<std::size_t> Table::column_widths(std::size_t line_width) const {
  std::vector<std::size_t> widths(columns_.size(), 0);
  for (const auto& row : rows_) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      widths[i] = std::max(widths[i], width_of(row[i].text));
    }
  }
  const std::size_t room =
      line_width - std::min(line_width, kIndent + kColumnGap * (columns_.size() - 1));
  while (std::accumulate(widths.begin(), widths.end(), std::size_t{0}) > room) {
    std::size_t& width = widths[narrowed_next(widths, narrowing_)];
    if (width <= kNarrowest) break;
    --width;
  }
  return widths;
}

std::string Table::row_text(const std::vector<Cell>& row, const std::vector<std::size_t>& widths,
                            Colour colour) const {
  std::vector<std::vector<std::string>> cells;
  std::size_t height = 1;
  for (std::size_t i = 0; i < row.size(); ++i) {
    cells.push_back(wrap(row[i].text, std::max<std::size_t>(widths[i], 1)));
    height = std::max(height, cells.back().size());
  }
  std::string text;
  for (std::size_t line = 0; line < height; ++line) {
    std::string row_line(kIndent, ' ');
    for (std::size_t i = 0; i < row.size(); ++i) {
      const Cell part = {line < cells[i].size() ? cells[i][line] : "", row[i].tone};
      row_line += padded(part, columns_[i], widths[i], colour);
      row_line.append(kColumnGap, ' ');
    }
    boost::trim_right(row_line);
    text += row_line + "\n";
  }
  return text;
}

std::string Table::text(Screen screen) const {
  const std::vector<std::size_t> widths = column_widths(screen.width);
  std::string text;
  for (const std::vector<Cell>& row : rows_) text += row_text(row, widths, screen.colour);
  return text;
}

std::string hanging_lines(std::string label, std::string_view text, Screen screen, Tone tone) {
  constexpr std::size_t kWidestIndent = 32;
  const Colour colour = screen.colour;
  std::string lines;
  if (width_of(label) > kWidestIndent) {
    lines = paint(label.substr(0, label.find_last_not_of(' ') + 1), Tone::dim, colour) + "\n";
    label.assign(label.find_first_not_of(' ') + 2, ' ');
  }
  for (const std::string& line : wrap(text, screen.width - width_of(label))) {
    lines += paint(label, Tone::dim, colour) + paint(line, tone, colour) + "\n";
    label.assign(width_of(label), ' ');
  }
  return lines;
}

std::string footer_lines(const std::vector<std::string>& entries, Screen screen) {
  std::vector<std::string> lines;
  for (const std::string& entry : entries) {
    if (!lines.empty() && width_of(lines.back() + "   " + entry) <= screen.width) {
      lines.back() += "   " + entry;
    } else {
      lines.push_back(entry);
    }
  }
  std::string text;
  for (const std::string& line : lines) text += hanging_lines("", line, screen, Tone::dim);
  return text;
}

}  // namespace chokepoint::cli
