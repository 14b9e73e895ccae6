#include "base/escape.h"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>

#include "base/utf8.h"

namespace chokepoint {
namespace {

bool is_control(std::uint32_t value) {
  return (value < 0x20 && value != '\t') || (value >= 0x7f && value < 0xa0) ||
         (value >= 0x2028 && value <= 0x202e) || (value >= 0x2066 && value <= 0x2069) ||
         value == 0xfffe || value == 0xffff;  // YAML forbids these, even in comments
}

std::string escape(std::string_view text, bool keep_line_ends) {
  std::string result;
  result.reserve(text.size());
  while (!text.empty()) {
    std::size_t plain = 0;
    while (plain < text.size() && text[plain] >= ' ' && text[plain] <= '~') ++plain;
    result += text.substr(0, plain);
    text.remove_prefix(plain);
    if (text.empty()) break;
    const CodePoint next = decode_utf8(text);
    if (next.bytes == 0) {
      result += fmt::format("\\x{:02x}", static_cast<unsigned char>(text.front()));
    } else if (!is_control(next.value) ||
               (keep_line_ends && (next.value == '\n' || text.starts_with("\r\n")))) {
      result += text.substr(0, next.bytes);
    } else {
      result += next.value == '\n' ? "\\n" : fmt::format("\\u{:04x}", next.value);
    }
    text.remove_prefix(next.bytes == 0 ? 1 : next.bytes);
  }
  return result;
}

}  // namespace

std::string escape_line(std::string_view text) { return escape(text, false); }

std::string escape_lines(std::string_view text) { return escape(text, true); }

}  // namespace chokepoint
