#pragma once
// A table of text. Columns are as wide as their cells; when a line would not fit, first the last
// column gives way, then the widest but the first, and their cells are wrapped between words.

#include <string>
#include <utility>
#include <vector>

#include "cli/render/paint.h"

namespace chokepoint::cli {

struct Cell {
  std::string text;
  Tone tone = Tone::plain;
};

enum class Align { left, right };

class Table {
 public:
  // `evenly`: the widest column but the first gives way, as suits columns of the same kind.
  // `widest`: so does the first.
  enum class Narrowing { last_first, evenly, widest };

  // Every row has one cell for each column.
  explicit Table(std::vector<Align> columns, Narrowing narrowing = Narrowing::last_first);

  void add(std::vector<Cell> row);
  std::size_t size() const { return rows_.size(); }
  bool is_empty() const { return rows_.empty(); }

  // The rows, each line indented by two columns and ended by a newline, none wider than the screen
  // and none with spaces at its end.
  std::string text(Screen screen) const;

 private:
  std::vector<std::size_t> column_widths(std::size_t line_width) const;
  std::string row_text(const std::vector<Cell>& row, const std::vector<std::size_t>& widths,
                       Colour colour) const;

  std::vector<Align> columns_;
  Narrowing narrowing_;
  std::vector<std::vector<Cell>> rows_;
};

// Cuts a text into lines of at most `width` columns, between words where possible, and after dashes
// and slashes within a word that is too long. At least one line, which may be empty.
std::vector<std::string> wrap(std::string_view text, std::size_t width);

// The same, but a text that needs more than `most_lines` ends with "…".
std::vector<std::string> wrap(std::string_view text, std::size_t width, std::size_t most_lines);

// Wraps the text, and indents further lines as far as the label reaches.
std::string hanging_lines(std::string label, std::string_view text, Screen screen,
                          Tone tone = Tone::plain);

// Short entries side by side, on as few lines as possible.
std::string footer_lines(const std::vector<std::string>& entries, Screen screen);

}  // namespace chokepoint::cli
