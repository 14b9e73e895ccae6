#include "controller/http/response.h"

#include <google/protobuf/util/json_util.h>

namespace chokepoint::controller {
namespace {

int status_of_code(Code code) {
  switch (code) {
    case Code::denied:
      return 403;
    case Code::not_found:
      return 404;
    case Code::conflict:
      return 409;
    case Code::invalid_input:
      return 400;
    case Code::unavailable:
    case Code::timed_out:
    case Code::not_reverted:
      return 503;
  }
  return 500;
}

}  // namespace

std::string json_of(const google::protobuf::Message& message) {
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  options.always_print_primitive_fields = true;
  std::string json;
  (void)google::protobuf::util::MessageToJsonString(message, &json, options);
  return json;
}

Response refusal(const Error& error) {
  return {.status = status_of_code(error.code),
          .content = error.message + "\n" + (error.hint.empty() ? "" : error.hint + "\n")};
}

}  // namespace chokepoint::controller
