// iconv is no choice: it loads glibc's conversion modules, which the portable archive lacks.
#include "base/encoding.h"

#include <array>
#include <boost/locale/utf.hpp>
#include <cstddef>
#include <utility>

namespace chokepoint {

std::string decode_text(std::string bytes, Decoding decoding) {
  TextDecoder decoder(decoding);
  std::string text = decoder.decode(bytes, /*is_last=*/true);
  return decoder.is_cut_off() ? std::move(bytes) : std::move(text);
}

std::string TextDecoder::decode(std::string chunk, bool is_last) {
  pending_ = pending_.empty() ? std::move(chunk) : pending_ + chunk;
  if (encoding_ == Encoding::unknown) {
    encoding_ = Encoding::utf8;
    if (pending_.starts_with("\xFF\xFE")) encoding_ = Encoding::utf16_little;
    if (pending_.starts_with("\xFE\xFF")) encoding_ = Encoding::utf16_big;
    if (encoding_ != Encoding::utf8) {
      pending_.erase(0, 2);
    } else if (decoding_ == Decoding::lenient) {
      pending_.erase(0, byte_order_mark_of(pending_).size());
    }
  }
  if (encoding_ != Encoding::utf8) return take_utf16();
  return decoding_ == Decoding::lenient ? take_utf8(is_last) : std::exchange(pending_, {});
}

std::string TextDecoder::take_utf8(bool is_last) {
  constexpr std::size_t kLongestCharacter = 4;
  const std::string_view bytes = pending_;
  std::string text;
  std::size_t copied = 0;
  std::size_t at = 0;
  while (at < bytes.size()) {
    if (static_cast<unsigned char>(bytes[at]) < 0x80) {
      ++at;
      continue;
    }
    if (!is_last && bytes.size() - at < kLongestCharacter) break;
    const CodePoint next = first_character(bytes.substr(at));
    if (next.bytes == 1) {
      text += bytes.substr(copied, at - copied);
      append_utf8(next.value, text);
      copied = at + 1;
    }
    at += next.bytes;
  }
  text += bytes.substr(copied, at - copied);
  pending_.erase(0, at);
  return text;
}

std::string TextDecoder::take_utf16() {
  namespace utf = boost::locale::utf;
  const std::size_t high = encoding_ == Encoding::utf16_big ? 0 : 1;
  const auto byte = [this](std::size_t at) { return static_cast<unsigned char>(pending_[at]); };
  std::u16string units(pending_.size() / 2, 0);
  for (std::size_t i = 0; i < units.size(); ++i)
    units[i] = static_cast<char16_t>(byte(2 * i + high) << 8U | byte(2 * i + 1 - high));
  std::string text;
  auto at = units.cbegin();
  while (at != units.cend()) {
    auto next = at;
    const utf::code_point code = utf::utf_traits<char16_t>::decode(next, units.cend());
    if (code == utf::incomplete) break;
    append_utf8(code == utf::illegal ? 0xFFFD : code, text);
    at = code == utf::illegal ? at + 1 : next;
  }
  pending_.erase(0, 2 * static_cast<std::size_t>(at - units.cbegin()));
  return text;
}

CodePoint first_character(std::string_view text) {
  constexpr std::array<std::uint16_t, 32> kUnlikeLatin1 = {
      0x20AC, 0x0081, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160,
      0x2039, 0x0152, 0x008D, 0x017D, 0x008F, 0x0090, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
      0x2013, 0x2014, 0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0x009D, 0x017E, 0x0178};
  if (const CodePoint valid = decode_utf8(text); valid.bytes > 0) return valid;
  const std::uint32_t code = static_cast<unsigned char>(text.front());
  return {.value = code < 0xA0 ? kUnlikeLatin1[code - 0x80] : code, .bytes = 1};
}

std::string_view byte_order_mark_of(std::string_view text) {
  constexpr std::string_view kMark = "\xEF\xBB\xBF";
  return text.starts_with(kMark) ? kMark : std::string_view();
}

std::string_view without_byte_order_mark(std::string_view text) {
  return text.substr(byte_order_mark_of(text).size());
}

}  // namespace chokepoint
