#include "base/split.h"

#include <boost/algorithm/string/split.hpp>

namespace chokepoint {

std::vector<std::string_view> split(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  boost::split(parts, text, [separators](char one) { return separators.contains(one); });
  std::erase(parts, std::string_view());
  return parts;
}

std::vector<std::string> split_fields(std::string_view text, char separator) {
  std::vector<std::string> parts;
  boost::split(parts, text, [separator](char one) { return one == separator; });
  return parts;
}

}  // namespace chokepoint
