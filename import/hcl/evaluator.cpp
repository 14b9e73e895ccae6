#include "import/hcl/evaluator.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "import/hcl/functions.h"
#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"

namespace chokepoint::import::hcl {
namespace {

constexpr std::string_view kSplatElement = "*";
constexpr std::size_t kStepsPerException = 30;

class Level {
 public:
  explicit Level(int& depth) : depth_(depth) { ++depth_; }
  Level(const Level&) = delete;
  Level& operator=(const Level&) = delete;
  ~Level() { --depth_; }

 private:
  int& depth_;
};

// Whether the steps after a splat have only constant keys.
bool is_constant_path(const Expression& path) {
  return path.kind == Expression::Kind::element ||
         (path.kind == Expression::Kind::index &&
          path.operands[1].kind == Expression::Kind::literal && is_constant_path(path.operands[0]));
}

Value arithmetic(const std::string& symbol, double left, double right) {
  const bool or_equal = symbol.size() == 2 && left == right;
  switch (symbol.front()) {
    case '<':
      return Value::of_bool(left < right || or_equal);
    case '>':
      return Value::of_bool(left > right || or_equal);
    case '+':
      return Value::of_number(left + right);
    case '-':
      return Value::of_number(left - right);
    case '*':
      return Value::of_number(left * right);
    case '/':
      return Value::of_number(left / right);
    default:
      return Value::of_number(right == 0 ? left : std::fmod(left, right));
  }
}

Value negated(const Value& truth) {
  return truth.is_unknown() ? derived("!", std::array{truth}) : Value::of_bool(!truth.as_bool());
}

// Whether it is 0, null, [] or {}, as in `var.enabled ? var.count : 0`.
bool is_nothing(const Expression& expression) {
  if (expression.kind == Expression::Kind::tuple || expression.kind == Expression::Kind::object)
    return expression.operands.empty();
  const Value& value = expression.value;
  return expression.kind == Expression::Kind::literal &&
         (value.is_null() || (value.kind() == Value::Kind::number && value.as_number() == 0));
}

// The items of a tuple as Terraform 0.11 read it; nothing if no item is an interpolated list.
std::optional<Value> spliced(const Expression& tuple, const Value::Items& items) {
  const auto list_at = [&](std::size_t i) {
    std::optional<Value> list;
    if (tuple.operands[i].is_template) list = items[i].is_unknown() ? items[i].example() : items[i];
    return list && list->has_items() ? list : std::nullopt;
  };
  Value::Items flat;
  Value::Items doubts;
  bool has_list = false;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (const std::optional<Value> list = list_at(i)) {
      has_list = true;
      flat.insert(flat.end(), list->items().begin(), list->items().end());
      if (items[i].is_unknown()) doubts.push_back(causes_of(items[i]));
    } else {
      flat.push_back(items[i]);
    }
  }
  if (!has_list) return std::nullopt;
  Value result = Value::of_items(std::move(flat));
  if (doubts.empty()) return result;
  doubts.push_back(result);
  return derived("flatten", doubts, result);
}

// The results of a `for` expression.
class LoopResults {
 public:
  explicit LoopResults(const Expression& loop)
      : is_object_(loop.operands.size() > 3), is_grouped_(loop.has_ellipsis) {}

  void add(const Value& key, Value value) {
    check_weight(weight_ += value.weight());
    Value::Items& group = groups_[is_object_ ? key.as_text() : ""];
    if (is_object_ && !is_grouped_ && !group.empty() && !key.is_unknown()) {
      throw Failure("two elements have the same key; group them with ...");
    }
    group.push_back(std::move(value));
  }

  Value take() {
    if (!is_object_) return Value::of_items(std::move(groups_[""]));
    Value::Members members;
    for (auto& [key, group] : groups_) {
      members.emplace(key, is_grouped_ ? Value::of_items(std::move(group)) : group.front());
    }
    return Value::of_members(std::move(members));
  }

