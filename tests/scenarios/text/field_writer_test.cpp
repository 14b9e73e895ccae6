// The writer with each field that a scenario can have: the reader gets back what was written.
#include "scenarios/text/field_writer.h"

#include <google/protobuf/util/message_differencer.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/rules.h"

namespace chokepoint {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

void collect_written_messages(const Descriptor* type, std::vector<const Descriptor*>& found) {
  if (type == nullptr || std::ranges::count(found, type) > 0) return;
  found.push_back(type);
  for (const FieldDescriptor* field : rules_of(type).fields)
    collect_written_messages(message_of(field), found);
}

double number_within(const v1::FieldRule& rule) {
  const double least = rule.has_min() ? rule.min() : 0;
  return rule.has_max() && rule.max() < least + 3 ? (least + rule.max()) / 2 : least + 3;
}

std::string text_within(const v1::FieldRule& rule) {
  if (!rule.one_of().empty()) return *rule.one_of().rbegin();
  return rule.unit() == v1::UNIT_INSTANT ? "2026-05-07T23:20:00Z" : "some-name";
}

void give_value(Message& message, const FieldDescriptor* field);

// The least that the reader accepts.
void give_required_values(Message& message) {
  const MessageRules& rules = rules_of(message.GetDescriptor());
  if (auto* quantity = dynamic_cast<v1::Quantity*>(&message)) {
    quantity->set_value(3);
    return quantity->set_unit(v1::UNIT_DURATION);
  }
  message.Clear();
  std::ignore = load_message_text("{}", "defaults", message, "");
  const std::string& key = rule_of(message.GetDescriptor()).key();
  if (!key.empty()) give_value(message, message.GetDescriptor()->FindFieldByName(key));
  for (const FieldDescriptor* field : rules.fields) {
    if (rule_of(field).required() || field == rules.from || field == rules.to)
      give_value(message, field);
  }
  for (const auto* oneof : rules.required_oneofs) give_value(message, oneof->field(0));
}

void give_value(Message& message, const FieldDescriptor* field) {
  const auto& set = *message.GetReflection();
  const v1::FieldRule& rule = rule_of(field);
  const bool is_list = field->is_repeated();
  if (is_list) set.ClearField(&message, field);
  const auto whole = static_cast<unsigned>(number_within(rule));
  switch (field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_MESSAGE: {
      Message* inner =
          is_list ? set.AddMessage(&message, field) : set.MutableMessage(&message, field);
      if (!field->is_map()) return give_required_values(*inner);
      give_value(*inner, inner->GetDescriptor()->map_key());
      return give_value(*inner, inner->GetDescriptor()->map_value());
    }
    case FieldDescriptor::CPPTYPE_STRING:
      return is_list ? set.AddString(&message, field, text_within(rule))
                     : set.SetString(&message, field, text_within(rule));
    case FieldDescriptor::CPPTYPE_UINT32:
      return is_list ? set.AddUInt32(&message, field, whole)
                     : set.SetUInt32(&message, field, whole);
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return set.SetDouble(&message, field, number_within(rule));
    case FieldDescriptor::CPPTYPE_BOOL:
      return set.SetBool(&message, field, rule.default_() != "true");
    case FieldDescriptor::CPPTYPE_ENUM:
      return set.SetEnum(&message, field,
                         field->enum_type()->value(field->enum_type()->value_count() - 1));
    default:
      ADD_FAILURE() << "no value for " << field->full_name();
  }
}

TEST(FieldWriter, WritesEachFieldOfTheSchemaSoThatItIsReadBack) {
  std::vector<const Descriptor*> types;
  collect_written_messages(v1::Scenario::descriptor(), types);
  const FieldWriter writer("USD");
  int fields = 0;
  for (const Descriptor* type : types) {
    const Message& empty =
        *google::protobuf::MessageFactory::generated_factory()->GetPrototype(type);
    for (const FieldDescriptor* field : rules_of(type).fields) {
      if (field->name() == "format_version") continue;  // only ours is read
      SCOPED_TRACE(field->full_name());
      const std::unique_ptr<Message> written(empty.New());
      give_value(*written, field);
      const std::string text = writer.field(*written, field).line();
      ASSERT_NE(text, "null");

      // The other fields are missing, so the reader may complain about them.
      const std::unique_ptr<Message> read(empty.New());
      std::ignore = load_message_text(std::string(field->name()) + ": " + text, "field", *read, "");
      EXPECT_EQ(writer.field(*read, field).line(), text);
      ++fields;
    }
  }
  EXPECT_GT(fields, 300);
}

}  // namespace
}  // namespace chokepoint
