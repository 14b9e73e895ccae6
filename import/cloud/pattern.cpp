#include "import/cloud/pattern.h"

#include <algorithm>
#include <cctype>

namespace chokepoint::import::cloud {
namespace {

// Matches the glob that ends at `|` or at `last`.
bool matches_glob(const char* glob, const char* last, const char* text, const char* end) {
  const char* after_star = nullptr;
  const char* retry = text;
  while (text != end) {
    if (glob != last && *glob == '*') {
      after_star = ++glob;
      retry = text;
    } else if (glob != last && *glob != '|' && *glob == *text) {
      ++glob;
      ++text;
    } else if (after_star != nullptr) {
      glob = after_star;
      text = ++retry;
    } else {
      return false;
    }
  }
  while (glob != last && *glob == '*') ++glob;
  return glob == last || *glob == '|';
}

}  // namespace

bool matches(std::string_view pattern, std::string_view text) {
  const char* const last = pattern.end();
  const char* const begin = text.begin();
  const char* const end = text.end();
  for (const char* glob = pattern.begin(); glob != last;) {
    if (matches_glob(glob, last, begin, end)) return true;
    while (glob != last && *glob != '|') ++glob;
    if (glob != last) ++glob;
  }
  return false;
}

std::string field_name(std::string_view key) {
  std::string name;
  for (const unsigned char c : key) {
    if (c < 128 && std::isalnum(c) != 0) name += static_cast<char>(std::tolower(c));
  }
  return name;
}

bool is_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string without_keys(std::string_view address) {
  std::string plain;
  bool is_in_key = false;
  for (const char c : address) {
    if (c == '[') is_in_key = true;
    if (!is_in_key) plain += c;
    if (c == ']') is_in_key = false;
  }
  return plain;
}

std::string dotted_address(std::string_view address) {
  std::string dotted;
  for (const char c : address) {
    if (c != ']' && c != '"') dotted += c == '[' ? '.' : c;
  }
  return dotted;
}

}  // namespace chokepoint::import::cloud
