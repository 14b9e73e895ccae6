#include "controller/run/stop_log.h"

#include <fmt/format.h>

#include "base/wall_clock.h"

namespace chokepoint::controller {

void StopLog::add_stop(const std::string& reason) {
  const std::lock_guard lock(mutex_);
  last_stop_at_ = seconds_since_1970();
  last_stop_reason_ = reason;
}

void StopLog::add_abort(const std::string& id, const std::string& reason) {
  const std::lock_guard lock(mutex_);
  abort_reasons_.emplace(id, reason);
}

double StopLog::last_stop_at() const {
  const std::lock_guard lock(mutex_);
  return last_stop_at_;
}

Result<v1::MayContinueReply> StopLog::check(const v1::MayContinueRequest& request) const {
  const std::lock_guard lock(mutex_);
  if (request.has_last_stop_at() && last_stop_at_ != 0 && last_stop_at_ != request.last_stop_at())
    return Error{.code = Code::denied, .message = last_stop_reason_};
  for (const std::string& id : request.ids()) {
    if (const auto found = abort_reasons_.find(id); found != abort_reasons_.end())
      return Error{.code = Code::denied, .message = fmt::format("{}: {}", id, found->second)};
  }
  v1::MayContinueReply reply;
  reply.set_last_stop_at(last_stop_at_);
  return reply;
}

}  // namespace chokepoint::controller
