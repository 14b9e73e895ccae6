// The JSON syntax of Terraform. It has its own parser, because findings need the line of each
// block.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/utf8.h"
#include "import/hcl/limits.h"
#include "import/hcl/parser.h"

namespace chokepoint::import::hcl {
namespace {

bool is_json_object(const Expression& json) { return json.kind == Expression::Kind::object; }

// Calls `take` for the keys and values of an object, or of all objects in an array.
template <class Take>
void for_each_property(Expression& json, const Take& take) {
  if (json.kind == Expression::Kind::tuple) {
    for (Expression& item : json.operands) for_each_property(item, take);
    return;
  }
  if (!is_json_object(json)) throw SyntaxError{json.where, "expected a JSON object"};
  for (std::size_t i = 0; i < json.operands.size(); i += 2) {
    if (json.operands[i].value.text() != "//") take(json.operands[i], json.operands[i + 1]);
  }
}

// Turns the strings into templates, or else into expressions.
void interpret_strings(Expression& json, bool are_templates) {
  for (Expression& operand : json.operands) interpret_strings(operand, are_templates);
  const std::string text = json.value.text();
  if (text.empty() || (are_templates && !text.contains('{'))) return;
  Parser parser(text, json.where);
  json = are_templates ? parser.whole_template() : parser.whole_expression();
}

bool contains_dynamic_block(const Expression& json) {
  for (std::size_t i = 0; i < json.operands.size(); ++i) {
    const bool is_key = is_json_object(json) && i % 2 == 0;
    if (is_key ? json.operands[i].value.text() == "dynamic" && json.operands[i + 1].depth > 1
               : contains_dynamic_block(json.operands[i])) {
      return true;
    }
  }
  return false;
}

// The number of labels if the property is a block. Without the providers' schemas, other nested
// blocks are read as objects, which have the same attributes.
std::optional<std::size_t> labels_of(const Block& parent, const std::string& name,
                                     const Expression& json, int level) {
  if (level == 0) {
    if (name == "resource" || name == "data" || name == "ephemeral") return 2;
    const bool is_named = name == "variable" || name == "output" || name == "module" ||
                          name == "provider" || name == "check";
    return is_named ? 1 : 0;
  }
  if (parent.type == "terraform" && name == "backend") return 1;
  if (level == 1 && parent.type != "resource" && parent.type != "data") return std::nullopt;
  if (name == "dynamic") return 1;
  const bool is_block = parent.type == "dynamic" ? name == "content" : contains_dynamic_block(json);
  return is_block ? std::optional<std::size_t>(0) : std::nullopt;
}

void add_properties(Block& block, Expression& json, int level);

void add_blocks(Block& parent, const Block& head, std::size_t labels, Expression& json, int level) {
  if (head.labels.size() < labels) {
    for_each_property(json, [&](const Expression& key, Expression& value) {
      Block labelled = head;
      labelled.labels.push_back(key.value.text());
      labelled.where = key.where;
      add_blocks(parent, labelled, labels, value, level);
    });
  } else if (json.kind == Expression::Kind::tuple) {
    for (Expression& item : json.operands) add_blocks(parent, head, labels, item, level);
  } else {
    add_properties(parent.blocks.emplace_back(head), json, level + 1);
  }
}

void add_properties(Block& block, Expression& json, int level) {
  for_each_property(json, [&](const Expression& key, Expression& value) {
    const std::string& name = key.value.text();
    if (const std::optional<std::size_t> labels = labels_of(block, name, value, level)) {
      return add_blocks(block, {.type = name, .where = key.where}, *labels, value, level);
    }
    const bool is_variable = level == 1 && block.type == "variable";
    if (!is_variable || name == "type") interpret_strings(value, !is_variable);
    block.arguments.push_back({name, key.where, std::move(value)});
  });
}

}  // namespace

Expression Parser::json_string() {
  const Position where = here();
  std::string text;
  for (++at_; peek() != '"';) {
    if (is_at_end() || peek() == '\n') throw SyntaxError{where, "this string has no end"};
    if (peek() != '\\') {
      text += data_[at_++];
    } else if (const std::size_t index = std::string_view("/bf").find(peek(1));
               index != std::string_view::npos) {
      text += "/\b\f"[index];
      at_ += 2;
    } else if (peek(1) == 'u') {
      at_ += 2;
      std::uint32_t code = hexadecimal(4);
      if (code >= 0xD800 && code < 0xDC00 && sees("\\u")) {
        at_ += 2;
        code = 0x10000 + ((code - 0xD800) << 10U) + (hexadecimal(4) & 0x3FFU);
      }
      append_utf8(code >= 0xD800 && code < 0xE000 ? 0xFFFD : code, text);
    } else {
      escape(text);
    }
  }
  ++at_;
  if (text.size() / kBytesPerWeight >= kMostWeight) {
    throw SyntaxError{where, "this string is too long", "move it into a file of its own"};
  }
  return literal_at(where, Value::of_text(std::move(text)));
}

Expression Parser::json_value() {
  skip_blanks();
  const Position where = here();
  if (peek() == '"') return json_string();
  const bool is_object = take("{");
  if (!is_object && !take("[")) {
    if (take_keyword("null")) return literal_at(where, {});
    if (take_keyword("true")) return literal_at(where, Value::of_bool(true));
    if (take_keyword("false")) return literal_at(where, Value::of_bool(false));
    const double sign = take("-") ? -1 : 1;
    if (peek() < '0' || peek() > '9') fail_expecting("a JSON value");
    return literal_at(where, Value::of_number(sign * number().value.as_number()));
  }
  const Nested nested(*this, true);
  const std::string_view end = is_object ? "}" : "]";
  std::vector<Expression> operands;
  while (!take(end)) {
    if (is_object) {
      if (peek() != '"') fail_expecting("a key in double quotes");
      operands.push_back(json_string());
      expect(":");
    }
    operands.push_back(json_value());
    if (!take(",") && !sees(end)) fail_expecting(fmt::format("',' or '{}'", end));
  }
  return node_at(where, is_object ? Expression::Kind::object : Expression::Kind::tuple,
                 std::move(operands));
}

Expression Parser::whole_json() {
  const Nested nested(*this, true);
  Expression json = json_value();
  skip_blanks();
  if (!is_at_end()) fail_expecting("the end of the file");
  return json;
}

Result<Block> parse_json_module(std::string_view text, const std::string& file) {
  try {
    Expression json = Parser(text, {&file, 1, 1}).whole_json();
    Block module{.where = json.where};
    add_properties(module, json, 0);
    return module;
  } catch (const SyntaxError& error) {
    return error.error();
  }
}

Result<Block> parse_json_values(std::string_view text, const std::string& file) {
  try {
    Expression json = Parser(text, {&file, 1, 1}).whole_json();
    Block values{.where = json.where};
    for_each_property(json, [&](const Expression& key, Expression& value) {
      values.arguments.push_back({key.value.text(), key.where, std::move(value)});
    });
    return values;
  } catch (const SyntaxError& error) {
    return error.error();
  }
}

}  // namespace chokepoint::import::hcl
