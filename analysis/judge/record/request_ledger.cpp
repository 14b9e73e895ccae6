#include "analysis/judge/record/request_ledger.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <utility>

#include "analysis/judge/record/thresholds.h"

namespace chokepoint::sim {
namespace {

double value_in(std::span<const double> values, std::size_t sample) {
  return sample < values.size() ? values[sample] : 0;
}

double total_of(std::span<const double> values) {
  return std::accumulate(values.begin(), values.end(), 0.0);
}

}  // namespace

// Failures come like a Poisson process, and the random time that each stands for doubles its
// variance. Skipped time follows from a sample of the requests: see sim/traffic/rare_failures.cpp.
double error_of_lost_time(double lost_s, double resolution_s) {
  constexpr double kSkippedPerRequest = .2;  // seconds
  constexpr double kLeastShare = .05;
  return std::hypot(std::sqrt(std::max(2 * resolution_s, kSkippedPerRequest) * lost_s),
                    kLeastShare * lost_s);
}

RequestLedger::RequestLedger(const v1::RunRecord& record, const std::string& capability,
                             std::optional<double> p95_s)
    : record_(record), capability_(capability), p95_s_(p95_s), step_s_(record.samples().step_s()) {
  const auto columns =
      std::to_array<std::pair<std::string_view, Values*>>({{"requested", &requested_},
                                                           {"succeeded", &succeeded_},
                                                           {"failed", &failed_},
                                                           {"false_answers", &false_answers_},
                                                           {"gone", &gone_},
                                                           {"too_slow", &too_slow_},
                                                           {"timed_out", &timed_out_},
                                                           {"tested", &tested_},
                                                           {"tests_failed", &tests_failed_},
                                                           {"tests_slow", &tests_slow_},
                                                           {"response_p50_s", &medians_},
                                                           {"response_p95_s", &tails_},
                                                           {"ended_p95_s", &ended_tails_}});
  for (const v1::Column& column : record.samples().columns()) {
    if (column.subject() != capability || column.scope() != "capability") continue;
    for (const auto& [metric, values] : columns) {
      if (column.metric() == metric)
        *values = {column.values().data(), static_cast<std::size_t>(column.values_size())};
    }
  }
}

std::optional<double> RequestLedger::measure(std::string_view name) const {
  for (const v1::Measure& one : record_.measures()) {
    if (one.subject() == capability_ && one.name() == name && one.scope() == "capability")
      return one.value();
  }
  return std::nullopt;
}

std::size_t RequestLedger::size() const {
  return std::max({succeeded_.size(), failed_.size(), medians_.size()});
}

double RequestLedger::slow_successes(std::size_t sample) const {
  if (!too_slow_.empty() || !p95_s_) return value_in(too_slow_, sample);
  const double succeeded = value_in(succeeded_, sample);
  if (value_in(medians_, sample) > *p95_s_) return succeeded / 2;
  return value_in(tails_, sample) > *p95_s_ ? std::floor(kSlowShare * succeeded) + 1 : 0;
}

RequestLedger::Entry RequestLedger::entry(std::size_t sample) const {
  const auto of = [sample](Values values) { return value_in(values, sample); };
  return {.ended = of(succeeded_) + of(failed_) + of(tested_),
          .failed = of(failed_) + of(tests_failed_),
          .slow = slow_successes(sample) + of(timed_out_) + of(tests_slow_),
          .timed_out = of(timed_out_),
          .timed = of(succeeded_) + of(timed_out_) +
                   std::max(of(tested_) - of(tests_failed_), of(tests_slow_)),
          .p95_s = of(ended_tails_) > 0 ? of(ended_tails_) : of(tails_)};
}

double RequestLedger::lost_share(std::size_t first, std::size_t end) const {
  double ended = 0;
  double failed = 0;
  double requested = 0;
  double gone = 0;
  for (std::size_t sample = first; sample < end; ++sample) {
    const Entry one = entry(sample);
    ended += one.ended;
    failed += one.failed;
    requested += value_in(requested_, sample);
    gone += value_in(gone_, sample);
  }
  const double gone_share = gone > 0 ? gone / (gone + requested) : 0;
  return gone_share + (ended > 0 ? (1 - gone_share) * failed / ended : 0);
}

double RequestLedger::lost_share(TimeSpan span) const {
  if (step_s_ <= 0) return 0;
  const auto sample_at = [this](double steps) {
    return static_cast<std::size_t>(std::clamp(steps, 0.0, static_cast<double>(size())));
  };
  return lost_share(sample_at(span.from_s / step_s_), sample_at(std::ceil(span.to_s / step_s_)));
}

std::optional<double> RequestLedger::lost_s(const ProbeSchedule& probe) const {
  if (const std::optional<double> unserved = measure("unserved_time")) return unserved;
  return record_.has_game_day() ? lost_s_of_probe(probe) : std::nullopt;
}

// The samples count each request once, although those of clients stand for different times.
std::vector<double> RequestLedger::lost_by_sample() const {
  std::vector<double> parts(size());
  for (std::size_t sample = 0; sample < parts.size(); ++sample)
    parts[sample] = lost_share(sample, sample + 1) *
                    std::clamp(record_.horizon_s() - start_of(sample), 0.0, step_s_);
  const double sum = total_of(parts);
  const double scale = sum > 0 ? lost_s().value_or(sum) / sum : 0;
  for (double& part : parts) part *= scale;
  return parts;
}

// The last sample may be empty.
bool RequestLedger::ends_with_users_gone() const {
  return std::ranges::any_of(gone_.last(std::min<std::size_t>(2, gone_.size())),
                             [](double gone) { return gone > 0; });
}

double RequestLedger::largest_p95(bool with_timeouts) const {
  constexpr double kEnoughAnswers = 200;  // ten of them lie beyond the percentile
  double largest = measure("response_p95").value_or(0);
  // Where answers are few, neighbouring samples are averaged.
  double count = 0;
  double sum = 0;
  for (std::size_t sample = 0; sample < size(); ++sample) {
    const bool counts_all = with_timeouts && value_in(ended_tails_, sample) > 0;
    const double answers = counts_all ? entry(sample).ended : value_in(succeeded_, sample);
    count += answers;
    sum += answers * value_in(counts_all ? ended_tails_ : tails_, sample);
    if (count < kEnoughAnswers) continue;
    largest = std::max(largest, sum / count);
    count = sum = 0;
  }
  return largest;
}

double RequestLedger::resolution_s() const {
  const double interval_s = record_.has_game_day() ? usual_test_interval_s() : 0;
  if (interval_s > 0) return interval_s;
  return record_.horizon_s() / std::max(1.0, total_of(requested_) + total_of(tested_));
}

v1::RequestAccount RequestLedger::account() const {
  // The samples of a year's runs hold weighted failures.
  const double succeeded = measure("succeeded").value_or(total_of(succeeded_));
  const double failed = measure("failed").value_or(total_of(failed_));
  const double requested =
      std::max(measure("requested").value_or(total_of(requested_)), succeeded + failed);
  double slow = 0;
  for (std::size_t sample = 0; sample < size(); ++sample) slow += slow_successes(sample);
  v1::RequestAccount account;
  account.set_capability(capability_);
  account.set_gone(total_of(gone_));
  account.set_wanted(requested + account.gone());
  account.set_slow(std::min(slow, succeeded));
  account.set_good(succeeded - account.slow());
  account.set_falsely_answered(std::min(total_of(false_answers_), failed));
  account.set_failed(failed - account.falsely_answered());
  account.set_unfinished(requested - (succeeded + failed));
  account.set_timed_out(total_of(timed_out_));
  account.set_lost_s(lost_s().value_or(0));
  account.set_p95_s(largest_p95());
  account.set_resolution_s(resolution_s());
  return account;
}

}  // namespace chokepoint::sim
