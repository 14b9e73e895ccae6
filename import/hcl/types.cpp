#include "import/hcl/types.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "import/hcl/evaluator.h"
#include "import/hcl/limits.h"

namespace chokepoint::import::hcl {
namespace {

Value converted_items(const Value& value, const Type& type) {
  const bool is_tuple = type.kind == Value::Kind::tuple;
  if (is_tuple && value.items().size() != type.parts.size()) {
    throw Failure(fmt::format("expected a tuple of {} elements", type.parts.size()));
  }
  Value::Items items;
  std::size_t weight = 0;
  for (const Value& item : value.items()) {
    items.push_back(converted(item, type.parts[is_tuple ? items.size() : 0]));
    check_weight(weight += items.back().weight());
  }
  return Value::of_items(is_tuple ? std::move(items) : unified(std::move(items)), type.kind);
}

Value converted_map(const Value& value, const Type& type) {
  Value::Items items;
  std::size_t weight = 0;
  for (const auto& [key, member] : value.members()) {
    items.push_back(converted(member, type.parts[0]));
    check_weight(weight += items.back().weight());
  }
  items = unified(std::move(items));
  Value::Members members;
  for (const auto& [key, member] : value.members()) members.emplace(key, items[members.size()]);
  return Value::of_members(std::move(members), Value::Kind::map);
}

Value converted_object(const Value& value, const Type& type) {
  if (!value.has_members()) {
    throw Failure(fmt::format("expected an object, but the value is {}", described(value)));
  }
  Value::Members members;
  for (const Type& part : type.parts) {
    const std::optional<Value> found = value.find(part.name);
    if (!found && !part.is_optional) {
      throw Failure(fmt::format("the attribute '{}' is required", part.name));
    }
    members.emplace(part.name,
                    found && !found->is_null() ? converted(*found, part) : part.fallback);
  }
  return Value::of_members(std::move(members));
}

Type attribute_type(const Expression& key, const Expression& constraint, Evaluator& evaluator) {
  const bool is_optional = constraint.kind == Expression::Kind::call &&
                           constraint.name == "optional" && !constraint.operands.empty();
  Type type = type_of(is_optional ? constraint.operands[0] : constraint, evaluator);
  type.name = key.value.text();
  type.is_optional = is_optional;
  if (is_optional && constraint.operands.size() > 1) {
    type.fallback = converted(evaluator.evaluate(constraint.operands[1], {}), type);
  }
  return type;
}

}  // namespace

Type type_of(const Expression& constraint, Evaluator& evaluator) {
  static const std::map<std::string, Value::Kind> kKinds = {
      {"any", Value::Kind::unknown},   {"bool", Value::Kind::boolean},
      {"number", Value::Kind::number}, {"string", Value::Kind::string},
      {"list", Value::Kind::list},     {"set", Value::Kind::set},
      {"map", Value::Kind::map},       {"tuple", Value::Kind::tuple},
      {"object", Value::Kind::object}};
  // Terraform 0.11 wrote types as strings.
  const auto found =
      kKinds.find(constraint.name.empty() ? constraint.value.text() : constraint.name);
  if (found == kKinds.end()) throw Failure("this is not a type");
  Type type{found->second};
  const Expression* inner = constraint.operands.empty() ? nullptr : constraint.operands.data();
  if (type.kind == Value::Kind::tuple) {
    if (inner == nullptr || inner->kind != Expression::Kind::tuple)
      throw Failure("tuple() needs a list of types");
    for (const Expression& part : inner->operands) type.parts.push_back(type_of(part, evaluator));
  } else if (type.kind == Value::Kind::object) {
    if (inner == nullptr || inner->kind != Expression::Kind::object)
      throw Failure("object() needs a map of types");
    for (std::size_t i = 0; i < inner->operands.size(); i += 2) {
      type.parts.push_back(attribute_type(inner->operands[i], inner->operands[i + 1], evaluator));
    }
  } else {
    type.parts.push_back(inner == nullptr ? Type() : type_of(*inner, evaluator));
  }
  return type;
}

namespace {

Value converted_content(const Value& value, const Type& type) {
  if (value.is_null() || type.kind == Value::Kind::unknown) return value;
  if (value.is_unknown()) {
    const std::optional<Value> example = value.example();
    if (!example) return value;
    try {
      return Value::of_unknown(value.text(), value.certainty(), converted(*example, type));
    } catch (const Failure&) {
      return Value::of_unknown(value.text(), value.certainty());
    }
  }
  switch (type.kind) {
    case Value::Kind::boolean:
      return Value::of_bool(value.as_bool());
    case Value::Kind::number:
      return Value::of_number(value.as_number());
    case Value::Kind::string:
      return value.kind() == type.kind ? value : Value::of_text(value.as_text());
    case Value::Kind::map:
      return converted_map(value, type);
    case Value::Kind::object:
      return converted_object(value, type);
    default:
      return converted_items(value, type);
  }
}

}  // namespace

Value converted(const Value& value, const Type& type) {
  return converted_content(value, type).like(value);
}

Value::Items unified(Value::Items values) {
  bool has_string = false;
  bool has_number = false;
  bool has_bool = false;
  bool has_collection = false;
  for (const Value& value : values) {
    has_string |= value.kind() == Value::Kind::string;
    has_number |= value.kind() == Value::Kind::number;
    has_bool |= value.kind() == Value::Kind::boolean;
    has_collection |= value.has_items() || value.has_members();
  }
  if (has_collection ? has_string || has_number || has_bool
                     : has_number && has_bool && !has_string) {
    throw Failure("all elements must have the same type");
  }
  if (!has_string || (!has_number && !has_bool)) return values;
  for (Value& value : values) {
    if (value.is_primitive()) value = Value::of_text(value.as_text()).like(value);
  }
  return values;
}

}  // namespace chokepoint::import::hcl
