#include "cli/gameday/remote/stop_check.h"

namespace chokepoint::cli {

Status StopCheck::check(ControllerClient& client) {
  if (refusal_) return *refusal_;
  const Result<v1::MayContinueReply> reply = client.may_continue(request_);
  if (reply) request_.set_last_stop_at(reply->last_stop_at());
  if (reply || reply.error().code != Code::denied) return Ok{};
  return refusal_.emplace(reply.error());
}

Status StopCheck::check(const v1::ControllerAddress& address) {
  if (refusal_) return *refusal_;
  const auto client = ControllerClient::dial(address);
  return client ? check(**client) : Ok{};
}

}  // namespace chokepoint::cli
