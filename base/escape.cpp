#include "base/escape.h"

#include <fmt/format.h>

#include <array>
#include <bit>
#include <cstdint>

namespace chokepoint {
namespace {

struct CodePoint {
  std::uint32_t value = 0;
  std::size_t bytes = 0;  // 0: not UTF-8
};

CodePoint decode_utf8(std::string_view text) {
  constexpr std::array<std::uint32_t, 5> kMinimum = {0, 0, 0x80, 0x800, 0x10000};  // by length
  const auto lead = static_cast<unsigned char>(text.front());
  if (lead < 0x80) return {lead, 1};
  const auto bytes = static_cast<std::size_t>(std::countl_one(lead));
  if (bytes < 2 || bytes > 4 || bytes > text.size()) return {};
  std::uint32_t value = lead & (0x7fU >> bytes);
  for (std::size_t i = 1; i < bytes; ++i) {
    const auto next = static_cast<unsigned char>(text[i]);
    if ((next & 0xc0U) != 0x80) return {};
    value = value << 6U | (next & 0x3fU);
  }
  if (value < kMinimum[bytes] || value > 0x10ffff || (value >= 0xd800 && value < 0xe000)) return {};
  return {value, bytes};
}

bool is_control(std::uint32_t value) {
  return (value < 0x20 && value != '\t') || (value >= 0x7f && value < 0xa0) ||
         (value >= 0x2028 && value <= 0x202e) || (value >= 0x2066 && value <= 0x2069);
}

std::string escape(std::string_view text, bool keep_line_ends) {
  std::string result;
  result.reserve(text.size());
  while (!text.empty()) {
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