 private:
  bool is_object_;
  bool is_grouped_;
  std::size_t weight_ = 0;
  std::map<std::string, Value::Items> groups_ = {};
};

}  // namespace

std::vector<std::pair<Value, Value>> entries_of(const Value& collection) {
  std::vector<std::pair<Value, Value>> entries;
  if (collection.is_unknown()) {
    if (const std::optional<Value> example = collection.example();
        example && (example->has_items() || example->has_members())) {
      return entries_of(*example);
    }
    entries.emplace_back(derived("key", std::array{collection}),
                         part_of(collection, Value::of_number(0)));
  } else if (collection.has_members()) {
    for (const auto& [key, value] : collection.members())
      entries.emplace_back(Value::of_text(key).from(value.use()), value);
  } else {
    const bool is_set = collection.kind() == Value::Kind::set;
    for (const Value& item : collection.items()) {
      entries.emplace_back(is_set ? item : Value::of_number(static_cast<double>(entries.size())),
                           item);
    }
  }
  return entries;
}

std::optional<Value> element_of(const Value& collection, const Value& key) {
  if (collection.is_unknown()) {
    const std::optional<Value> example = collection.example();
    const bool fits = example && (example->has_members() || key.kind() == Value::Kind::number);
    const std::optional<Value> part = fits ? element_of(*example, key) : std::nullopt;
    if (!part) return part_of(collection, key);
    return derived("part", std::array{causes_of(collection), *part}, part->example());
  }
  if (key.is_null()) return std::nullopt;
  if (collection.has_members()) {
    std::optional<Value> found =
        collection.find(key.kind() == Value::Kind::string ? key.text() : key.as_text());
    if (found || (!key.is_unknown() && !collection.has_unknown_keys())) return found;
    Value::Items all;
    for (const auto& [name, member] : collection.members()) all.push_back(member);
    if (all.empty()) return std::nullopt;
    return one_of(key.is_unknown() ? key : derived("key", std::array{collection, key}), all);
  }
  if (!collection.has_items() || collection.kind() == Value::Kind::set) return std::nullopt;
  const Value::Items& items = collection.items();
  if (items.empty()) return std::nullopt;
  if (key.is_unknown()) return one_of(key, items);
  const std::int64_t index = key.as_integer();
  if (index < 0 || std::cmp_greater_equal(index, items.size())) return std::nullopt;
  return items[static_cast<std::size_t>(index)];
}

void Evaluator::spend(std::size_t steps) {
  steps_ += steps;
  if (steps_ <= kMostEvaluationSteps) return;
  throw Refusal(fmt::format("the evaluation takes more than {} million steps",
                            kMostEvaluationSteps / 1'000'000));
}

Value Evaluator::evaluate(const Expression& expression, const Scope& scope) {
  position_ = expression.where;
  spend(1);
  if (expression.kind == Expression::Kind::literal)
    return expression.value.from(expression.source.get());
  const Level level(depth_);
  if (depth_ > kDeepestEvaluation) {
    throw Refusal(fmt::format("this value depends on a chain of more than {} expressions",
                              kDeepestEvaluation));
  }
  Value value = dispatch(expression, scope);
  if (value.source() != nullptr || !expression.source) return value;
  return value.from(expression.source.get());
}

// A constant operand, as in `var.count + 1`, is a source only if no other operand has one.
Value Evaluator::computed_from(const Value& result, const Expression& expression,
                               const Value::Items& operands) {
  if (result.source() != nullptr || result.is_unknown() || operands.empty()) return result;
  const Source* source = expression.name == "slice" ? operands.back().source() : nullptr;
  const bool selects = expression.name == "min" || expression.name == "max";
  for (std::size_t i = 0; i < operands.size(); ++i) {
    const bool is_constant =
        i < expression.operands.size() && expression.operands[i].kind == Expression::Kind::literal;
    if (selects ? compare(operands[i], result) == 0 : !is_constant)
      source = sources.both(source, operands[i].source());
  }
  if (source == nullptr && expression.name == "range") source = operands.back().source();
  return result.from(source);
}

