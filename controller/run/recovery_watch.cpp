#include "controller/run/recovery_watch.h"

#include <algorithm>

#include "gameday/plan/watch.h"

namespace chokepoint::controller {

RecoveryWatch::RecoveryWatch(const v1::GameDayPlan& plan)
    : steady_s_(plan.deployment().guards().steady_before()),
      watch_after_s_(plan.deployment().guards().watch_after()),
      late_onset_s_(last_predicted_onset_s(plan)),
      limit_s_(recovery_limit_s(plan)) {
  for (const auto& [name, probe] : plan.deployment().probes()) {
    probed_[name].every_s = probe.every();
    to_confirm_s_ = std::max(to_confirm_s_, steady_s_ + probe.every() + probe.timeout());
  }
}

void RecoveryWatch::tested(const std::string& capability, double at_s, bool is_good,
                           bool has_overtaken) {
  Probed& probed = probed_[capability];
  double& last = is_good ? probed.last_success_s : probed.last_failure_s;
  last = std::max(last, at_s);
  if (is_good && !has_overtaken) probed.settled_s = std::max(probed.settled_s, at_s);
}

void RecoveryWatch::turned(const std::string& capability, double at_s, bool is_up) {
  Probed& probed = probed_[capability];
  probed.is_up = is_up;
  if (is_up) probed.up_since_s = at_s;
}

void RecoveryWatch::watch_for_stale_values(double max_age_s) {
  // Callers return to an ejected node after about this long, as Envoy does by default.
  constexpr double kUsualEjection = 30;
  for_stale_s_ = std::max(for_stale_s_, kUsualEjection + max_age_s);
}

void RecoveryWatch::arm() {
  for (auto& [name, probed] : probed_) probed.has_failed_before = probed.last_failure_s > kLongAgo;
}

void RecoveryWatch::begin(double at_s) {
  if (!reverted_s_) reverted_s_ = at_s;
}

// Only a test that began after the revert counts: the earlier ones may be the last before a hang.
// And no test may still wait for a lost replica while the others answer.
bool RecoveryWatch::is_back(const Probed& probed) const {
  const double since_s = std::max(probed.up_since_s, probed.last_failure_s + probed.every_s);
  return probed.is_up && !probed.is_failing() && probed.settled_s >= reverted_s_.value_or(0) &&
         probed.settled_s + probed.every_s >= since_s + steady_s_;
}

bool RecoveryWatch::is_over(double at_s, bool is_aborted) const {
  const double reverted_s = reverted_s_.value_or(at_s);
  const double earliest_s =
      is_aborted ? reverted_s : std::max(reverted_s, late_onset_s_) + watch_after_s_ + for_stale_s_;
  if (at_s < earliest_s) return false;
  if (std::ranges::all_of(probed_, [&](const auto& one) { return is_back(one.second); })) {
    return true;
  }
  const bool is_down = std::ranges::any_of(
      probed_, [](const auto& one) { return !one.second.is_up && one.second.is_failing(); });
  return at_s >= std::max(earliest_s, reverted_s + limit_s_) + (is_down ? 0 : to_confirm_s_);
}

std::optional<v1::Recovery> RecoveryWatch::result(double at_s) const {
  const double reverted_s = reverted_s_.value_or(at_s);
  const bool had_time = at_s >= reverted_s + limit_s_ + to_confirm_s_;
  v1::Recovery recovery;
  recovery.set_watched_s(at_s - reverted_s);
  bool are_all_back = true;
  double back_s = reverted_s;
  for (const auto& [name, probed] : probed_) {
    back_s = std::max(back_s, probed.up_since_s);
    if (is_back(probed)) continue;
    are_all_back = false;
    if (!had_time && !probed.is_failing()) continue;
    recovery.add_not_back(name);
    if (probed.has_failed_before) recovery.add_failed_before(name);
  }
  if (!are_all_back) return recovery.not_back().empty() ? std::nullopt : std::optional(recovery);
  recovery.set_users_are_back(true);
  recovery.set_back_after_s(back_s - reverted_s);
  return recovery;
}

}  // namespace chokepoint::controller
