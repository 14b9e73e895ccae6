#include "gameday/learn/parameter.h"

#include <fmt/format.h>

#include <string_view>
#include <vector>

#include "base/split.h"

namespace chokepoint::controller {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

Error refusal(const std::string& text, const std::string& why) {
  return {.message = fmt::format("--free: '{}' {}", text, why),
          .hint = "write PATH=FROM..TO, for example components.book.quorum.boot=100ms..10s"};
}

std::optional<double> number_of(const Message& message, const FieldDescriptor& field) {
  const auto& reflection = *message.GetReflection();
  if (field.is_repeated()) return std::nullopt;
  if (field.has_presence() && !reflection.HasField(message, &field)) return std::nullopt;
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return reflection.GetDouble(message, &field);
    case FieldDescriptor::CPPTYPE_UINT32:
      return reflection.GetUInt32(message, &field);
    case FieldDescriptor::CPPTYPE_UINT64:
      return static_cast<double>(reflection.GetUInt64(message, &field));
    default:
      return std::nullopt;
  }
}

// The single value that can be written for the whole message: that of its main field, or of both
// ends of a range.
std::optional<double> shorthand_of(const Message& message) {
  const auto* type = message.GetDescriptor();
  const v1::MessageRule& rule = type->options().GetExtension(v1::message_rule);
  const auto value_of = [&](const std::string& name) {
    const FieldDescriptor* field = type->FindFieldByName(name);
    return field == nullptr ? std::nullopt : number_of(message, *field);
  };
  if (rule.ends_size() < 2) return value_of(rule.shorthand());
  const std::optional<double> value = value_of(rule.ends(0));
  return value == value_of(rule.ends(1)) ? value : std::nullopt;
}

// The value of a map's entry; null if there is none of this key.
const Message* entry_of(const Message& message, const FieldDescriptor& map,
                        const std::string& key) {
  const auto& reflection = *message.GetReflection();
  for (int i = 0; i < reflection.FieldSize(message, &map); ++i) {
    const Message& entry = reflection.GetRepeatedMessage(message, &map, i);
    const auto* type = entry.GetDescriptor();
    if (entry.GetReflection()->GetString(entry, type->map_key()) != key) continue;
    if (type->map_value()->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE) return nullptr;
    return &entry.GetReflection()->GetMessage(entry, type->map_value());
  }
  return nullptr;
}

// The item of a list of names, such as a need; null if there is none of this name.
const Message* item_of(const Message& message, const FieldDescriptor& list,
                       const std::string& name) {
  const auto* type = list.message_type();
  const FieldDescriptor* key =
      type->FindFieldByName(type->options().GetExtension(v1::message_rule).key());
  const auto& reflection = *message.GetReflection();
  for (int i = 0; key != nullptr && i < reflection.FieldSize(message, &list); ++i) {
    const Message& item = reflection.GetRepeatedMessage(message, &list, i);
    if (item.GetReflection()->GetString(item, key) == name) return &item;
  }
  return nullptr;
}

}  // namespace

Result<FreeParameter> parse_parameter(const std::string& text) {
  const std::size_t equals = text.find('=');
  if (equals == 0 || equals == std::string::npos) return refusal(text, "names no path and range");
  const Result<Range> range = parse_range(text.substr(equals + 1));
  if (!range) return refusal(text, range.error().message);
  return FreeParameter{.path = text.substr(0, equals), .range = *range};
}

std::optional<double> number_at(const v1::Scenario& scenario, const std::string& path) {
  const Message* message = &scenario;
  const std::vector<std::string> parts = split_fields(path, '.');
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const FieldDescriptor* field = message->GetDescriptor()->FindFieldByName(parts[i]);
    if (field == nullptr) return std::nullopt;
    if (field->is_repeated() && field->message_type() != nullptr) {
      if (++i >= parts.size()) return std::nullopt;
      message = (field->is_map() ? entry_of : item_of)(*message, *field, parts[i]);
      if (message == nullptr) return std::nullopt;
      continue;
    }
    const bool is_last = i + 1 == parts.size();
    if (is_last && field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE) {
      return number_of(*message, *field);
    }
    if (field->is_repeated() || field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE ||
        !message->GetReflection()->HasField(*message, field)) {
      return std::nullopt;
    }
    message = &message->GetReflection()->GetMessage(*message, field);
    if (is_last) return shorthand_of(*message);
  }
  return std::nullopt;
}

}  // namespace chokepoint::controller
