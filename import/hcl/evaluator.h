#pragma once
// Computes the values of expressions, within the limits of limits.h.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "import/hcl/sources.h"
#include "import/hcl/syntax.h"
#include "import/hcl/value.h"

namespace chokepoint::import::hcl {

// What the expressions of one module can read.
class Environment {
 public:
  Environment() = default;
  Environment(const Environment&) = delete;
  Environment& operator=(const Environment&) = delete;
  virtual ~Environment() = default;

  // `var`, `local` and so on.
  virtual std::optional<Value> global(const std::string& name) = 0;
  // The functions that functions.h does not have, such as those that read files.
  virtual Value call(const std::string& function, const Value::Items& arguments) = 0;
  // The value of ["${list}"]: Terraform 0.11 made it `flat`, and later versions keep it `nested`.
  virtual Value list_of_lists(const Value& nested, const Value& /*flat*/) { return nested; }
};

// A name that a loop, a block or a template defines.
struct Binding {
  std::string_view name = {};
  Value value = {};
  const Binding* outer = nullptr;
};

struct Scope {
  Environment* environment = nullptr;  // null for constant expressions
  const Binding* bindings = nullptr;
};

// The keys and values that a loop over a collection gets.
std::vector<std::pair<Value, Value>> entries_of(const Value& collection);

// `collection[key]`, or nothing if there is no such element.
std::optional<Value> element_of(const Value& collection, const Value& key);

// Thread rule: one thread.
class Evaluator {
 public:
  // Throws Failure or Refusal; `position` then says where. The expression must outlive this object.
  Value evaluate(const Expression& expression, const Scope& scope);
  Value call(const std::string& function, const Value::Items& arguments, const Scope& scope);

  // Counts work against the limit for the whole import.
  void spend(std::size_t steps);

  const Position& position() const { return position_; }
  void move_to(const Position& position) { position_ = position; }

  Sources sources = {};
  // How often the `if` of a loop has left out an entry with this key, text or `name`.
  std::map<std::string, int> filtered_keys = {};

 private:
  Value computed_from(const Value& result, const Expression& expression,
                      const Value::Items& operands);
  Value dispatch(const Expression& expression, const Scope& scope);
  std::optional<Value> attempt(const Expression& expression, const Scope& scope);
  std::optional<Value> lookup(const Expression& expression, const Scope& scope);
  Value name(const Expression& expression, const Scope& scope);
  Value splat(const Expression& expression, const Scope& scope);
  Value text(const Expression& expression, const Scope& scope);
  Value collection(const Expression& expression, const Scope& scope);
  Value call(const Expression& expression, const Scope& scope);
  Value logic(const Expression& expression, const Scope& scope);
  Value operation(const Expression& expression, const Scope& scope);
  Value conditional(const Expression& expression, const Scope& scope);
  Value loop(const Expression& expression, const Scope& scope);
  void note_filtered(const Expression& loop, const Value& key, const Value& value,
                     const Scope& scope);

  Position position_ = {};
  std::size_t steps_ = 0;
  std::size_t iterations_ = 0;  // since the outermost loop began
  int loops_ = 0;
  int depth_ = 0;
  // The last collection and result of each splat: all instances of a block repeat the same one.
  std::map<const Expression*, std::pair<Value, Value>> splats_ = {};
  std::set<const Expression*> loops_with_guarded_keys_ = {};
};

}  // namespace chokepoint::import::hcl
