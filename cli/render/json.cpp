#include "cli/render/json.h"

#include "analysis/judge/course.h"
#include "cli/render/json_text.h"

namespace chokepoint::cli {
namespace {

// A message a line.
template <class Message, class Print>
std::string array(const std::vector<Message>& messages, Print line_of) {
  std::string text = "[";
  for (const Message& message : messages) {
    if (text.size() > 1) text += ",";
    text += "\n" + line_of(message);
    text.pop_back();
  }
  return text + "\n]\n";
}

}  // namespace

std::string error_json(std::string_view message) {
  return "{\"error\":" + json_text(message) + "}";
}

// JSON has line breaks only between its tokens.
std::string json_line(std::string json) {
  std::erase(json, '\n');
  return json + "\n";
}

std::string message_json(const google::protobuf::Message& message) {
  return json_text(message) + "\n";
}

std::string plan_json(const v1::GameDayPlan& plan) { return message_json(plan); }

std::string record_json(const v1::RunRecord& record) {
  v1::RunRecord assessed = record;
  *assessed.mutable_findings() = findings::assess_with_course(record);
  return message_json(assessed);
}

std::string records_json(const std::vector<v1::RunRecord>& records) {
  return array(records, record_json);
}

std::string reports_json(const std::vector<v1::SearchReport>& reports) {
  return array(reports, message_json);
}

std::string events_jsonl(const v1::RunRecord& record) {
  std::string text;
  for (const v1::Event& event : record.events()) text += json_text(event) + "\n";
  return text;
}

}  // namespace chokepoint::cli