Value Evaluator::dispatch(const Expression& expression, const Scope& scope) {
  switch (expression.kind) {
    case Expression::Kind::name:
    case Expression::Kind::element:
      return name(expression, scope);
    case Expression::Kind::index:
      if (std::optional<Value> found = lookup(expression, scope)) return *std::move(found);
      throw Failure("there is no such attribute or element");
    case Expression::Kind::splat:
      return splat(expression, scope);
    case Expression::Kind::text:
    case Expression::Kind::joined:
      return text(expression, scope);
    case Expression::Kind::call:
      return call(expression, scope);
    case Expression::Kind::operation:
      return operation(expression, scope);
    case Expression::Kind::conditional:
      return conditional(expression, scope);
    case Expression::Kind::loop:
      return loop(expression, scope);
    default:
      return collection(expression, scope);
  }
}

// Modules wrap most references in `try`, so a missing element does not cost an exception.
std::optional<Value> Evaluator::lookup(const Expression& expression, const Scope& scope) {
  if (expression.kind != Expression::Kind::index) return evaluate(expression, scope);
  const Level level(depth_);
  const std::optional<Value> collection = lookup(expression.operands[0], scope);
  if (!collection) return std::nullopt;
  const Value key = evaluate(expression.operands[1], scope);
  position_ = expression.where;
  if (key.is_unknown() || collection->is_unknown() || collection->has_unknown_keys()) {
    spend(collection->weight());
  }
  return element_of(*collection, key);
}

std::optional<Value> Evaluator::attempt(const Expression& expression, const Scope& scope) {
  try {
    return lookup(expression, scope);
  } catch (const Failure&) {
    spend(kStepsPerException);
    return std::nullopt;
  }
}

Value Evaluator::name(const Expression& expression, const Scope& scope) {
  const std::string_view wanted =
      expression.kind == Expression::Kind::element ? kSplatElement : expression.name;
  for (const Binding* binding = scope.bindings; binding != nullptr; binding = binding->outer) {
    if (binding->name == wanted) return binding->value;
  }
  if (scope.environment == nullptr) throw Failure("expected a constant; strings need quotes");
  if (std::optional<Value> found = scope.environment->global(expression.name)) return *found;
  throw Failure(fmt::format("'{}' is not defined", expression.name));
}

Value Evaluator::splat(const Expression& expression, const Scope& scope) {
  const Value source = evaluate(expression.operands[0], scope);
  const Expression& path = expression.operands[1];
  if (const auto last = splats_.find(&expression);
      last != splats_.end() && last->second.first.shares_data_with(source)) {
    return last->second.second;
  }
  const auto follow = [&](const Value& item) {
    const Binding element{kSplatElement, item, scope.bindings};
    return evaluate(path, {scope.environment, &element});
  };
  Value::Items items;
  if (source.is_unknown()) {
    spend(source.weight());
    const std::optional<Value> example = source.example();
    if (!example || !example->has_items()) {
      return derived("splat", std::array{follow(part_of(source, Value::of_text("*")))});
    }
    for (const Value& item : example->items()) items.push_back(follow(item));
    const Value parts = Value::of_items(std::move(items));
    return derived("splat", std::array{causes_of(source), parts}, parts);
  }
  if (source.has_items()) {
    for (const Value& item : source.items()) items.push_back(follow(item));
  } else if (!source.is_null()) {
    items.push_back(follow(source));
  }
  const bool is_list = source.kind() == Value::Kind::list || source.kind() == Value::Kind::set;
  Value result = Value::of_items(std::move(items), is_list ? Value::Kind::list : Value::Kind::tuple)
                     .from(source.has_items() ? source.source() : nullptr);
  if (is_constant_path(path)) splats_.insert_or_assign(&expression, std::pair(source, result));
  return result;
}

