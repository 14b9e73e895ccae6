#include "scenarios/loader/field_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "chokepoint/v1/values.pb.h"
#include "scenarios/loader/patterns.h"
#include "scenarios/loader/read_scalar.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/spellings.h"

namespace chokepoint {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;

std::string with_dashes(std::string text) {
  std::replace(text.begin(), text.end(), ' ', '-');
  return text;
}

// What a text refers to.
std::string referent(const v1::FieldRule& rule) {
  if (rule.refers_to() == v1::REFERENT_NONE) return "text";
  if (rule.refers_to() == v1::REFERENT_SIBLING) return "step";
  if (rule.refers_to() == v1::REFERENT_ANYTHING) return "name";
  return word_for(rule.refers_to());
}

// Without limits that are clear from the unit.
std::string limits_of(const v1::FieldRule& rule) {
  const bool is_share = rule.unit() == v1::UNIT_RATIO && rule.max() == 1;
  const bool is_open = !rule.has_max() || is_share;
  if (is_open && rule.min() == 0) return rule.above_min() ? "more than 0" : "";
  if (!is_open) return range_in_words(rule);
  v1::FieldRule open = rule;
  open.clear_max();
  return range_in_words(open);
}

std::string scalar_in_words(const FieldDescriptor* field, const v1::FieldRule& rule) {
  if (message_of(field) != nullptr) return "";
  if (!rule.one_of().empty()) return fmt::format("{}", fmt::join(rule.one_of(), ", "));
  switch (field->type()) {
    case FieldDescriptor::TYPE_BOOL:
      return "true or false";
    case FieldDescriptor::TYPE_ENUM:
      return fmt::format("{}", fmt::join(names_of_values(field->enum_type()), ", "));
    case FieldDescriptor::TYPE_STRING:
      return rule.unit() == v1::UNIT_INSTANT ? "date and time" : referent(rule);
    default:
      break;
  }
  std::string words = field->type() == FieldDescriptor::TYPE_DOUBLE ? "number" : "whole number";
  if (rule.unit() == v1::UNIT_RATIO && rule.max() > 1) {
    words = "factor";
  } else if (rule.unit() != v1::UNIT_NONE) {
    words = without_article(name_of(rule.unit()));
    if (rule.since_start()) words += " or time";
  }
  const std::string limits = limits_of(rule);
  return limits.empty() ? words : words + ", " + limits;
}

}  // namespace

std::string in_words(const Descriptor* type) {
  std::string words;
  for (const char letter : type->name()) {
    const bool is_capital = letter >= 'A' && letter <= 'Z';
    if (is_capital && !words.empty()) words += ' ';
    words += is_capital ? static_cast<char>(letter - 'A' + 'a') : letter;
  }
  return words;
}

std::string FieldWords::about(const FieldDescriptor* field) const {
  std::string text = comments_.of(field);
  if (field->type() != FieldDescriptor::TYPE_ENUM) return text;
  const EnumDescriptor* type = field->enum_type();
  for (int i = 1; i < type->value_count(); ++i) {
    const std::string of_value = comments_.of(type->value(i));
    if (!of_value.empty()) text += fmt::format(" {}: {}.", written(type->value(i)), of_value);
  }
  return text;
}

std::string FieldWords::default_of(const FieldDescriptor* field) {
  if (rule_of(field).required()) return "required";
  if (!rule_of(field).unset().empty()) return rule_of(field).unset();
  const bool is_switch = field->type() == FieldDescriptor::TYPE_BOOL;
  if (rule_of(field).default_().empty() && is_switch) return "false";
  // All its fields have defaults of their own.
  return rule_of(field).default_() == "{}" ? "" : rule_of(field).default_();
}

std::string FieldWords::values_of(const FieldDescriptor* field) const {
  const FieldDescriptor* inner = unwrapped(field);
  std::string words = scalar_in_words(inner, rule_of(inner));
  if (const Descriptor* settings = message_of(inner)) {
    words = in_words(settings);
    if (links_) words = fmt::format("[{}](#{})", words, with_dashes(words));
    if (settings == v1::Count::descriptor()) words += ", " + limits_of(rule_of(settings->field(0)));
  }
  if (has_names(field)) return words + " by name";
  const bool is_list = field->is_repeated() || inner->is_repeated();
  return is_list ? words + ", or a list" : words;
}

// Some messages have only one field and are always written in their short form: {down: [a, b]}.
const FieldDescriptor* FieldWords::unwrapped(const FieldDescriptor* field) {
  const Descriptor* type = message_of(field);
  if (type == nullptr || has_names(field)) return field;
  const MessageRules& rules = rules_of(type);
  const bool is_wrapper = rules.fields.size() == 1 && rules.shorthand != nullptr;
  return is_wrapper ? unwrapped(rules.shorthand) : field;
}

}  // namespace chokepoint
