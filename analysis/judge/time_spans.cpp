#include "analysis/judge/time_spans.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <span>
#include <string_view>

#include "analysis/judge/record/thresholds.h"

namespace chokepoint::sim {
namespace {

std::span<const double> samples_of(const v1::RunRecord& record, const std::string& capability,
                                   std::string_view metric) {
  for (const v1::Column& column : record.samples().columns()) {
    if (column.scope() == "capability" && column.subject() == capability &&
        column.metric() == metric)
      return {column.values().data(), static_cast<std::size_t>(column.values_size())};
  }
  return {};
}

double measure_of_run(const v1::RunRecord& record, const std::string& capability,
                      std::string_view name) {
  for (const v1::Measure& one : record.measures()) {
    if (one.scope() == "capability" && one.subject() == capability && one.name() == name)
      return one.value();
  }
  return 0;
}

// Judges the slow requests of one capability's ledger.
class Answers {
 public:
  Answers(const v1::RunRecord& record, const std::string& capability, double limit_s)
      : requests_(record, capability, limit_s),
        step_(record.samples().step_s()),
        limit_s_(limit_s),
        is_drawn_(!record.has_game_day()) {}

  // If too many in this time are slow: the largest p95 of its samples.
  std::optional<double> missed_p95(TimeSpan span) const {
    double earlier = 0;
    double earlier_slow = 0;
    double sampled = 0;  // in the samples that overlap the time
    double slow = 0;
    double within = 0;
    double ended = 0;
    double largest = limit_s_;
    for (std::size_t i = 0; i < size() && start(i) < span.to_s; ++i) {
      const RequestLedger::Entry one = requests_.entry(i);
      const double overlap = std::min(start(i + 1), span.to_s) - std::max(start(i), span.from_s);
      (overlap > 0 ? sampled : earlier) += one.timed;
      (overlap > 0 ? slow : earlier_slow) += one.slow;
      if (overlap <= 0) continue;
      within += one.timed * overlap / step_;
      ended += one.ended;
      largest = std::max(largest, one.p95_s);
    }
    // Quick errors do not count, so one slow request in an outage would be the whole percentile.
    if (slow <= 1 && slow <= kSlowShare * ended) return std::nullopt;
    // A sample can be longer than a fault. Its slow answers beyond the usual ones are the fault's.
    const double usual = earlier > 0 ? earlier_slow / earlier : 0;
    const bool is_missed = slow - usual * (sampled - within) > kSlowShare * within &&
                           is_beyond_chance(slow, sampled, earlier_slow, earlier);
    return is_missed ? std::optional(largest) : std::nullopt;
  }

  // The end of the last sample that misses the limit and begins before this time; 0 without one.
  double slow_until(double time) const {
    double until = 0;
    for (std::size_t i = 0; i < size() && start(i) < time; ++i) {
      if (is_slow(i)) until = start(i + 1);
    }
    return until;
  }

  std::size_t size() const { return requests_.size(); }
  bool is_slow(std::size_t i) const {
    const RequestLedger::Entry one = requests_.entry(i);
    return one.slow > kSlowShare * one.timed;
  }

 private:
  // A simulated system near its limit exceeds it by chance in some short times. The earlier share
  // has a sampling error too, and excuses no more than the limit. What a probe has seen always
  // counts.
  bool is_beyond_chance(double slow, double all, double earlier_slow, double earlier) const {
    if (!is_drawn_ || earlier <= 0) return true;
    const double expected = all * std::min(kSlowShare, earlier_slow / earlier);
    return slow > expected + (kStandardErrors * std::sqrt(expected * (1 + (all / earlier))));
  }

  double start(std::size_t i) const { return requests_.start_of(i); }

  RequestLedger requests_;
  double step_;
  double limit_s_;
  bool is_drawn_;
};

}  // namespace

TimeSpan span_of_faults(const v1::RunRecord& record, double margin_s) {
  std::optional<TimeSpan> span;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "fault") continue;
    if (!span) span = {interval.from_s(), interval.to_s()};
    span = {std::min(span->from_s, interval.from_s()), std::max(span->to_s, interval.to_s())};
  }
  if (!span) return {};
  return {span->from_s - margin_s, span->to_s + margin_s};
}

