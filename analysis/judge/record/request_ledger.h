#pragma once
// What became of the requests of one capability, by time. A run's test requests are among them, and
// so are the tests of a game day's probe. A stored record yields what it has.

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/ledger.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

struct TimeSpan {
  double from_s = 0;
  double to_s = 0;
};

// The standard error of a simulated lost time, whose requests are `resolution_s` apart.
double error_of_lost_time(double lost_s, double resolution_s);

// What a record does not say about a probe.
struct ProbeSchedule {
  double every_s = 0;     // 0: as often as before the first fault
  bool has_ended = true;  // false: missing tests may still be waiting for their answers
};

// Keeps a reference to the record.
class RequestLedger {
 public:
  // The requests that ended in one sample.
  struct Entry {
    double ended = 0;
    double failed = 0;  // with the falsely answered ones
    double slow = 0;    // with those that timed out
    double timed_out = 0;
    double timed = 0;  // that count for a `p95`: all but those that failed quickly
    double p95_s = 0;
  };

  // With `p95_s`, the stated limit, a record without `too_slow` yields a lower bound for `slow`.
  RequestLedger(const v1::RunRecord& record, const std::string& capability,
                std::optional<double> p95_s = {});

  std::size_t size() const;
  Entry entry(std::size_t sample) const;
  double start_of(std::size_t sample) const { return static_cast<double>(sample) * step_s_; }

  // The share that is failed, falsely answered or gone, in the samples that overlap this time.
  double lost_share(TimeSpan span) const;
  // That share, integrated over the whole record: see RequestAccount. Absent without any request.
  std::optional<double> lost_s(const ProbeSchedule& probe = {}) const;
  // Its parts, by sample.
  std::vector<double> lost_by_sample() const;
  // The largest p95 of any sample that has enough answers for one, or else that of the whole run.
  double largest_p95(bool with_timeouts = true) const;

  // The time between two tests of a healthy system's probe; 0 if the samples do not show it.
  double usual_test_interval_s() const;

  // The measures of the whole run count only the requests that users made.
  bool has_stand_ins() const { return !tested_.empty() || !gone_.empty(); }
  bool has_timeouts() const { return !timed_out_.empty(); }
  bool ends_with_users_gone() const;

  // See RequestAccount.
  double resolution_s() const;
  // Without its outages.
  v1::RequestAccount account() const;

 private:
  using Values = std::span<const double>;

  std::optional<double> measure(std::string_view name) const;
  double slow_successes(std::size_t sample) const;
  double lost_share(std::size_t first, std::size_t end) const;
  // probe_time.cpp
  std::optional<double> lost_s_of_probe(const ProbeSchedule& probe) const;

  const v1::RunRecord& record_;
  std::string capability_;
  std::optional<double> p95_s_;
  double step_s_;
  // The columns; empty if the record lacks one.
  Values requested_, succeeded_, failed_, false_answers_, gone_, too_slow_, timed_out_;
  Values tested_, tests_failed_, tests_slow_, medians_, tails_, ended_tails_;
};

}  // namespace chokepoint::sim
