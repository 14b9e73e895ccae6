// format() and formatlist().
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "import/hcl/functions.h"
#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"

namespace chokepoint::import::hcl {
namespace formats {
namespace {

// %-08.3[2]f
struct Verb {
  std::string flags = {};
  std::size_t width = 0;
  std::optional<std::size_t> precision = {};
  std::size_t argument = 0;  // from 1; 0: the next one
  char letter = 0;

  bool has(char flag) const { return flags.contains(flag); }
};

Verb take_verb(std::string_view& rest) {
  const auto takes = [&](std::string_view signs) {
    const bool is_next = !rest.empty() && signs.find(rest.front()) != signs.npos;
    const char sign = is_next ? rest.front() : '\0';
    if (is_next) rest.remove_prefix(1);
    return sign;
  };
  const auto number = [&] {
    std::size_t value = 0;
    while (const char digit = takes("0123456789"))
      check_bytes(value = value * 10 + static_cast<std::size_t>(digit - '0'));
    return value;
  };
  Verb verb;
  while (const char flag = takes("0#-+ ")) verb.flags += flag;
  verb.width = number();
  if (takes(".") != 0) verb.precision = number();
  if (takes("[") != 0) {
    verb.argument = number();
    if (verb.argument == 0 || takes("]") == 0) throw Failure("the format has a wrong index");
  }
  verb.letter = takes("vtbdoxXeEfgGsq");
  if (verb.letter == 0) throw Failure("the format has an unknown verb");
  return verb;
}

std::string digits_of(const Verb& verb, const Value& value) {
  if (std::string_view("bdoxX").contains(verb.letter)) {
    return fmt::format(
        fmt::runtime(fmt::format("{{:0{}{}}}", std::max<std::size_t>(verb.precision.value_or(1), 1),
                                 verb.letter)),
        std::abs(value.as_integer()));
  }
  const double number = std::abs(value.as_number());
  if (verb.letter != 'g' && verb.letter != 'G' && verb.letter != 'v') {
    return fmt::format(
        fmt::runtime(fmt::format("{{:.{}{}}}", verb.precision.value_or(6), verb.letter)), number);
  }
  const char letter = verb.letter == 'G' ? 'G' : 'g';
  const std::size_t precision =
      verb.precision.value_or(number < 1e21 && verb.letter == 'v' ? 21 : 15);
  if (!verb.precision && number >= 1e-4 && number < 1e21) return Value::of_number(number).as_text();
  return fmt::format(
      fmt::runtime(fmt::format("{{:.{}{}}}", std::min<std::size_t>(precision, 15), letter)),
      number);
}

std::string padded(const Verb& verb, const std::string& sign, const std::string& body) {
  const std::size_t length = sign.size() + (verb.width == 0 ? 0 : characters_of(body).size());
  const std::size_t missing = verb.width - std::min(verb.width, length);
  if (verb.has('-')) return sign + body + std::string(missing, ' ');
  return verb.has('0') ? sign + std::string(missing, '0') + body
                       : std::string(missing, ' ') + sign + body;
}

std::string formatted(const Verb& verb, const Value& value) {
  if (value.is_unknown()) return value.text();
  const bool is_plain = verb.letter == 'v' && !verb.has('#');
  if (verb.letter == 't') return padded(verb, "", value.as_bool() ? "true" : "false");
  if (verb.letter == 's' || verb.letter == 'q' ||
      (is_plain && value.kind() == Value::Kind::string)) {
    std::string text = value.as_text();
    if (verb.precision && verb.letter != 'v') {
      const std::vector<std::string_view> characters = characters_of(text);
      if (*verb.precision < characters.size())
        text.resize(static_cast<std::size_t>(characters[*verb.precision].data() - text.data()));
    }
    return padded(verb, "", verb.letter == 'q' ? json_text(Value::of_text(text)) : text);
  }
  if (verb.letter == 'v' && (!is_plain || value.kind() != Value::Kind::number)) {
    return padded(verb, "", json_text(value));
  }
  const char* sign = value.as_number() < 0 ? "-" : verb.has('+') ? "+" : verb.has(' ') ? " " : "";
  return padded(verb, sign, digits_of(verb, value));
}

Value format(const Value::Items& a) {
  if (a[0].is_unknown()) return derived("format", a);
  const std::string form = a[0].as_text();
  std::string result;
  std::size_t next = 1;
  std::size_t highest = 0;
  for (std::string_view rest = form; !rest.empty();) {
    const std::size_t plain = std::min(rest.find('%'), rest.size());
    result += rest.substr(0, plain);
    if (plain == rest.size()) break;
    rest.remove_prefix(plain + 1);
    if (rest.starts_with('%')) {
      result += '%';
      rest.remove_prefix(1);
      continue;
    }
    const Verb verb = take_verb(rest);
    if (verb.argument != 0) next = verb.argument;
    if (next >= a.size()) throw Failure("the format needs more arguments");
    highest = std::max(highest, next);
    result += formatted(verb, a[next++]);
    check_bytes(result.size());
  }
  if (highest + 1 < a.size()) throw Failure("the format does not use all arguments");
  return Value::of_text(std::move(result));
}

Value formatlist(const Value::Items& a) {
  std::optional<std::size_t> rows;
  for (const Value& one : a) {
    // An unknown value may be a list, unless it is the computed attribute of one resource.
    if (one.is_unknown() && one.certainty() != Value::Certainty::text && has_cause(one)) {
      return derived("formatlist", a);
    }
    if (!one.has_items()) continue;
    if (rows && *rows != one.items().size()) throw Failure("the lists differ in length");
    rows = one.items().size();
  }
  Value::Items results;
  for (std::size_t row = 0, weight = 0; row < rows.value_or(1); ++row) {
    Value::Items arguments;
    for (const Value& one : a) arguments.push_back(one.has_items() ? one.items()[row] : one);
    check_weight(weight += results.emplace_back(format(arguments)).weight() + a.size() / 4);
  }
  return Value::of_items(std::move(results), Value::Kind::list);
}

}  // namespace
}  // namespace formats

std::vector<Function> format_functions() {
  return {{"format", 1, kAnyNumber, Takes::all, formats::format},
          {"formatlist", 1, kAnyNumber, Takes::all, formats::formatlist}};
}

}  // namespace chokepoint::import::hcl
