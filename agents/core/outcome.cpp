#include "agents/core/outcome.h"

namespace chokepoint::agents {
namespace {

v1::OutcomeCode code_of(Code code) {
  switch (code) {
    case Code::invalid_input:
      return v1::OUTCOME_CODE_INVALID_INPUT;
    case Code::not_found:
      return v1::OUTCOME_CODE_NOT_FOUND;
    case Code::conflict:
      return v1::OUTCOME_CODE_CONFLICT;
    case Code::denied:
      return v1::OUTCOME_CODE_DENIED;
    case Code::unavailable:
      return v1::OUTCOME_CODE_UNAVAILABLE;
    case Code::timed_out:
      return v1::OUTCOME_CODE_TIMED_OUT;
    case Code::not_reverted:
      return v1::OUTCOME_CODE_NOT_REVERTED;
  }
  return v1::OUTCOME_CODE_UNSPECIFIED;
}

Code code_in(v1::OutcomeCode code) {
  for (const Code one : {Code::invalid_input, Code::not_found, Code::denied, Code::unavailable,
                         Code::timed_out, Code::not_reverted}) {
    if (code_of(one) == code) return one;
  }
  return Code::conflict;
}

}  // namespace

v1::OrderOutcome outcome_of(const Error& error) {
  v1::OrderOutcome outcome;
  outcome.set_code(code_of(error.code));
  outcome.set_message(error.message);
  outcome.set_hint(error.hint);
  outcome.set_seen(error.code == Code::not_reverted ? v1::SIGHT_UNKNOWN : v1::SIGHT_BASELINE);
  return outcome;
}

v1::OrderOutcome done() {
  v1::OrderOutcome outcome;
  outcome.set_code(v1::OUTCOME_CODE_DONE);
  return outcome;
}

v1::OrderOutcome planned(const std::string& object, const std::vector<std::string>& plan,
                         double bytes) {
  v1::OrderOutcome outcome = done();
  outcome.set_object(object);
  outcome.set_bytes(bytes);
  for (const std::string& line : plan) outcome.add_plan(line);
  return outcome;
}

v1::OrderOutcome ended(const Error& why) {
  v1::OrderOutcome outcome = outcome_of(why);
  outcome.set_code(v1::OUTCOME_CODE_ENDED);
  return outcome;
}

v1::OrderOutcome pending(const std::string& why) {
  v1::OrderOutcome outcome = outcome_of({.code = Code::not_reverted, .message = why});
  outcome.set_code(v1::OUTCOME_CODE_PENDING);
  return outcome;
}

Status status_of(const v1::OrderOutcome& outcome) {
  if (outcome.code() == v1::OUTCOME_CODE_DONE) return Ok{};
  return Error{
      .code = code_in(outcome.code()), .message = outcome.message(), .hint = outcome.hint()};
}

v1::Sight sight_of(Seen seen) {
  switch (seen) {
    case Seen::baseline:
      return v1::SIGHT_BASELINE;
    case Seen::injected:
      return v1::SIGHT_INJECTED;
    case Seen::unknown:
      return v1::SIGHT_UNKNOWN;
  }
  return v1::SIGHT_UNKNOWN;
}

Seen seen_in(v1::Sight sight) {
  return sight == v1::SIGHT_BASELINE   ? Seen::baseline
         : sight == v1::SIGHT_INJECTED ? Seen::injected
                                       : Seen::unknown;
}

}  // namespace chokepoint::agents
