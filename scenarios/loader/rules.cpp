#include "scenarios/loader/rules.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <map>

namespace chokepoint {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::EnumValueDescriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::OneofDescriptor;

const v1::FieldRule& rule_of(const FieldDescriptor* field) {
  return field->options().GetExtension(v1::rule);
}

const v1::MessageRule& rule_of(const Descriptor* message) {
  return message->options().GetExtension(v1::message_rule);
}

const OneofDescriptor* oneof_of(const FieldDescriptor* field) {
  return field->real_containing_oneof();
}

const Descriptor* message_of(const FieldDescriptor* field) {
  const FieldDescriptor* value = field->is_map() ? field->message_type()->map_value() : field;
  return value->type() == FieldDescriptor::TYPE_MESSAGE ? value->message_type() : nullptr;
}

const FieldDescriptor* name_field_of(const FieldDescriptor* field) {
  if (!field->is_repeated() || field->is_map()) return nullptr;
  const Descriptor* type = message_of(field);
  return type == nullptr ? nullptr : type->FindFieldByName(rule_of(type).key());
}

bool has_names(const FieldDescriptor* field) {
  return field->is_map() || name_field_of(field) != nullptr;
}

const v1::FieldRule& rule_of_names(const FieldDescriptor* field) {
  const FieldDescriptor* name = name_field_of(field);
  return rule_of(name == nullptr ? field : name);
}

bool excludes(const FieldDescriptor* one, const FieldDescriptor* other) {
  const auto& names = rule_of(one).excludes();
  return std::find(names.begin(), names.end(), other->name()) != names.end();
}

std::vector<const FieldDescriptor*> substitutes_of(const FieldDescriptor* field) {
  std::vector<const FieldDescriptor*> found;
  if (!rule_of(field).required()) return found;
  for (const std::string& name : rule_of(field).excludes()) {
    const FieldDescriptor* other = field->containing_type()->FindFieldByName(name);
    if (excludes(other, field)) found.push_back(other);
  }
  return found;
}

std::string written(const EnumValueDescriptor* value) {
  // PAST_LIMIT_CRASH of PastLimit is crash.
  const std::string& type = value->type()->name();
  const auto words =
      std::count_if(type.begin(), type.end(), [](unsigned char c) { return std::isupper(c) != 0; });
  std::string name = value->name().substr(type.size() + static_cast<std::size_t>(words));
  boost::to_lower(name);
  return name;
}

std::vector<std::string> names_of_values(const EnumDescriptor* type) {
  std::vector<std::string> names;
  for (int i = 1; i < type->value_count(); ++i) names.push_back(written(type->value(i)));
  return names;
}

const FieldDescriptor* MessageRules::find(std::string_view name) const {
  const auto found = by_name.find(name);
  return found == by_name.end() ? nullptr : found->second;
}

const MessageRules& rules_of(const Descriptor* message) {
  thread_local std::map<const Descriptor*, MessageRules> known;
  const auto [at, is_new] = known.try_emplace(message);
  MessageRules& rules = at->second;
  if (!is_new) return rules;
  const v1::MessageRule& rule = rule_of(message);
  for (int i = 0; i < message->field_count(); ++i) {
    const FieldDescriptor* field = message->field(i);
    if (rule_of(field).filled_in() || field->name() == rule.key()) continue;
    rules.by_name.emplace(field->name(), field);
    rules.fields.push_back(field);
    rules.names.push_back(field->name());
  }
  rules.shorthand = rules.find(rule.shorthand());
  if (rule.ends_size() == 2) {
    rules.from = rules.find(rule.ends(0));
    rules.to = rules.find(rule.ends(1));
  }
  if (rule.any_key_size() == 2) {
    rules.any_key = rules.find(rule.any_key(0));
    rules.any_value = rules.find(rule.any_key(1));
  }
  for (int i = 0; i < message->real_oneof_decl_count(); ++i) {
    const OneofDescriptor* oneof = message->oneof_decl(i);
    if (oneof->options().GetExtension(v1::one_required)) rules.required_oneofs.push_back(oneof);
  }
  return rules;
}

}  // namespace chokepoint
