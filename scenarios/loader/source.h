#pragma once
// A text that a scenario is read from, and positions in it.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace chokepoint {

// The rank of a text that is part of the program: nobody is shown a mistake in it.
inline constexpr int kBuiltIn = -1;

class Source {
 public:
  // Without a byte order mark. `rank` orders mistakes of several texts: those of the file come
  // before those of --set.
  Source(std::string name, std::string_view text, int rank);

  const std::string& name() const { return name_; }
  std::string_view text() const { return text_; }
  int rank() const { return rank_; }

  // Lines and columns count from 1, columns in characters (not bytes). `offset` and `length` are in
  // bytes; the length is cut at the end of the line.
  Span span(std::size_t offset, std::size_t length) const;

  // The line that holds `offset`, without its end.
  std::string_view line_at(std::size_t offset) const;

 private:
  std::size_t line_number_at(std::size_t offset) const;

  std::string name_;
  std::string text_;
  int rank_;
  std::vector<std::size_t> starts_;
};

// Whether the byte begins a character of UTF-8.
bool begins_character(char byte);

// A stretch of a source. Copies are cheap; the source must outlive them.
struct Position {
  const Source* source = nullptr;
  std::uint32_t offset = 0;
  std::uint32_t length = 1;
};

}  // namespace chokepoint
