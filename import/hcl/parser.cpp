// Characters, names and blocks.
#include "import/hcl/parser.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/encoding.h"
#include "base/utf8.h"
#include "import/hcl/limits.h"

namespace chokepoint::import::hcl {
namespace {

std::string with_plain_line_breaks(std::string_view text) {
  text = without_byte_order_mark(text);
  std::string plain;
  for (std::size_t end = 0; (end = text.find('\r')) != text.npos; text.remove_prefix(end + 1)) {
    plain += text.substr(0, end);
    if (!text.substr(end).starts_with("\r\n")) plain += '\n';
  }
  return plain.append(text);
}

// Outside ASCII, all but the symbols and punctuation that word processors insert.
bool is_foreign_letter(std::uint32_t code) {
  return code >= 0xC0 && (code < 0x2000 || code > 0x3000) && code != 0xFEFF;
}

[[noreturn]] void fail_as_too_deep(Position where) {
  throw SyntaxError{where, fmt::format("this is nested more than {} levels deep", kDeepestSyntax),
                    "move a part of it into a local value"};
}

template <class T>
Result<T> parsed_with(T (Parser::*whole)(), std::string_view text, const std::string& file) {
  try {
    Parser parser(text, {&file, 1, 1});
    return (parser.*whole)();
  } catch (const SyntaxError& error) {
    return error.error();
  }
}

}  // namespace

Error SyntaxError::error() const {
  return {.message = message,
          .where = where.span(),
          .hint = hint.empty() ? "correct the file; `terraform fmt` also checks its syntax" : hint};
}

Expression literal_at(Position where, Value value) {
  return {.where = where, .value = std::move(value)};
}

Expression node_at(Position where, Expression::Kind kind, std::vector<Expression> operands,
                   std::string name) {
  int depth = 0;
  for (const Expression& operand : operands) depth = std::max(depth, operand.depth + 1);
  if (depth > kDeepestSyntax) fail_as_too_deep(where);
  return {.kind = kind,
          .where = where,
          .name = std::move(name),
          .operands = std::move(operands),
          .depth = depth};
}

const Expression* Block::find(std::string_view name) const {
  for (const Argument& argument : arguments) {
    if (argument.name == name) return &argument.value;
  }
  return nullptr;
}

std::string Block::constant(std::string_view name) const {
  const Expression* found = find(name);
  return found != nullptr && found->value.is_primitive() ? found->value.as_text() : "";
}

std::string dotted_name(const Expression& expression) {
  if (expression.kind == Expression::Kind::name) return expression.name;
  if (expression.kind != Expression::Kind::index) return expression.value.text();
  return dotted_name(expression.operands[0]) + "." + expression.operands[1].value.text();
}

Parser::Nested::Nested(Parser& parser, bool is_multiline)
    : parser_(parser), was_multiline_(parser.is_multiline_) {
  if (parser.depth_ >= kDeepestSyntax) fail_as_too_deep(parser.here());
  ++parser.depth_;
  parser.is_multiline_ = is_multiline;
}

Parser::Nested::~Nested() {
  --parser_.depth_;
  parser_.is_multiline_ = was_multiline_;
}

Parser::Parser(std::string_view text, Position start)
    : text_(with_plain_line_breaks(text)),
      data_(text_.data()),
      size_(text_.size()),
      position_(start) {
  if (size_ > kMostSourceBytes) {
    fail(fmt::format("the file is larger than {} MB", kMostSourceBytes / 1'000'000), "split it");
  }
}

bool Parser::sees(std::string_view symbol) const {
  const std::size_t length = symbol.size();
  const char* wanted = symbol.data();
  for (std::size_t i = 0; i < length; ++i) {
    if (peek(i) != wanted[i]) return false;
  }
  return true;
}

Position Parser::here() {
  for (; counted_ < at_ && counted_ < size_; ++counted_) {
    if (data_[counted_] == '\n') {
      ++position_.line;
      position_.column = 1;
    } else if ((static_cast<unsigned char>(data_[counted_]) & 0xC0U) != 0x80U) {
      ++position_.column;
    }
  }
  return position_;
}

void Parser::fail(std::string message, std::string hint) {
  throw SyntaxError{here(), std::move(message), std::move(hint)};
}

void Parser::fail_expecting(std::string_view what) {
  if (sees("<<<<<<<") || sees("=======") || sees(">>>>>>>")) {
    fail("the file has a merge conflict", "resolve the conflict");
  }
  if (peek() == '\'' || sees("“") || sees("”")) {
    fail(fmt::format("expected {}", what), "write strings in straight double quotes: \"text\"");
  }
  const std::string_view found = is_at_end()      ? ", but the file ends"
                                 : peek() == '\n' ? ", but the line ends"
                                 : sees("\u00A0") ? ", but found a no-break space"
                                                  : "";
  fail(fmt::format("expected {}{}", what, found));
}

void Parser::skip_blanks() {
  while (true) {
    const char c = peek();
    if (c == ' ' || c == '\t' || (c == '\n' && is_multiline_)) {
      ++at_;
    } else if (c == '#' || (c == '/' && peek(1) == '/')) {
      at_ = std::min(text_.find('\n', at_), size_);
    } else if (c == '/' && peek(1) == '*') {
      const std::size_t end = text_.find("*/", at_ + 2);
      if (end == std::string::npos) fail("this comment has no end", "close it with */");
      at_ = end + 2;
    } else {
      return;
    }
  }
}

void Parser::skip_lines() {
  const bool was_multiline = std::exchange(is_multiline_, true);
  skip_blanks();
  is_multiline_ = was_multiline;
}

bool Parser::take(std::string_view symbol) {
  skip_blanks();
  if (!sees(symbol)) return false;
  at_ += symbol.size();
  return true;
}

bool Parser::take_keyword(std::string_view keyword) {
  skip_blanks();
  return name_length() == keyword.size() && take(keyword);
}

void Parser::expect(std::string_view symbol) {
  if (!take(symbol)) fail_expecting(fmt::format("'{}'", symbol));
}

std::size_t Parser::name_length() const {
  std::size_t length = 0;
  while (true) {
    const char c = peek(length);
    if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
        (length > 0 && ((c >= '0' && c <= '9') || c == '-'))) {
      ++length;
      continue;
    }
    if (static_cast<unsigned char>(c) < 0x80) return length;
    const CodePoint code = decode_utf8(std::string_view(text_).substr(at_ + length));
    if (code.bytes == 0 || !is_foreign_letter(code.value)) return length;
    length += code.bytes;
  }
}

