#include "gameday/verdict/played_ledger.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <string>
#include <vector>

#include "analysis/judge/ledger.h"
#include "analysis/judge/record/request_ledger.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/judge/wrong_data.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/observation.h"
#include "gameday/verdict/same_play.h"

namespace chokepoint::controller {
namespace {

// Sample N holds the tests that ended in the step before the time N.
double last_sample_of_faults(const v1::RunRecord& record) {
  return std::floor(fault_period_of(record).to_s / record.samples().step_s());
}

std::optional<double> common_length_s(const v1::RunRecord& one, const v1::RunRecord& other) {
  const double step = one.samples().step_s();
  const std::optional<double> planned_s = planned_alike_until(one, other);
  if (!planned_s && is_whole(one) && is_whole(other)) return std::nullopt;
  double length_s = planned_s.value_or(std::numeric_limits<double>::max());
  for (const v1::RunRecord* record : {&one, &other})
    length_s = std::min(length_s,
                        (last_sample_of_faults(*record) * step) - fault_period_of(*record).from_s);
  return std::max(0.0, length_s);
}

// The samples until this time. The last one counts with its share. Outages, measures and lost
// writes are left out, because later tests have decided them.
v1::RunRecord record_until(const v1::RunRecord& record, double end_s) {
  v1::RunRecord part;
  part.mutable_game_day()->set_pace(pace_of(record));
  *part.mutable_injections() = record.injections();
  *part.mutable_samples() = record.samples();
  part.set_horizon_s(end_s);
  const double steps = end_s / record.samples().step_s();
  const int last = static_cast<int>(std::ceil(steps));
  for (v1::Column& column : *part.mutable_samples()->mutable_columns()) {
    column.mutable_values()->Resize(last + 1, 0);
    if (!column.metric().ends_with("_s")) column.mutable_values()->at(last) *= steps - (last - 1);
  }
  return part;
}

// Failures that are scattered among successes vary by chance, and an outage only at its ends.
double error_of_probed_loss(const sim::RequestLedger& tests, double step) {
  constexpr double kOfEnds = .5;         // tests squared
  constexpr double kErrorOfTiming = .2;  // steps, for the injection and the samples
  double variance = kOfEnds;
  double ended = 0;
  double failed = 0;
  for (std::size_t sample = 0; sample < tests.size(); ++sample) {
    ended += tests.entry(sample).ended;
    failed += tests.entry(sample).failed;
    if (ended < 2) continue;
    variance += failed * (ended - failed) / (ended - 1);
    ended = failed = 0;
  }
  return std::hypot(tests.resolution_s() * std::sqrt(variance), kErrorOfTiming * step);
}

struct Waits {
  // The p95 of each sample. One without any answer has that of the answers which it waited for.
  std::vector<double> tails;
  double unanswered_s = 0;  // at the end
};

Waits waits_during_faults(const v1::RunRecord& record, const std::string& capability,
                          double end_s) {
  const ServiceSamples samples(record, capability);
  const double step = record.samples().step_s();
  const double interval_s = sim::RequestLedger(record, capability).resolution_s();
  Waits waits;
  std::size_t empty = 0;
  // The first sample can still have only tests that began before the fault.
  const int first = static_cast<int>(std::ceil(fault_period_of(record).from_s / step)) + 1;
  for (int sample = first; sample <= static_cast<int>(std::ceil(end_s / step)); ++sample) {
    if (samples.ended(sample) <= 0) {
      ++empty;
      continue;
    }
    if (samples.ended(sample) > samples.failures(sample) && samples.tail_s(sample) > 0) {
      const double tail_s = samples.tail_s(sample);
      const auto waited =
          std::min(empty, static_cast<std::size_t>(tail_s * pace_of(record) / step));
      waits.tails.insert(waits.tails.end(), waited + 1, tail_s);
    }
    empty = 0;
  }
  waits.unanswered_s = std::max(0.0, (static_cast<double>(empty) * step) - interval_s);
  // They will take at least this long, if they succeed.
  if (waits.unanswered_s > step)
    waits.tails.insert(waits.tails.end(), empty, waits.unanswered_s / pace_of(record));
  std::ranges::sort(waits.tails);
  return waits;
}

struct Estimate {
  double value = 0;
  double error = 0;
};

// The error follows from the neighbouring order statistics. Slow answers come in bursts, such as a
// failover, whose length varies. So a figure is exact only if it stands for a third of the time.
Estimate quantile_of(const std::vector<double>& sorted, double share) {
  constexpr double kErrorsApart = 2;
  constexpr double kLeastReach = .3;
  constexpr double kFewestToTrim = 5;
  constexpr double kJitterOfHost = .005;  // seconds
  const auto count = static_cast<double>(sorted.size());
  const auto at = [&](double rank) {
    return sorted[static_cast<std::size_t>(std::clamp(rank * count, 0.0, count - 1))];
  };
  const double reach = std::max(kLeastReach, kErrorsApart * std::sqrt(share * (1 - share) / count));
  const double value = at(share);
  // One stall of the host says nothing about the figure, so the extreme samples are left out.
  const std::size_t left_out = count >= kFewestToTrim ? 1 : 0;
  const double high = std::min(at(share + reach), sorted[sorted.size() - 1 - left_out]);
  const double low = std::max(at(share - reach), sorted[left_out]);
  const double spread = std::max(high - value, value - low);
  return {value, std::max(kJitterOfHost, spread / kErrorsApart)};
}

void set_precise_figures(const v1::RunRecord& record, double end_s, bool is_part,
                         v1::RequestAccount& account) {
  const double step = record.samples().step_s();
  const Waits waits = waits_during_faults(record, account.capability(), end_s);
  // Tests that still wait at the end of a part may fail or succeed.
  const double open_s = is_part && waits.unanswered_s > 0 ? waits.unanswered_s + (2 * step) : 0;
  account.set_lost_error_s(
      std::hypot(error_of_probed_loss(sim::RequestLedger(record, account.capability()), step),
                 open_s / sim::kStandardErrors));
  account.clear_p95_s();
  if (waits.tails.empty()) return;
  const double error_of_wait = waits.unanswered_s > step ? step / sim::kStandardErrors : 0;
  const Estimate median = quantile_of(waits.tails, .5);
  account.set_median_p95_s(median.value);
  account.set_median_p95_error_s(std::hypot(median.error, error_of_wait));
  if (static_cast<double>(waits.tails.size()) < sim::kShortestP95Span) return;
  const Estimate tail = quantile_of(waits.tails, 1 - sim::kSlowShare);
  account.set_p95_s(tail.value);
  account.set_p95_error_s(std::hypot(tail.error, error_of_wait));
}

v1::Ledger played_ledger(const v1::RunRecord& whole, std::optional<double> length_s) {
  const FaultPeriod faults = fault_period_of(whole);
  const double end_s = length_s ? faults.from_s + *length_s : faults.to_s;
  const v1::RunRecord record = length_s ? record_until(whole, end_s) : whole;
  v1::RunFindings found;
  // Scattered failures make a longest outage by chance, so only the lost time is compared.
  for (const auto& [capability, resolution] : resolutions_of(whole))
    found.add_capabilities()->set_capability(capability);
  v1::Ledger ledger = sim::ledger_of(record, found);
  for (v1::RequestAccount& account : *ledger.mutable_capabilities()) {
    set_precise_figures(record, end_s, length_s.has_value(), account);
    // A fault takes effect a little before its agent has verified it.
    if (length_s) account.set_lost_s(std::min(account.lost_s(), *length_s));
  }
  if (length_s) sim::add_wrong_data(whole.game_day(), ledger);
  *ledger.mutable_size_limits() = whole.game_day().size_limits();
  return ledger;
}

}  // namespace

PlayedLedgers played_ledgers(const v1::RunRecord& before, const v1::RunRecord& after) {
  if (before.samples().step_s() <= 0 || after.samples().step_s() <= 0)
    return {.before = {}, .after = {}, .common_s = 0};
  const std::optional<double> common_s = common_length_s(before, after);
  return {played_ledger(before, common_s), played_ledger(after, common_s), common_s};
}

}  // namespace chokepoint::controller
