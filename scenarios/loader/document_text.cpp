#include "scenarios/loader/document_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "base/utf8.h"
#include "scenarios/loader/document.h"

namespace chokepoint {
namespace {

Position position(const Source& source, std::size_t offset, std::size_t length) {
  return {&source, static_cast<std::uint32_t>(offset),
          static_cast<std::uint32_t>(std::max<std::size_t>(length, 1))};
}

// Only as much as a value of this size can take, with escapes and an anchor. Otherwise a file on
// one line, as generators of JSON write it, would take quadratic time.
std::string_view rest_of_line(const Source& source, std::size_t offset,
                              std::size_t value_size = 0) {
  const std::size_t window = 512 + 10 * value_size;
  std::string_view rest = source.text().substr(std::min(offset, source.text().size()), window);
  rest = rest.substr(0, rest.find_first_of("\r\n"));
  return rest;
}

constexpr std::size_t kNotClosed = std::string_view::npos;

// Length of a quoted scalar with its quotes.
std::size_t quoted_length(std::string_view rest) {
  const char quote = rest[0];
  for (std::size_t i = 1; i < rest.size(); ++i) {
    if (quote == '"' && rest[i] == '\\') {
      ++i;
    } else if (rest[i] == quote) {
      if (quote == '"' || i + 1 >= rest.size() || rest[i + 1] != quote) return i + 1;
      ++i;
    }
  }
  return kNotClosed;
}

bool is_control(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return (byte < 0x20 && c != '\t' && c != '\n' && c != '\r') || byte == 0x7F;
}

}  // namespace

Position position_of_scalar(const Source& source, std::size_t offset, std::string_view value) {
  std::string_view rest = rest_of_line(source, offset, value.size());
  while (!rest.empty() && (rest[0] == '&' || rest[0] == '!')) {
    const std::size_t blank = rest.find_first_of(" \t");
    const std::size_t next =
        blank == std::string_view::npos ? blank : rest.find_first_not_of(" \t", blank);
    if (next == std::string_view::npos) return position(source, offset, rest.size());
    offset += next;
    rest.remove_prefix(next);
  }
  if (rest.empty()) return position(source, offset, 1);
  if (rest[0] == '"' || rest[0] == '\'') {
    return position(source, offset, std::min(quoted_length(rest), rest.size()));
  }
  if (rest[0] == '|' || rest[0] == '>') return position(source, offset, 1);
  if (rest[0] == '*') return position_of_token(source, offset);
  if (!value.empty() && rest.starts_with(value)) return position(source, offset, value.size());
  if (value.empty()) return position(source, offset, rest[0] == '~' ? 1 : 0);
  const std::size_t end = rest.find_last_not_of(" \t");
  return position(source, offset, end + 1);
}

Position position_of_token(const Source& source, std::size_t offset) {
  const std::string_view rest = rest_of_line(source, offset);
  return position(source, offset, std::min(rest.find_first_of(" \t,]}"), rest.size()));
}

std::optional<Problem> problem_of_text(const Source& source) {
  const std::string_view text = source.text();
  if (text.size() > kMaxBytes) {
    return Problem{{&source, 0, 1}, fmt::format("larger than {} MiB", kMaxBytes >> 20U), ""};
  }
  for (std::size_t i = 0; i < text.size();) {
    const std::size_t length = decode_utf8(text.substr(i, 4)).bytes;
    if (length == 0) {
      return Problem{position(source, i, 1), "not UTF-8 text", "save the file as UTF-8"};
    }
    if (is_control(text[i])) {
      return Problem{position(source, i, 1),
                     fmt::format("a control character (0x{:02x})", static_cast<unsigned>(text[i])),
                     "remove it"};
    }
    i += length;
  }
  return std::nullopt;
}

}  // namespace chokepoint
