#include "cli/render/json_text.h"

#include <google/protobuf/util/json_util.h>
#include <google/protobuf/wrappers.pb.h>

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/model/result_kinds.h"

namespace chokepoint::cli {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

bool is_plain(char c) {
  return c >= ' ' && c < '\x7f' && c != '"' && c != '\\' && c != '<' && c != '>';
}

class JsonText {
 public:
  void add(const Message& message) {
    const Reflection& reflection = *message.GetReflection();
    const auto& type = *message.GetDescriptor();
    // Only the outermost message says the kind and the format of the text.
    const std::string_view kind = text_.empty() ? kind_of_message(type.name()) : "";
    const FieldDescriptor* version =
        text_.empty() ? type.FindFieldByName(kFormatVersionKey) : nullptr;
    text_ += '{';
    bool is_first = kind.empty();
    if (!kind.empty()) text_.append("\"").append(kKindKey).append("\":\"").append(kind) += '"';
    for (int index = 0; index < type.field_count(); ++index) {
      const FieldDescriptor& field = *type.field(index);
      if (&field != version && field.has_presence() && !reflection.HasField(message, &field))
        continue;
      if (!std::exchange(is_first, false)) text_ += ',';
      text_.append("\"").append(field.name()).append("\":");
      if (&field == version) {
        add_number(kFormatVersion);
      } else if (field.is_map()) {
        add_map(message, field);
      } else if (field.is_repeated()) {
        add_list(message, field);
      } else {
        add_value(message, field);
      }
    }
    text_ += '}';
  }

  void add(std::string_view string) {
    if (std::ranges::all_of(string, is_plain)) {
      text_.append("\"").append(string).append("\"");
      return;
    }
    google::protobuf::StringValue escaped;
    escaped.set_value(std::string(string));
    std::string json;
    const auto status = google::protobuf::util::MessageToJsonString(escaped, &json);
    CHOKEPOINT_ASSERT(status.ok(), "a text has a JSON form");
    text_ += json;
  }

  std::string take() { return std::move(text_); }

 private:
  void add_map(const Message& message, const FieldDescriptor& field) {
    const FieldDescriptor& key = *field.message_type()->map_key();
    const FieldDescriptor& value = *field.message_type()->map_value();
    CHOKEPOINT_ASSERT(key.type() == FieldDescriptor::TYPE_STRING, "keys of the schema are names");
    std::vector<std::pair<std::string, const Message*>> entries;
    const Reflection& reflection = *message.GetReflection();
    for (int index = 0; index < reflection.FieldSize(message, &field); ++index) {
      const Message& entry = reflection.GetRepeatedMessage(message, &field, index);
      entries.emplace_back(entry.GetReflection()->GetString(entry, &key), &entry);
    }
    std::ranges::sort(entries);
    text_ += '{';
    for (const auto& [name, entry] : entries) {
      if (name != entries.front().first) text_ += ',';
      add(name);
      text_ += ':';
      add_value(*entry, value);
    }
    text_ += '}';
  }

  void add_list(const Message& message, const FieldDescriptor& field) {
    const Reflection& reflection = *message.GetReflection();
    const int size = reflection.FieldSize(message, &field);
    text_ += '[';
    for (int index = 0; index < size; ++index) {
      if (index > 0) text_ += ',';
      switch (field.cpp_type()) {
        case FieldDescriptor::CPPTYPE_DOUBLE:
          add(reflection.GetRepeatedDouble(message, &field, index));
          break;
        case FieldDescriptor::CPPTYPE_FLOAT:
          add(static_cast<double>(reflection.GetRepeatedFloat(message, &field, index)));
          break;
        case FieldDescriptor::CPPTYPE_UINT32:
          add_number(reflection.GetRepeatedUInt32(message, &field, index));
          break;
        case FieldDescriptor::CPPTYPE_ENUM:
          add(reflection.GetRepeatedEnum(message, &field, index)->name());
          break;
        case FieldDescriptor::CPPTYPE_STRING:
          add(reflection.GetRepeatedString(message, &field, index));
          break;
        case FieldDescriptor::CPPTYPE_MESSAGE:
          add(reflection.GetRepeatedMessage(message, &field, index));
          break;
        default:
          CHOKEPOINT_ASSERT(false, "lists of the schema have these types");
      }
    }
    text_ += ']';
  }

  void add_value(const Message& message, const FieldDescriptor& field) {
    const Reflection& reflection = *message.GetReflection();
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_DOUBLE:
        return add(reflection.GetDouble(message, &field));
      case FieldDescriptor::CPPTYPE_INT32:
        return add_number(reflection.GetInt32(message, &field));
      case FieldDescriptor::CPPTYPE_UINT32:
        return add_number(reflection.GetUInt32(message, &field));
      case FieldDescriptor::CPPTYPE_UINT64:  // more than a number of JavaScript holds
        text_ += '"';
        add_number(reflection.GetUInt64(message, &field));
        text_ += '"';
        return;
      case FieldDescriptor::CPPTYPE_BOOL:
        text_ += reflection.GetBool(message, &field) ? "true" : "false";
        return;
      case FieldDescriptor::CPPTYPE_ENUM:
        return add(reflection.GetEnum(message, &field)->name());
      case FieldDescriptor::CPPTYPE_STRING:
        return add(reflection.GetString(message, &field));
      case FieldDescriptor::CPPTYPE_MESSAGE:
        return add(reflection.GetMessage(message, &field));
      default:
        CHOKEPOINT_ASSERT(false, "fields of the schema have these types");
    }
  }

  template <class Number, class... Format>
  std::string_view digits(Number number, Format... format) {
    const auto end =
        std::to_chars(buffer_.data(), buffer_.data() + buffer_.size(), number, format...).ptr;
    return {buffer_.data(), static_cast<std::size_t>(end - buffer_.data())};
  }

  template <class Number>
  void add_number(Number number) {
    text_ += digits(number);
  }

  // 15 digits, or 17 when they say more.
  void add(double number) {
    if (!std::isfinite(number)) {
      return add(std::isnan(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity");
    }
    // Samples often repeat the value before them.
    if (const auto bits = std::bit_cast<std::uint64_t>(number); bits != last_bits_) {
      last_bits_ = bits;
      last_number_ = digits(number, std::chars_format::general, 15);
      double read = 0;
      std::from_chars(last_number_.data(), last_number_.data() + last_number_.size(), read);
      if (read != number) last_number_ = digits(number, std::chars_format::general, 17);
    }
    text_ += last_number_;
  }

  std::string text_;
  std::array<char, 32> buffer_{};
  std::uint64_t last_bits_ = 0;
  std::string last_number_ = "0";
};

}  // namespace

std::string json_text(const Message& message) {
  JsonText text;
  text.add(message);
  return text.take();
}

std::string json_text(std::string_view string) {
  JsonText text;
  text.add(string);
  return text.take();
}

}  // namespace chokepoint::cli
