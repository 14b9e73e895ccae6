#include "scenarios/text/field_writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <vector>

#include "chokepoint/v1/values.pb.h"
#include "scenarios/loader/rules.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {
namespace {

bool reads_as(const std::string& text, v1::Unit unit, double value) {
  const Result<Number> number = parse_quantity(text, unit);
  return number && std::abs(number->value - value) <= 1e-12 * std::abs(value);
}

// Falls back to the base unit where the usual form would round.
std::string exact_quantity(double value, v1::Unit unit, const std::string& currency) {
  std::string usual = format_quantity(value, unit, currency.empty() ? "USD" : currency);
  if (reads_as(usual, unit, value)) return usual;
  for (const char* base : {"", "s", "/s", "x", "B", "B/s", "degC", "degC/s", currency.c_str()}) {
    std::string exact = fmt::format("{}{}", value, base);
    if (reads_as(exact, unit, value)) return exact;
  }
  return usual;
}

// Whether the loader would fill in this value, whose text is `text`.
bool is_default_value(const FieldWriter::Message& parent, const FieldWriter::Field* field,
                      const std::string& text) {
  const v1::FieldRule& rule = rule_of(field);
  if (text == "null" || text == rule.default_()) return true;
  if (field->is_repeated()) return false;
  if (text == "{}") return !rule.default_().empty();
  if (rule.default_().empty()) {
    return !rule.required() && !parent.GetReflection()->HasField(parent, field);
  }
  return field->cpp_type() == FieldWriter::Field::CPPTYPE_DOUBLE &&
         reads_as(rule.default_(), rule.unit(), parent.GetReflection()->GetDouble(parent, field));
}

}  // namespace

Yaml FieldWriter::message(const Message& value, const Message* previous) const {
  if (const auto* quantity = dynamic_cast<const v1::Quantity*>(&value)) {
    return Yaml::literal(exact_quantity(quantity->value(), quantity->unit(), currency_));
  }
  const MessageRules& rules = rules_of(value.GetDescriptor());
  bool is_range = rules.from != nullptr;
  for (const Field* other : rules.fields) {
    if (other == rules.from || other == rules.to) continue;
    is_range = is_range && !value.GetReflection()->HasField(value, other);
  }
  if (!is_range) return mapping(value, previous);
  const auto* count = dynamic_cast<const v1::Count*>(&value);
  const std::string from = field(value, rules.from).line();
  const std::string to = field(value, rules.to).line();
  const bool is_one = from == to && (count == nullptr || !count->is_fixed_group());
  return Yaml::literal(is_one ? from : from + ".." + to);
}

Yaml FieldWriter::mapping(const Message& value, const Message* previous) const {
  const MessageRules& rules = rules_of(value.GetDescriptor());
  Yaml entries = Yaml::map();
  std::optional<Yaml> shorthand;
  for (const Field* one : rules.fields) {
    if (one->name() == rule_of(value.GetDescriptor()).key()) continue;
    const auto is_set = [&](const Field* other) {
      return value.GetReflection()->HasField(value, other);
    };
    if (std::ranges::any_of(substitutes_of(one), is_set)) continue;  // the loader has derived it
    const Yaml yaml = field(value, one, previous);
    const std::string text = yaml.line();
    const bool is_changed =
        previous != nullptr && field(value, one).line() != field(*previous, one).line();
    if (!is_changed && is_default_value(value, one, text)) continue;
    const bool is_short = one == rules.shorthand && !text.starts_with('{') && text != "null";
    shorthand = is_short && entries.empty() ? std::optional(yaml) : std::nullopt;
    entries.add(one->name(), yaml);
  }
  return shorthand.value_or(entries);
}

Yaml FieldWriter::named(const std::string& name, const Message& settings) const {
  const Yaml value = message(settings);
  return value.line() == "{}" ? Yaml(name) : Yaml::pair(name, value);
}

Yaml FieldWriter::list(const Message& parent, const Field* field) const {
  const auto& reflection = *parent.GetReflection();
  const Field* key = name_field_of(field);
  std::vector<Yaml> items;
  for (int index = 0; index < reflection.FieldSize(parent, field); ++index) {
    if (field->cpp_type() == Field::CPPTYPE_STRING) {
      items.emplace_back(reflection.GetRepeatedString(parent, field, index));
      continue;
    }
    if (field->cpp_type() == Field::CPPTYPE_UINT32) {
      items.emplace_back(reflection.GetRepeatedUInt32(parent, field, index));
      continue;
    }
    const Message& item = reflection.GetRepeatedMessage(parent, field, index);
    items.push_back(key == nullptr ? message(item)
                                   : named(item.GetReflection()->GetString(item, key), item));
  }
  if (items.empty()) return {};
  if (items.size() == 1 && items[0].line().find_first_of(":{") == std::string::npos)
    return items[0];
  return Yaml::list(items);
}

Yaml FieldWriter::map(const Message& parent, const Field* field) const {
  const auto& reflection = *parent.GetReflection();
  const google::protobuf::Descriptor* type = field->message_type();
  std::map<std::string, Yaml> sorted;
  for (int index = 0; index < reflection.FieldSize(parent, field); ++index) {
    const Message& entry = reflection.GetRepeatedMessage(parent, field, index);
    sorted[entry.GetReflection()->GetString(entry, type->map_key())] =
        this->field(entry, type->map_value());
  }
  if (sorted.empty()) return {};
  Yaml entries = Yaml::map();
  for (const auto& [name, value] : sorted) entries.add(name, value);
  return entries;
}

Yaml FieldWriter::field(const Message& parent, const Field* field, const Message* previous) const {
  const auto& reflection = *parent.GetReflection();
  if (field->is_repeated()) return field->is_map() ? map(parent, field) : list(parent, field);
  if (field->has_presence() && !reflection.HasField(parent, field)) return {};
  switch (field->cpp_type()) {
    case Field::CPPTYPE_MESSAGE: {
      const bool existed = previous != nullptr && reflection.HasField(*previous, field);
      return message(reflection.GetMessage(parent, field),
                     existed ? &reflection.GetMessage(*previous, field) : nullptr);
    }
    case Field::CPPTYPE_DOUBLE:
      return Yaml::literal(
          exact_quantity(reflection.GetDouble(parent, field), rule_of(field).unit(), currency_));
    case Field::CPPTYPE_UINT32:
      return reflection.GetUInt32(parent, field);
    case Field::CPPTYPE_BOOL:
      return reflection.GetBool(parent, field);
    case Field::CPPTYPE_ENUM:
      return written(reflection.GetEnum(parent, field));
    default: {
      const std::string text = reflection.GetString(parent, field);
      return text.empty() ? Yaml() : Yaml(text);
    }
  }
}

}  // namespace chokepoint