Value Evaluator::text(const Expression& expression, const Scope& scope) {
  std::string all;
  const auto append = [&](const Value& part) {
    all += part.as_text();
    check_bytes(all.size());
  };
  for (const Expression& operand : expression.operands) {
    const Value part = evaluate(operand, scope);
    position_ = operand.where;
    if (expression.kind == Expression::Kind::joined && part.has_items()) {
      std::ranges::for_each(part.items(), append);
    } else {
      append(part);
    }
  }
  spend(all.size() / kBytesPerWeight);
  return Value::of_text(std::move(all));
}

Value Evaluator::collection(const Expression& expression, const Scope& scope) {
  Value::Items items;
  for (const Expression& operand : expression.operands) items.push_back(evaluate(operand, scope));
  position_ = expression.where;
  if (expression.kind == Expression::Kind::tuple) {
    Value nested = Value::of_items(std::move(items));
    if (scope.environment == nullptr) return nested;
    const std::optional<Value> flat = spliced(expression, nested.items());
    if (!flat) return nested;
    spend(flat->weight());
    return scope.environment->list_of_lists(nested, *flat);
  }
  Value::Members members;
  for (std::size_t i = 0; i < items.size(); i += 2) {
    spend(items[i].weight());
    members[items[i].as_text()] = items[i + 1].used_at(expression.operands[i + 1].source.get());
  }
  return Value::of_members(std::move(members));
}

Value Evaluator::call(const Expression& expression, const Scope& scope) {
  if (expression.name == "try") {
    for (const Expression& operand : expression.operands) {
      if (std::optional<Value> value = attempt(operand, scope)) return *std::move(value);
    }
    throw Failure("no argument of try() has a value");
  }
  if (expression.name == "can" && expression.operands.size() == 1) {
    const std::optional<Value> value = attempt(expression.operands[0], scope);
    const bool is_open = value && value->is_unknown() &&
                         (value->certainty() < Value::Certainty::not_empty ||
                          expression.operands[0].kind == Expression::Kind::call);
    return is_open ? derived("can", std::array{*value}) : Value::of_bool(value.has_value());
  }
  Value::Items arguments;
  for (const Expression& operand : expression.operands)
    arguments.push_back(evaluate(operand, scope));
  position_ = expression.where;
  if (expression.has_ellipsis) {
    const Value last = arguments.back();
    if (last.is_unknown()) return derived(expression.name, arguments);
    arguments.pop_back();
    arguments.insert(arguments.end(), last.items().begin(), last.items().end());
  }
  const Value result = call(expression.name, arguments, scope);
  if (expression.name == "jsonencode") return result.encoding(arguments.front());
  return computed_from(result, expression, arguments);
}

Value Evaluator::call(const std::string& function, const Value::Items& arguments,
                      const Scope& scope) {
  if (std::optional<Value> result = call_function(function, arguments, *this)) return *result;
  if (scope.environment == nullptr) throw Failure("expected a constant, but this is a function");
  return scope.environment->call(function, arguments);
}

// One known operand can decide the result.
Value Evaluator::logic(const Expression& expression, const Scope& scope) {
  const bool decisive = expression.name == "||";
  Value left = evaluate(expression.operands[0], scope);
  if (!left.is_unknown()) {
    if (left.as_bool() == decisive) return Value::of_bool(decisive).from(left.source());
    Value right = evaluate(expression.operands[1], scope);
    if (right.is_unknown()) return right;
    const Source* first = right.as_bool() == decisive ? nullptr : left.source();
    return Value::of_bool(right.as_bool()).from(sources.both(first, right.source()));
  }
  const std::optional<Value> right = attempt(expression.operands[1], scope);
  if (!right || right->is_null()) return left;
  if (right->is_unknown()) return derived(expression.name, std::array{left, *right});
  return right->as_bool() == decisive ? Value::of_bool(decisive).from(right->source()) : left;
}

