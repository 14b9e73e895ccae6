#pragma once
// Whether users are back after the last revert, and when the probes may stop. It has no clock: all
// times are seconds of the game day. Thread rule: one thread.

#include <limits>
#include <map>
#include <optional>
#include <string>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

class RecoveryWatch {
 public:
  explicit RecoveryWatch(const v1::GameDayPlan& plan);

  // For all tests and changes of a game day, dated by the start of the test, in any order of tests.
  void tested(const std::string& capability, double at_s, bool is_good, bool has_overtaken = false);
  void turned(const std::string& capability, double at_s, bool is_up);

  // For a probe that sees stale values only after this age.
  void watch_for_stale_values(double max_age_s);

  // The steady state is confirmed, and the first fault may follow.
  void arm();

  // The last fault is reverted. Only the first call counts.
  void begin(double at_s);
  std::optional<double> reverted_s() const { return reverted_s_; }
  bool has_begun() const { return reverted_s_.has_value(); }

  // The rest needs begin(). Users are back, or the limit is reached. Unless the game day is
  // aborted, the watch first looks for late harm.
  bool is_over(double at_s, bool is_aborted) const;
  // Absent if the watch was cut short while no capability failed.
  std::optional<v1::Recovery> result(double at_s) const;

 private:
  static constexpr double kLongAgo = -std::numeric_limits<double>::infinity();

  struct Probed {
    double every_s = 0;
    bool is_up = false;
    bool has_failed_before = false;  // the first fault
    double up_since_s = kLongAgo;
    double last_failure_s = kLongAgo;
    double last_success_s = kLongAgo;
    double settled_s = kLongAgo;  // of the last success that left no earlier test waiting

    bool is_failing() const { return last_success_s <= last_failure_s; }
  };

  bool is_back(const Probed& probed) const;

  double steady_s_;
  double watch_after_s_;
  double for_stale_s_ = 0;  // adds to it
  double late_onset_s_;
  double limit_s_;
  double to_confirm_s_ = 0;  // for a capability that comes back at the limit
  std::map<std::string, Probed> probed_;
  std::optional<double> reverted_s_;
};

}  // namespace chokepoint::controller
