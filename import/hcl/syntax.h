#pragma once
// The syntax tree of HCL, the language of Terraform and OpenTofu, and the functions that parse it.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "import/hcl/value.h"

namespace chokepoint::import::hcl {

struct Position {
  const std::string* file = nullptr;  // the name that the parser got
  int line = 0;
  int column = 0;

  chokepoint::Span span() const { return {file == nullptr ? "" : *file, line, column}; }
};

struct Expression {
  enum class Kind : std::uint8_t {
    literal,      // `value`
    name,         // `name`
    index,        // operands: a collection and a key; `a.b` is `a["b"]`
    splat,        // operands: a collection, and the expression for each `element`
    element,      // of the nearest splat
    text,         // operands: the parts of a template
    joined,       // operand: the loop of a %{for} directive
    tuple,        // operands: its items
    object,       // operands: keys and values in turn
    call,         // of the function `name`; operands: its arguments
    operation,    // the operator `name`, with one or two operands
    conditional,  // operands: the condition and both results
    loop,         // operands: the collection, condition, value and, for an object, key
  };
  Kind kind = Kind::literal;
  Position where = {};
  std::string name = {};      // of a loop: its variable for the value
  std::string key_name = {};  // of a loop: its variable for the key, or empty
  Value value = {};
  std::vector<Expression> operands = {};
  bool has_ellipsis = false;  // a call expands its last argument; a loop groups its values
  bool is_template = false;   // it is a string with interpolations, or all that one contains
  int depth = 0;
  std::shared_ptr<const Source> source = {};  // only in the files of the user
};

struct Argument {
  std::string name = {};
  Position where = {};
  Expression value = {};
};

// A block, or a whole file.
struct Block {
  std::string type = {};
  std::vector<std::string> labels = {};
  Position where = {};
  std::vector<Argument> arguments = {};
  std::vector<Block> blocks = {};

  // The argument with this name, or null.
  const Expression* find(std::string_view name) const;
  // Its value if it is a constant string or bool; otherwise empty.
  std::string constant(std::string_view name) const;
};

// `aws.west` for that reference or that string; empty for any other expression.
std::string dotted_name(const Expression& expression);

// `file` must outlive the result. Errors have a line and column, and quote no values.
Result<Block> parse_file(std::string_view text, const std::string& file);
Result<Expression> parse_expression(std::string_view text, const std::string& file);
Result<Expression> parse_template(std::string_view text, const std::string& file);
// A .tf.json file, and a .tfvars.json file, whose strings are not templates.
Result<Block> parse_json_module(std::string_view text, const std::string& file);
Result<Block> parse_json_values(std::string_view text, const std::string& file);

}  // namespace chokepoint::import::hcl
