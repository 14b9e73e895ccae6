#include "base/encoding.h"

#include <gtest/gtest.h>

#include <string>

namespace chokepoint {
namespace {

using std::string_literals::operator""s;

TEST(Encoding, ReadsUtf16OnlyWithAByteOrderMark) {
  for (const Decoding decoding : {Decoding::exact, Decoding::lenient}) {
    EXPECT_EQ(decode_text("\xFF\xFEx\0\x3D\xD8\0\xDE"s, decoding), "x\U0001F600");
    EXPECT_EQ(decode_text("\xFE\xFF\0x\xD8\x3D\xDE\0"s, decoding), "x\U0001F600");
    EXPECT_EQ(decode_text("\xFE\xFF\xD8\x3D\0x"s, decoding), "\uFFFDx");
    EXPECT_EQ(decode_text("x\0y\0"s, decoding), "x\0y\0"s);
    EXPECT_EQ(decode_text("\xFF\xFEx\0y"s, decoding), "\xFF\xFEx\0y"s);
  }
}

TEST(Encoding, OnlyLenientDecodingChangesOtherBytes) {
  const std::string bytes = "\uFEFF\u00E4 \x80 \xC0\xAF \xE9";
  EXPECT_EQ(decode_text(bytes, Decoding::exact), bytes);
  EXPECT_EQ(decode_text(bytes, Decoding::lenient), "\u00E4 \u20AC \u00C0\u00AF \u00E9");
}

TEST(Encoding, AChunkMayEndAnywhere) {
  for (const std::string& bytes :
       {"\uFEFFx\U0001F600\xE9\u00E4"s, "\xFF\xFEx\0\x3D\xD8\0\xDEy\0"s}) {
    for (std::size_t cut = 3; cut <= bytes.size(); ++cut) {
      TextDecoder decoder(Decoding::lenient);
      std::string text = decoder.decode(bytes.substr(0, cut), false);
      text += decoder.decode(bytes.substr(cut), true);
      EXPECT_EQ(text, decode_text(bytes, Decoding::lenient)) << cut;
      EXPECT_FALSE(decoder.is_cut_off());
    }
  }
}

}  // namespace
}  // namespace chokepoint
