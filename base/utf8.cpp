#include "base/utf8.h"

#include <boost/locale/utf.hpp>
#include <iterator>

namespace chokepoint {

CodePoint decode_utf8(std::string_view text) {
  namespace utf = boost::locale::utf;
  auto next = text.begin();
  const utf::code_point value = utf::utf_traits<char>::decode(next, text.end());
  if (value == utf::illegal || value == utf::incomplete) return {};
  return {value, static_cast<std::size_t>(next - text.begin())};
}

void append_utf8(std::uint32_t code, std::string& text) {
  boost::locale::utf::utf_traits<char>::encode(code, std::back_inserter(text));
}

}  // namespace chokepoint
