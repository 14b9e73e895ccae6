#pragma once
// Colours of the terminal. Every rendering takes a Colour and gives the same text with and without.

#include <cstddef>
#include <string>
#include <string_view>

namespace chokepoint::cli {

enum class Colour { never, always };

// What a piece of text means to its reader.
enum class Tone { plain, strong, dim, good, warning, bad };

std::string paint(std::string_view text, Tone tone, Colour colour);

// Escapes all control characters except line ends, tabs and the colours of paint().
std::string escape_unpainted(std::string_view text, Colour colour);

// Columns that a UTF-8 text takes on a terminal; each code point counts as one.
std::size_t width_of(std::string_view text);

// A name in at most `width` columns. Of a path that is longer the end is kept: it says more.
std::string shortened(const std::string& name, std::size_t width);

// No line of a rendering is wider.
inline constexpr std::size_t kLineWidth = 100;

// What a terminal offers.
struct Screen {
  // NOLINTNEXTLINE(google-explicit-constructor): a rendering has the full width by default.
  Screen(Colour its_colour, std::size_t its_width = kLineWidth)
      : colour(its_colour), width(its_width) {}

  Colour colour;
  std::size_t width;
};

}  // namespace chokepoint::cli