std::vector<std::size_t> samples_over_p95(const v1::RunRecord& record,
                                          const std::string& capability) {
  const auto spec = record.design().capabilities().find(capability);
  if (spec == record.design().capabilities().end() || !spec->second.slo().has_p95()) return {};
  const double limit_s = spec->second.slo().p95();
  if (measure_of_run(record, capability, "response_p95") <= limit_s &&
      !missed_p95(record, capability, limit_s, record))
    return {};
  const Answers answers(record, capability, limit_s);
  std::vector<std::size_t> slow;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    if (answers.is_slow(i)) slow.push_back(i);
  }
  return slow;
}

std::optional<double> response_before_faults(const v1::RunRecord& record,
                                             const std::string& capability,
                                             const std::string& metric) {
  const double until_s =
      record.injections().empty() ? record.horizon_s() : record.injections(0).at_s();
  const auto answers = samples_of(record, capability, "succeeded");
  const auto times = samples_of(record, capability, metric);
  double count = 0;
  double sum = 0;
  for (std::size_t i = 0; i < std::min(answers.size(), times.size()); ++i) {
    if (static_cast<double>(i + 1) * record.samples().step_s() > until_s) break;
    if (times[i] <= 0) continue;
    count += answers[i];
    sum += answers[i] * times[i];
  }
  return count > 0 ? std::optional(sum / count) : std::nullopt;
}

double usual_p95(const v1::RunRecord& calm, const std::string& capability) {
  const double spread = measure_of_run(calm, capability, "response_p95") -
                        measure_of_run(calm, capability, "response_p50");
  return kClearFactor * RequestLedger(calm, capability).largest_p95() + spread;
}

std::optional<double> missed_p95_of_run(const v1::RunRecord& record, const std::string& capability,
                                        const v1::Slo& slo) {
  if (!slo.has_p95()) return std::nullopt;
  // The measure is exact also in records whose samples are not, but it counts only successes.
  const double of_successes = measure_of_run(record, capability, "response_p95");
  const RequestLedger requests(record, capability);
  if (requests.has_timeouts() || requests.has_stand_ins()) {
    const auto slow = missed_p95_in(record, capability, slo.p95(), {0, record.horizon_s()});
    if (!slow || of_successes <= slo.p95()) return slow;
  }
  return of_successes > slo.p95() ? std::optional(of_successes) : std::nullopt;
}

double timed_out_share(const v1::RunRecord& record, const std::string& capability) {
  const RequestLedger requests(record, capability);
  const TimeSpan faults = span_of_faults(record, 0);
  double timed_out = 0;
  double ended = 0;
  for (std::size_t i = 0; i < requests.size() && requests.has_timeouts(); ++i) {
    if (requests.start_of(i + 1) <= faults.from_s || requests.start_of(i) > faults.to_s) continue;
    timed_out += requests.entry(i).timed_out;
    ended += requests.entry(i).ended;
  }
  return ended > 0 ? timed_out / ended : 0;
}

std::optional<double> missed_p95_in(const v1::RunRecord& record, const std::string& capability,
                                    double limit_s, TimeSpan span) {
  return Answers(record, capability, limit_s).missed_p95(span);
}

std::optional<double> missed_p95(const v1::RunRecord& record, const std::string& capability,
                                 double limit_s, const v1::RunRecord& faults) {
  const Answers answers(record, capability, limit_s);
  const auto missed_during = [&](TimeSpan fault) {
    const double end_s = std::max(fault.to_s, fault.from_s + kShortestP95Span);
    if (const auto slow = answers.missed_p95({fault.from_s, end_s})) return slow;
    const double fast_s = answers.slow_until(end_s + kSlowRecovery);
    return fast_s > end_s ? answers.missed_p95({fault.from_s, fast_s}) : std::nullopt;
  };
  std::optional<TimeSpan> all;
  for (const v1::Interval& one : faults.intervals()) {
    if (one.scope() != "fault") continue;
    if (const auto slow = missed_during({one.from_s(), one.to_s()})) return slow;
    const TimeSpan before = all.value_or(TimeSpan{one.from_s(), one.to_s()});
    all = {std::min(before.from_s, one.from_s()), std::max(before.to_s, one.to_s())};
  }
  return all ? missed_during(*all) : std::nullopt;
}

}  // namespace chokepoint::sim
