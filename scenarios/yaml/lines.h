#pragma once
// Looks at a YAML text without parsing it. Lines end with LF, CR LF or CR.

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace chokepoint::yaml {

// The byte at `offset`; a line break beyond the end.
inline char byte_at(std::string_view text, std::size_t offset) {
  return offset < text.size() ? text[offset] : '\n';
}

inline bool is_one_of(char byte, std::string_view bytes) { return bytes.contains(byte); }

inline bool ends_line(std::string_view text, std::size_t offset) {
  return text[offset] == '\n' || (text[offset] == '\r' && !text.substr(offset).starts_with("\r\n"));
}

inline std::size_t line_begin(std::string_view text, std::size_t offset) {
  return text.substr(0, offset).find_last_of("\r\n") + 1;
}

inline std::size_t line_end(std::string_view text, std::size_t offset) {
  return std::min(text.find_first_of("\r\n", offset), text.size());
}

// The first byte from `offset` on that is not one of `bytes`, or the end of the text.
inline std::size_t skip_over(std::string_view text, std::size_t offset, std::string_view bytes) {
  return std::min(text.find_first_not_of(bytes, offset), text.size());
}

// The first byte from `offset` on that is not white space or part of a comment.
inline std::size_t next_token(std::string_view text, std::size_t offset) {
  offset = skip_over(text, offset, " \t\r\n");
  while (byte_at(text, offset) == '#') offset = skip_over(text, line_end(text, offset), " \t\r\n");
  return offset;
}

// The end of the quoted or plain scalar at `offset`, within its line.
inline std::size_t end_of_scalar(std::string_view text, std::size_t offset) {
  const std::size_t end = line_end(text, offset);
  const char quote = byte_at(text, offset);
  const bool is_quoted = is_one_of(quote, "\"'");
  std::size_t last = offset;
  for (std::size_t i = offset + (is_quoted ? 1 : 0); i < end; ++i) {
    if (!is_quoted) {
      if (text[i] == ':' && is_one_of(byte_at(text, i + 1), " \t\r\n")) break;
      if (text[i] == '#' && i > last) break;
      if (!is_one_of(text[i], " \t\r\n")) last = i + 1;
    } else if (quote == '"' ? text[i] == '\\' : text.substr(i, 2) == "''") {
      ++i;
    } else if (text[i] == quote) {
      return i + 1;
    }
  }
  return is_quoted ? end : last;
}

// The last line before that of `offset` that is more than a comment; without its comment.
inline std::string_view previous_line(std::string_view text, std::size_t offset) {
  for (std::size_t end = line_begin(text, offset); end > 0; end = line_begin(text, end - 1)) {
    std::string_view line = text.substr(0, end - 1).substr(line_begin(text, end - 1));
    line = line.substr(0, line.starts_with('#') ? 0 : std::min(line.find(" #"), line.find("\t#")));
    line = line.substr(0, line.find_last_not_of(" \t") + 1);
    if (!line.empty()) return line;
  }
  return {};
}

}  // namespace chokepoint::yaml
