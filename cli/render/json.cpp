#include "cli/render/json.h"

#include "analysis/judge/course.h"
#include "cli/render/json_text.h"

namespace chokepoint::cli {
namespace {

std::string result_json(const google::protobuf::Message& message) { return json_text(message); }

std::string result_json(v1::RunRecord record) {
  *record.mutable_findings() = findings::assess_with_course(record);
  return json_text(record);
}

// A message a line.
template <class Message>
std::string array(const std::vector<Message>& messages) {
  std::string text = "[";
  for (const Message& message : messages) {
    if (text.size() > 1) text += ",";
    text += "\n" + result_json(message);
  }
  return text + "\n]\n";
}

}  // namespace

std::string error_json(std::string_view message) {
  return "{\"error\":" + json_text(message) + "}";
}

std::string message_json(const google::protobuf::Message& message) {
  return result_json(message) + "\n";
}

std::string plan_json(const v1::GameDayPlan& plan) { return message_json(plan); }

std::string record_json(const v1::RunRecord& record) { return result_json(record) + "\n"; }

std::string records_json(const std::vector<v1::RunRecord>& records) { return array(records); }

std::string reports_json(const std::vector<v1::SearchReport>& reports) { return array(reports); }

std::string events_jsonl(const v1::RunRecord& record) {
  std::string text;
  for (const v1::Event& event : record.events()) text += json_text(event) + "\n";
  return text;
}

}  // namespace chokepoint::cli
