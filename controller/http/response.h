#pragma once
// Makes responses.

#include <google/protobuf/message.h>

#include <string>

#include "base/result.h"
#include "controller/http/request.h"

namespace chokepoint::controller {

// With the names of the schema.
std::string json_of(const google::protobuf::Message& message);

// The message and the hint as text, and the status that fits.
Response refusal(const Error& error);

template <class Message>
Response json_response(const Result<Message>& result) {
  if (!result) return refusal(result.error());
  return {.type = "application/json", .content = json_of(*result)};
}

}  // namespace chokepoint::controller
