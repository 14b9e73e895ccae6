#include "base/log_commands.h"

namespace chokepoint {

std::string escape_log_commands(std::string_view text) {
  if (!text.contains("::") && !text.contains("##")) return std::string(text);
  std::string result;
  result.reserve(text.size());
  // Runners also skip Unicode's blanks and invisible marks, so only visible ASCII begins a line.
  bool is_line_start = true;
  for (; !text.empty(); text.remove_prefix(1)) {
    const char c = text.front();
    if (is_line_start && text.starts_with("::")) {
      result += "\\u003a";
    } else if (c == '[' && (result.ends_with("##") || result.ends_with("##vso"))) {
      result += "\\u005b";
    } else {
      result += c;
    }
    const auto byte = static_cast<unsigned char>(c);
    is_line_start = c == '\n' || c == '\r' || (is_line_start && (byte <= ' ' || byte > '~'));
  }
  return result;
}

}  // namespace chokepoint
