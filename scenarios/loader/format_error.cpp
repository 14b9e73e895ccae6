#include <fmt/format.h>

#include "base/escape.h"
#include "scenarios/loader/load.h"
#include "scenarios/loader/source.h"

namespace chokepoint {
namespace {

// Blanks as wide as what stands before the column; tabs stay tabs, so that the caret is below it.
std::string indent_to(std::string_view line, int column) {
  std::size_t end = 0;
  for (int at = 0; end < line.size(); ++end) {
    if (begins_character(line[end]) && ++at >= column) break;
  }
  std::string blanks;
  for (const char c : escape_line(line.substr(0, end))) {
    if (begins_character(c)) blanks += c == '\t' ? '\t' : ' ';
  }
  return blanks;
}

std::string format_as(std::string_view kind, const Error& error) {
  std::string text;
  if (error.where && error.where->line > 0) {
    text = fmt::format("{}:{}:{}: ", error.where->file, error.where->line, error.where->column);
  } else if (error.where) {
    text = fmt::format("{}: ", error.where->file);
  }
  text = escape_line(fmt::format("{}{}: {}", text, kind, error.message)) + "\n";
  if (error.where && error.where->line > 0 && !error.source_line.empty()) {
    const Span& where = *error.where;
    text += fmt::format("{:5} | {}\n", where.line, escape_line(error.source_line));
    text += fmt::format("      | {}{}\n", indent_to(error.source_line, where.column),
                        std::string(static_cast<std::size_t>(where.length), '^'));
  }
  if (!error.hint.empty()) text += fmt::format("   hint: {}\n", escape_lines(error.hint));
  return text;
}

}  // namespace

std::string format_error(const Error& error) { return format_as("error", error); }

std::string format_remarks(const Errors& remarks) {
  std::string text;
  for (const Error& remark : remarks) text += format_as("warning", remark);
  return text;
}

std::string format_errors(const Errors& errors) {
  std::string text;
  for (const Error& error : errors) text += format_error(error);
  if (errors.size() >= kMaxErrors) {
    text += fmt::format("only the first {} errors are shown\n", kMaxErrors);
  }
  return text;
}

}  // namespace chokepoint
