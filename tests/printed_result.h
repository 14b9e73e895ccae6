#pragma once
// Reads what a command printed with --json.

#include <google/protobuf/util/json_util.h>

#include <string>

#include "scenarios/model/result_kinds.h"

namespace chokepoint {

// Fails for any key that the schema lacks, except the `kind` of this type of message.
inline auto parse_printed(std::string json, google::protobuf::Message* message) {
  const std::string kind(kind_of_message(message->GetDescriptor()->name()));
  const std::string start = R"({"kind":")" + kind + "\",";
  if (json.starts_with(start)) json.replace(0, start.size(), "{");
  return google::protobuf::util::JsonStringToMessage(json, message);
}

}  // namespace chokepoint
