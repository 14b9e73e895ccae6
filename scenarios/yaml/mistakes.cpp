#include "scenarios/yaml/mistakes.h"

#include <algorithm>
#include <array>
#include <string>

#include "scenarios/yaml/lines.h"

namespace chokepoint::yaml {
namespace {

struct Translation {
  std::string_view theirs;  // begins the parser's problem
  std::string_view ours;
  std::string_view hint;
};

constexpr std::string_view kQuoteColons =
    "put texts that contain ': ' in quotes, and check the indentation";
constexpr std::string_view kAlignEntries = "entries of one mapping begin in the same column";

constexpr std::array kTranslations = {
    Translation{"mapping values are not allowed", "a colon in the wrong place", kQuoteColons},
    Translation{"found unexpected ':'", "a colon in the wrong place",
                "put a space after the colon, or put the text in quotes"},
    Translation{"did not find expected key", "this does not line up with the mapping before it",
                kAlignEntries},
    Translation{"did not find expected <document start>",
                "this does not line up with the lines before it", kAlignEntries},
    Translation{"did not find expected '-'", "this does not line up with the list before it",
                "items of one list begin in the same column, each with '- '"},
    Translation{"did not find expected ',' or '}'", "a '{' without its '}'", ""},
    Translation{"did not find expected ',' or ']'", "a '[' without its ']'", ""},
    Translation{"block sequence entries are not allowed", "a list item in the wrong place",
                "begin the list on a line of its own"},
    Translation{"mapping keys are not allowed", "a key in the wrong place",
                "check the indentation"},
    Translation{"found character that cannot start", "no value begins with this character",
                "put a text that begins with '@' or '`' in quotes, and delete lines with '```'"},
    Translation{"did not find expected node content", "no value begins with this character",
                "put the text in quotes"},
    Translation{"found unknown escape character", "an unknown escape sequence",
                "write the backslash twice, or use single quotes"},
};

// Errors at the end of the text are shown where the text ends for people.
std::size_t visible_offset(std::string_view text, std::size_t at) {
  while (at > 0 && is_one_of(byte_at(text, at), "\r\n") && is_one_of(text[at - 1], " \t\r\n")) --at;
  return at;
}

Mistake no_break_space_at(std::size_t offset) {
  return {offset, 1, "a no-break space, which YAML does not take for a space",
          "replace it with a normal space"};
}

// A no-break space, as copied from web pages, on the line of `at` or the one before.
std::optional<std::size_t> no_break_space_near(std::string_view text, std::size_t at) {
  std::size_t begin = line_begin(text, at);
  if (begin > 0)
    begin = line_begin(text, begin - (text.substr(0, begin).ends_with("\r\n") ? 2 : 1));
  const std::size_t found = text.substr(begin, line_end(text, at) - begin).rfind("\u00a0");
  if (found == std::string_view::npos) return std::nullopt;
  return begin + found;
}

// After a line without a colon, the colon of the next key is the one that does not fit.
SyntaxError at_next_colon(std::string_view text, SyntaxError error) {
  if (error.problem != "could not find expected ':'") return error;
  const std::size_t end = end_of_scalar(text, error.at);
  if (byte_at(text, end) == ':' && byte_at(text, error.at) != '-') error.at = end;
  return error;
}

bool lacks_key(std::string_view text, const SyntaxError& error) {
  if (byte_at(text, error.at) != ':' || !error.problem.starts_with("did not find")) return false;
  const std::size_t last = text.substr(0, error.at).find_last_not_of(" \t");
  return is_one_of(byte_at(text, last), "\r\n,[{");
}

bool is_last_key_without_colon(std::string_view text, const SyntaxError& error) {
  if (error.problem != "could not find expected ':'" ||
      is_one_of(byte_at(text, error.context_at), "[{&*!")) {
    return false;
  }
  const std::string_view rest =
      text.substr(next_token(text, end_of_scalar(text, error.context_at)));
  return rest.empty() || rest.starts_with("---") || rest.starts_with("...");
}

// The problem that explains the error best, in the words of the parser.
std::string_view cause_of(std::string_view text, const SyntaxError& error) {
  const char found = byte_at(text, error.at);
  if (error.problem == "could not find expected ':'" && found != ':') {
    return "did not find expected key";
  }
  if (found == ':' && error.bracket == 0) return "mapping values are not allowed";
  if (error.problem == "did not find expected node content" && error.bracket != 0) {
    if (found == '-') return "block sequence entries are not allowed";
    return error.bracket == '[' ? "did not find expected ',' or ']'"
                                : "did not find expected ',' or '}'";
  }
  return error.problem;
}

// The parser notices an unclosed bracket only at the next entry, which is indented no deeper.
std::size_t at_open_bracket(std::string_view text, const SyntaxError& error, std::size_t at) {
  if (!error.problem.starts_with("did not find expected ','")) return at;
  const auto indentation = [&](std::size_t offset) {
    return skip_over(text, line_begin(text, offset), " ") - line_begin(text, offset);
  };
  const bool is_next_entry =
      error.context_at < line_begin(text, at) && indentation(at) <= indentation(error.context_at);
  return is_next_entry ? error.context_at : at;
}

}  // namespace

std::optional<Mistake> no_break_space_in(std::string_view text, const Value& scalar) {
  if (!scalar.is_plain || scalar.is_alias) return std::nullopt;
  const std::string_view written = text.substr(scalar.begin, scalar.end - scalar.begin);
  const std::size_t space = written.find("\u00a0");
  if (space == std::string_view::npos) return std::nullopt;
  const std::string_view word = written.substr(0, space);
  const bool is_syntax =
      word.empty() || word == "-" || (word.ends_with(':') && !word.contains(' '));
  const std::size_t before = text.substr(0, scalar.begin).find_last_not_of(" -");
  if (!is_syntax || !is_one_of(byte_at(text, before), "\r\n")) return std::nullopt;
  return no_break_space_at(scalar.begin + space);
}

std::optional<Mistake> control_character_in(std::string_view text) {
  const auto found = std::ranges::find_if(text, [](unsigned char byte) {
    return byte < ' ' && byte != '\t' && byte != '\n' && byte != '\r';
  });
  if (found == text.end()) return std::nullopt;
  return Mistake{static_cast<std::size_t>(found - text.begin()), 1, "a control character",
                 "delete it, or write it in double quotes as an escape such as \\e"};
}

Mistake mistake_of(std::string_view text, const SyntaxError& found) {
  const SyntaxError error = at_next_colon(text, found);
  if (error.problem == "found unexpected end of stream" ||
      error.problem == "found unexpected document indicator") {
    return {error.context_at, line_end(text, error.context_at) - error.context_at,
            "a quote that is not closed"};
  }
  const std::size_t at = visible_offset(text, error.at);
  const std::size_t indented = skip_over(text, line_begin(text, at), " ");
  if (byte_at(text, indented) == '\t') {
    return {indented, 1, "a tab in the indentation", "indent with spaces"};
  }
  if (byte_at(text, at) == '\t' && error.problem.starts_with("found")) {
    return {at, 1, "a tab in the indentation", "indent with spaces"};
  }
  if (const std::optional<std::size_t> space = no_break_space_near(text, at)) {
    return no_break_space_at(*space);
  }
  if (is_last_key_without_colon(text, error)) {
    return {error.context_at, end_of_scalar(text, error.context_at) - error.context_at,
            "a key without a colon", "add ':' and its value, or delete the line"};
  }
  if (lacks_key(text, error)) return {at, 1, "a key must not be empty"};
  const bool is_unexpected = error.problem.starts_with("did not find expected");
  if (is_unexpected && is_one_of(byte_at(text, at), "]}")) {
    return {at, 1, "a closing bracket without its opening one"};
  }
  const std::string_view cause = cause_of(text, error);
  for (const Translation& one : kTranslations) {
    if (cause.starts_with(one.theirs))
      return {at_open_bracket(text, error, at), 1, std::string(one.ours), std::string(one.hint)};
  }
  return {at, 1, std::string(cause), "correct the YAML in that line"};
}

}  // namespace chokepoint::yaml
