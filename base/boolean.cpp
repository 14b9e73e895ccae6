#include "base/boolean.h"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

namespace chokepoint {

std::optional<bool> parse_boolean(std::string_view text) {
  const auto is = [text](std::string_view word) { return boost::iequals(text, word); };
  if (is("true") || is("yes") || is("on")) return true;
  if (is("false") || is("no") || is("off")) return false;
  return std::nullopt;
}

}  // namespace chokepoint