Value Evaluator::operation(const Expression& expression, const Scope& scope) {
  const std::string& symbol = expression.name;
  if (symbol.front() == '&' || symbol.front() == '|') return logic(expression, scope);
  const bool is_unary = expression.operands.size() == 1;
  const Value left = is_unary ? Value::of_number(0) : evaluate(expression.operands[0], scope);
  const Value right = evaluate(expression.operands.back(), scope);
  position_ = expression.where;
  const auto computed = [&](const Value& result) {
    return computed_from(result, expression,
                         is_unary ? Value::Items{right} : Value::Items{left, right});
  };
  if (symbol == "!") return computed(negated(right));
  if (left.kind() == right.kind() || left.is_unknown() || right.is_unknown()) {
    spend(left.resolved().weight() + right.resolved().weight());
  }
  if (symbol == "==") return computed(equality(left, right));
  if (symbol == "!=") return computed(negated(equality(left, right)));
  if (left.is_unknown() || right.is_unknown()) return derived(symbol, std::array{left, right});
  return computed(arithmetic(symbol, left.as_number(), right.as_number()));
}

Value Evaluator::conditional(const Expression& expression, const Scope& scope) {
  const Value condition = evaluate(expression.operands[0], scope);
  if (condition.is_unknown()) {
    Value::Items candidates;
    for (const std::size_t branch : {1U, 2U}) {
      if (const std::optional<Value> value = attempt(expression.operands[branch], scope)) {
        candidates.push_back(*value);
        spend(value->weight());
      }
    }
    // The other branch may fail only because of an approximation.
    if (candidates.size() == 1) candidates.emplace_back();
    return one_of(condition, candidates);
  }
  const bool is_first = condition.as_bool();
  const Expression& chosen = expression.operands[is_first ? 1 : 2];
  const Value result = evaluate(chosen, scope);
  // Both results have one type. The other one is not evaluated, so only a written string counts.
  const Expression& other = expression.operands[is_first ? 2 : 1];
  const bool is_text =
      other.kind == Expression::Kind::text || other.value.kind() == Value::Kind::string;
  // A condition that only switches something on does not decide its size.
  const Source* choice = is_nothing(other) ? nullptr : condition.source();
  const Source* source = chosen.kind == Expression::Kind::literal || is_nothing(chosen)
                             ? sources.both(choice, result.source())
                             : sources.both(result.source(), choice);
  const bool converts = is_text && result.is_primitive();
  return (converts ? Value::of_text(result.as_text()) : result).from(source);
}

// If the collection or a condition is unknown, so is the result. Its example leaves nothing out.
Value Evaluator::loop(const Expression& expression, const Scope& scope) {
  const Value source = evaluate(expression.operands[0], scope);
  if (loops_ == 0) iterations_ = 0;
  const Level level(loops_);
  Value::Items doubts;
  if (source.is_unknown()) doubts.push_back(source);
  LoopResults results(expression);
  for (const auto& [key, value] : entries_of(source)) {
    if (++iterations_ > kMostIterations) {
      position_ = expression.where;
      throw Refusal(fmt::format("this loop, with those around it, has more than {} iterations",
                                kMostIterations));
    }
    const Binding first{expression.key_name, key, scope.bindings};
    const Binding second{expression.name, value, &first};
    const Scope inner{scope.environment, &second};
    const Value condition = evaluate(expression.operands[1], inner);
    if (condition.is_unknown()) {
      doubts.push_back(condition);
    } else if (!condition.as_bool()) {
      note_filtered(expression, key, value, inner);
      continue;
    }
    const Value name =
        expression.operands.size() > 3 ? evaluate(expression.operands[3], inner) : Value();
    spend(name.weight());
    results.add(name, evaluate(expression.operands[2], inner));
  }
  position_ = expression.where;
  Value result = results.take();
  if (doubts.empty()) return result.from(source.source());
  spend(result.weight());
  doubts.push_back(result);
  return derived("for", doubts, result);
}

}  // namespace chokepoint::import::hcl
