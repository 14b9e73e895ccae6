#include "gameday/export/yaml_text.h"

#include <algorithm>
#include <regex>

#include "base/escape.h"

namespace chokepoint::controller {
namespace {

std::string scalar(const Object& value) {
  static const std::regex kPlain("[A-Za-z][\\w./-]*( [\\w./-]+)*");
  static const std::regex kOther("y|n|yes|no|on|off|true|false|null", std::regex::icase);
  if (!value.is_string()) return value.dump();
  const auto& text = value.get_ref<const std::string&>();
  const bool is_plain = std::regex_match(text, kPlain) && !std::regex_match(text, kOther);
  if (is_plain) return text;
  // JSON texts are YAML texts.
  return escape_line(value.dump(-1, ' ', false, Object::error_handler_t::replace));
}

bool is_short_list(const Object& value) {
  constexpr std::size_t kLongest = 60;
  return value.is_array() && value.dump().size() <= kLongest &&
         std::none_of(value.begin(), value.end(),
                      [](const Object& one) { return one.is_structured(); });
}

void write_lines(const Object& value, const std::string& indent, std::string& out);

// What follows "key:" or "-".
void write_value(const Object& value, const std::string& indent, std::string& out) {
  if (value.is_structured() && value.empty()) {
    out += value.is_array() ? " []\n" : " {}\n";
  } else if (is_short_list(value)) {
    out += " [";
    for (const Object& item : value) out += (&item == &value.front() ? "" : ", ") + scalar(item);
    out += "]\n";
  } else if (value.is_structured()) {
    out += "\n";
    write_lines(value, indent + "  ", out);
  } else {
    out += " " + scalar(value) + "\n";
  }
}

void write_lines(const Object& value, const std::string& indent, std::string& out) {
  if (value.is_object()) {
    for (const auto& [key, member] : value.items()) {
      out += indent + scalar(key) + ":";
      write_value(member, indent, out);
    }
    return;
  }
  for (const Object& item : value) {
    if (item.is_object() && !item.empty()) {
      std::string inside;
      write_lines(item, indent + "  ", inside);
      inside.replace(indent.size(), 2, "- ");
      out += inside;
    } else {
      out += indent + "-";
      write_value(item, indent, out);
    }
  }
}

}  // namespace

std::string yaml_text(const Object& object) {
  std::string out;
  write_lines(object, "", out);
  return out;
}

}  // namespace chokepoint::controller