std::string Parser::name(std::string_view what) {
  skip_blanks();
  const std::size_t length = name_length();
  if (length == 0) fail_expecting(what);
  at_ += length;
  return {data_ + at_ - length, length};
}

std::string Parser::label() {
  if (peek() != '"') return name("'=' or '{'");
  const Expression text = quoted();
  if (text.kind != Expression::Kind::literal) {
    throw SyntaxError{text.where, "the label of a block must be a constant"};
  }
  return text.value.is_primitive() ? text.value.as_text() : "";
}

// Also accepts what only Terraform 0.11 did: quoted and dotted names, commas between arguments,
// and repeated arguments. The last is refused where it matters which value counts.
void Parser::body(Block& block, bool is_file) {
  const Nested nested(*this, false);
  std::map<std::string, std::string_view> written;
  for (skip_lines(); is_file ? !is_at_end() : !take("}"); skip_lines()) {
    if (is_at_end()) throw SyntaxError{block.where, "this block has no end", "close it with }"};
    const Position where = here();
    std::string word = peek() == '"' ? label() : name("an argument or a block");
    while (!is_file && peek() == '.' && take(".")) word += "." + name("an argument");
    skip_blanks();
    if (!sees("==") && take("=")) {
      skip_blanks();
      const std::size_t begin = at_;
      Expression value = expression();
      std::string_view text(data_ + begin, at_ - begin);
      text = text.substr(0, text.find_last_not_of(" \t") + 1);
      if (const auto [first, is_new] = written.try_emplace(word, text); is_new) {
        block.arguments.push_back({std::move(word), where, std::move(value)});
      } else if (first->second != text &&
                 (is_file || (word != "depends_on" && word != "description"))) {
        throw SyntaxError{where, fmt::format("'{}' is set twice", word), "keep one of them"};
      }
    } else {
      Block child{.type = std::move(word), .where = where};
      while (!take("{")) child.labels.push_back(label());
      body(child, false);
      block.blocks.push_back(std::move(child));
    }
    if (!take(",") && !is_at_end() && peek() != '\n' && peek() != '}') {
      fail_expecting("the end of the line");
    }
  }
}

Block Parser::whole_file() {
  Block file{.where = here()};
  body(file, true);
  return file;
}

Expression Parser::whole_expression() {
  const Nested nested(*this, true);
  Expression result = expression();
  skip_blanks();
  if (!is_at_end()) fail_expecting("the end of the expression");
  return result;
}

Result<Block> parse_file(std::string_view text, const std::string& file) {
  return parsed_with(&Parser::whole_file, text, file);
}

Result<Expression> parse_expression(std::string_view text, const std::string& file) {
  return parsed_with(&Parser::whole_expression, text, file);
}

Result<Expression> parse_template(std::string_view text, const std::string& file) {
  return parsed_with(&Parser::whole_template, text, file);
}

}  // namespace chokepoint::import::hcl
