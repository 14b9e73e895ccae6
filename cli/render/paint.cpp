#include "cli/render/paint.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/escape.h"

namespace chokepoint::cli {
namespace {

// SGR parameters, ECMA-48 section 8.3.117. The eight basic colours follow the reader's own theme.
std::string_view sgr(Tone tone) {
  switch (tone) {
    case Tone::plain:
      return "";
    case Tone::strong:
      return "1";
    case Tone::dim:
      return "2";
    case Tone::good:
      return "32";
    case Tone::warning:
      return "33";
    case Tone::bad:
      return "31";
  }
  return "";
}

}  // namespace

std::string paint(std::string_view text, Tone tone, Colour colour) {
  if (colour == Colour::never || tone == Tone::plain || text.empty()) return escape_lines(text);
  return fmt::format("\x1b[{}m{}\x1b[0m", sgr(tone), escape_lines(text));
}

std::string escape_unpainted(std::string_view text, Colour colour) {
  if (colour == Colour::never) return escape_lines(text);
  std::vector<std::size_t> open;
  std::vector<std::size_t> kept;  // positions of ESC in the pairs that paint() writes
  for (std::size_t at = text.find('\x1b'); at != text.npos; at = text.find('\x1b', at + 1)) {
    const std::string_view rest = text.substr(at + 1);
    if (rest.starts_with("[0m") && !open.empty()) {
      kept.insert(kept.end(), {open.back(), at});
      open.pop_back();
    }
    for (const Tone tone : {Tone::strong, Tone::dim, Tone::good, Tone::warning, Tone::bad}) {
      if (rest.starts_with(fmt::format("[{}m", sgr(tone)))) open.push_back(at);
    }
  }
  std::ranges::sort(kept);
  std::string result;
  std::size_t from = 0;
  for (const std::size_t at : kept) {
    result += escape_lines(text.substr(from, at - from)) + '\x1b';
    from = at + 1;
  }
  return result + escape_lines(text.substr(from));
}

std::size_t width_of(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) {
    return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
  }));
}

std::string shortened(const std::string& name, std::size_t width) {
  if (name.size() <= width) return name;
  const std::size_t begin = name.size() - width + 1;
  const std::size_t slash = name.find('/', begin);
  return "…" + name.substr(slash == std::string::npos ? begin : slash);
}

}  // namespace chokepoint::cli
