#include "scenarios/loader/value_paths.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <string>

#include "scenarios/loader/rules.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

std::string take_step(std::string_view& path) {
  const std::size_t dot = std::min(path.find('.'), path.size());
  std::string step(path.substr(0, dot));
  path.remove_prefix(std::min(dot + 1, path.size()));
  return step;
}

// The position of an entry in a map or list; -1 if there is none.
int index_of_entry(const Message& message, const FieldDescriptor* field, const std::string& key) {
  const google::protobuf::Reflection& fields = *message.GetReflection();
  const int size = fields.FieldSize(message, field);
  const FieldDescriptor* name =
      field->is_map() ? field->message_type()->map_key() : name_field_of(field);
  int index = -1;
  if (name == nullptr) {
    std::from_chars(key.data(), key.data() + key.size(), index);
    return index < size ? index : -1;
  }
  for (index = size - 1; index >= 0; --index) {
    const Message& entry = fields.GetRepeatedMessage(message, field, index);
    if (entry.GetReflection()->GetString(entry, name) == key) break;
  }
  return index;
}

const Message* child_of(const Message& message, const FieldDescriptor* field, int index) {
  const google::protobuf::Reflection& fields = *message.GetReflection();
  return field->is_repeated() ? &fields.GetRepeatedMessage(message, field, index)
                              : &fields.GetMessage(message, field);
}

Message* child_of(Message& message, const FieldDescriptor* field, int index) {
  const google::protobuf::Reflection& fields = *message.GetReflection();
  return field->is_repeated() ? fields.MutableRepeatedMessage(&message, field, index)
                              : fields.MutableMessage(&message, field);
}

// Reflection would copy the whole map.
const Message* find_component(const v1::Scenario& scenario, const std::string& name) {
  const auto found = scenario.components().find(name);
  return found == scenario.components().end() ? nullptr : &found->second;
}

Message* find_component(v1::Scenario& scenario, const std::string& name) {
  const auto found = scenario.mutable_components()->find(name);
  return found == scenario.mutable_components()->end() ? nullptr : &found->second;
}

// The message that has the last field of the path; null if an entry is missing.
template <class Scenario>
auto* holder_of(Scenario& scenario, std::string_view path) {
  decltype(find_component(scenario, "")) message = &scenario;
  if (path.starts_with("components.")) {
    take_step(path);
    message = find_component(scenario, take_step(path));
  }
  while (message != nullptr && path.contains('.')) {
    const FieldDescriptor* field = message->GetDescriptor()->FindFieldByName(take_step(path));
    const int index = field->is_repeated() ? index_of_entry(*message, field, take_step(path)) : 0;
    message = index < 0 ? nullptr : child_of(*message, field, index);
    if (message != nullptr && field->is_map())
      message = child_of(*message, field->message_type()->map_value(), 0);
  }
  return message;
}

// For a message such as a random duration or retries: the field that a plain number sets.
const FieldDescriptor* number_field_of(const FieldDescriptor* field) {
  if (field->message_type() == nullptr) return field;
  const MessageRules& rules = rules_of(field->message_type());
  return number_field_of(rules.to != nullptr ? rules.to : rules.shorthand);
}

void fill_defaults(Message& message) {
  for (const FieldDescriptor* field : rules_of(message.GetDescriptor()).fields) {
    if (field->type() != FieldDescriptor::TYPE_DOUBLE || rule_of(field).default_().empty())
      continue;
    message.GetReflection()->SetDouble(
        &message, field, parse_quantity(rule_of(field).default_(), rule_of(field).unit())->value);
  }
}

void set_field(Message& message, const FieldDescriptor* field, double value) {
  const google::protobuf::Reflection& fields = *message.GetReflection();
  if (field->type() == FieldDescriptor::TYPE_DOUBLE) {
    fields.SetDouble(&message, field, value);
  } else if (field->type() == FieldDescriptor::TYPE_UINT32) {
    fields.SetUInt32(&message, field, static_cast<std::uint32_t>(std::lround(value)));
  } else if (field->type() == FieldDescriptor::TYPE_BOOL) {
    fields.SetBool(&message, field, value != 0);
  } else {
    const bool is_new = !fields.HasField(message, field);
    Message& inner = *fields.MutableMessage(&message, field);
    if (is_new) fill_defaults(inner);
    const MessageRules& rules = rules_of(inner.GetDescriptor());
    if (rules.from != nullptr) set_field(inner, rules.from, value);
    set_field(inner, rules.to != nullptr ? rules.to : rules.shorthand, value);
  }
}

std::optional<double> get_field(const Message& message, const FieldDescriptor* field) {
  const google::protobuf::Reflection& fields = *message.GetReflection();
  if (field->has_presence() && !fields.HasField(message, field)) return std::nullopt;
  if (field->type() == FieldDescriptor::TYPE_DOUBLE) return fields.GetDouble(message, field);
  if (field->type() == FieldDescriptor::TYPE_UINT32) return fields.GetUInt32(message, field);
  if (field->type() == FieldDescriptor::TYPE_BOOL) return fields.GetBool(message, field) ? 1 : 0;
  const MessageRules& rules = rules_of(field->message_type());
  return get_field(fields.GetMessage(message, field),
                   rules.to != nullptr ? rules.to : rules.shorthand);
}

}  // namespace

const FieldDescriptor* field_at(std::string_view path) {
  const Descriptor* type = v1::Scenario::descriptor();
  const FieldDescriptor* field = nullptr;
  while (!path.empty()) {
    field = type == nullptr ? nullptr : type->FindFieldByName(take_step(path));
    if (field == nullptr) return nullptr;
    if (field->is_repeated()) take_step(path);
    type = message_of(field);
  }
  return field;
}

std::optional<double> number_at(const v1::Scenario& scenario, std::string_view path) {
  const FieldDescriptor* field = field_at(path);
  const Message* holder = field == nullptr ? nullptr : holder_of(scenario, path);
  return holder == nullptr ? std::nullopt : get_field(*holder, field);
}

v1::Unit unit_at(const v1::Scenario& scenario, std::string_view path) {
  const FieldDescriptor* field = field_at(path);
  if (field == nullptr) return v1::UNIT_NONE;
  const v1::Unit unit = rule_of(number_field_of(field)).unit();
  if (unit != v1::UNIT_ANY) return unit;
  const auto* quantity = dynamic_cast<const v1::Quantity*>(holder_of(scenario, path));
  return quantity == nullptr ? v1::UNIT_NONE : quantity->unit();
}

bool is_whole_number(const FieldDescriptor* field) {
  return number_field_of(field)->type() != FieldDescriptor::TYPE_DOUBLE;
}

void set_number(v1::Scenario& scenario, std::string_view path, double value) {
  const FieldDescriptor* field = field_at(path);
  if (Message* holder = field == nullptr ? nullptr : holder_of(scenario, path))
    set_field(*holder, field, value);
}

}  // namespace chokepoint
