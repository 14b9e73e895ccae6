#pragma once
// The entry for stored results in JSON. It finds their kind and release, and applies the steps of
// release_steps.h, so that the code behind it sees only today's form.

#include <google/protobuf/message.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/game_day.pb.h"

namespace chokepoint::upgrade {

struct StoredResult {
  std::string_view kind;
  std::unique_ptr<google::protobuf::Message> message;  // null for a kind without a message

  // Null for another kind.
  template <class Message>
  Message* as() const {
    return dynamic_cast<Message*>(message.get());
  }
};

Error damaged_result_error(const std::string& name, std::string_view kind);

// Whether the text is a result of any release, or a list of them.
bool is_result(const std::string& json);

struct ReadOptions {
  // The type of a result that does not state its kind. Without it, the keys decide.
  const google::protobuf::Descriptor* expected = nullptr;
  // The last step for a result of an earlier release: what only the judge can add.
  void (*complete)(google::protobuf::Message& result) = nullptr;
};

// The result, or each one of a list. Keys of a newer program are ignored.
// Errors: no result or a damaged one (Code::invalid_input), a newer format (Code::conflict).
Result<std::vector<StoredResult>> read_results(const std::string& json, const std::string& name,
                                               const ReadOptions& options);

// A plan without any step, because its hash covers what was written. It is empty if the text is no
// plan. Errors: a newer format, or a plan that can no longer be started.
Result<v1::GameDayPlan> read_plan_to_start(const std::string& json, const std::string& name);

}  // namespace chokepoint::upgrade
