#pragma once
// Turns the bytes of a file into UTF-8. Only a byte order mark selects UTF-16, as PowerShell and
// Notepad write it.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/utf8.h"

namespace chokepoint {

enum class Decoding : std::uint8_t {
  // For Chokepoint's own files. All but UTF-16 stays byte for byte, so that the loader can show an
  // invalid byte, and an edit keeps the byte order mark.
  exact,
  // For imported files. The byte order mark goes, and bytes that are not UTF-8 are Windows-1252.
  lenient,
};

// UTF-16 that is cut off is returned as it is. An unpaired surrogate becomes U+FFFD.
std::string decode_text(std::string bytes, Decoding decoding);

// The same for a stream. The first chunk must contain the whole byte order mark.
class TextDecoder {
 public:
  explicit TextDecoder(Decoding decoding) : decoding_(decoding) {}

  // Keeps an incomplete last character for the next call, unless `is_last`.
  std::string decode(std::string chunk, bool is_last);
  // After the last chunk: whether UTF-16 ended within a character.
  bool is_cut_off() const { return !pending_.empty(); }

 private:
  enum class Encoding : std::uint8_t { unknown, utf8, utf16_little, utf16_big };

  std::string take_utf8(bool is_last);
  std::string take_utf16();

  Decoding decoding_;
  Encoding encoding_ = Encoding::unknown;
  std::string pending_;
};

// These three are for editors, which need the offsets of the original bytes.

// The first character of a text that is not empty, as Decoding::lenient reads it.
CodePoint first_character(std::string_view text);
// The UTF-8 byte order mark with which the text begins; empty if there is none.
std::string_view byte_order_mark_of(std::string_view text);
std::string_view without_byte_order_mark(std::string_view text);

}  // namespace chokepoint
