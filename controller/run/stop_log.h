#pragma once
// The stops and aborts that people have requested since the controller started. A command that
// plays several game days asks for them, because a request between two of its game days aborts
// nothing, and a stop may be lifted before the next one. Thread rule: any thread.

#include <map>
#include <mutex>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/game_days.pb.h"

namespace chokepoint::controller {

class StopLog {
 public:
  // `reason` says who asked, and why.
  void add_stop(const std::string& reason);
  void add_abort(const std::string& id, const std::string& reason);

  // Seconds since 1970; 0 before the first stop.
  double last_stop_at() const;

  // Errors (denied): a stop that the caller has not seen, or an abort of one of its game days.
  Result<v1::MayContinueReply> check(const v1::MayContinueRequest& request) const;

 private:
  mutable std::mutex mutex_;
  double last_stop_at_ = 0;
  std::string last_stop_reason_;
  std::map<std::string, std::string> abort_reasons_;  // by game day
};

}  // namespace chokepoint::controller
