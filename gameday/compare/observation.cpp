#include "gameday/compare/observation.h"

#include <algorithm>

#include "gameday/plan/service_samples.h"

namespace chokepoint::controller {
namespace {

constexpr double kTestsPerBlock = 5;

// Whether a sample can hold tests that ended in this period. They are recorded up to a step late.
bool covers(int sample, double step, double from_s, double to_s) {
  return (sample + 1) * step > from_s && sample * step < to_s + step;
}

}  // namespace

bool is_whole(const v1::RunRecord& record) {
  return record.outcome() == v1::OUTCOME_MET || record.outcome() == v1::OUTCOME_MISSED ||
         record.outcome() == v1::OUTCOME_NOT_EXERCISED ||
         record.outcome() == v1::OUTCOME_INCONCLUSIVE;
}

double pace_of(const v1::RunRecord& record) {
  return record.game_day().pace() > 0 ? record.game_day().pace() : 1;
}

Resolutions resolutions_of(const v1::RunRecord& record) {
  Resolutions resolutions(record.game_day().resolution_s().begin(),
                          record.game_day().resolution_s().end());
  if (record.has_game_day()) return resolutions;
  for (const v1::Measure& measure : record.measures()) {
    if (measure.scope() == "capability") resolutions[measure.subject()] = 0;
  }
  return resolutions;
}

std::optional<double> measure_of(const v1::RunRecord& record, const std::string& capability,
                                 std::string_view measure) {
  for (const v1::Measure& one : record.measures()) {
    if (one.scope() == "capability" && one.subject() == capability && one.name() == measure) {
      return one.value();
    }
  }
  return std::nullopt;
}

std::vector<v1::DownWindow> observed_down(const v1::RunRecord& record,
                                          const std::string& capability) {
  std::vector<v1::DownWindow> windows;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "capability" || interval.subject() != capability ||
        interval.state() != "down") {
      continue;
    }
    v1::DownWindow& window = windows.emplace_back();
    window.set_capability(capability);
    window.set_from_s(interval.from_s());
    window.set_to_s(interval.to_s());
    window.set_share(1);
  }
  return windows;
}

std::vector<v1::ServiceLevel> observed_service(const v1::RunRecord& record,
                                               const std::string& capability) {
  const ServiceSamples samples(record, capability);
  const double step = record.samples().step_s();
  std::vector<v1::ServiceLevel> levels;
  for (int i = 0; i < samples.size(); ++i) {
    const std::optional<double> failed = samples.failed(i);
    if (!failed) continue;
    v1::ServiceLevel& level = levels.emplace_back();
    level.set_capability(capability);
    level.set_from_s(i * step);
    level.set_to_s((i + 1) * step);
    level.set_response_s(samples.response_s(i));
    level.set_failed(*failed);
  }
  return levels;
}

// Command probes, and all probes of version 0.2, send fewer tests while they time out. Counting
// tests would understate such an outage, and weighting each by its duration would overstate
// scattered timeouts. So the share is counted in blocks of a few tests, weighted by time.
std::optional<double> lost_time_of(const v1::RunRecord& record, const std::string& capability) {
  if (const auto simulated = measure_of(record, capability, "lost_time")) return simulated;
  const ServiceSamples samples(record, capability);
  std::optional<double> lost;
  double tests = 0;
  double failures = 0;
  double length = 0;
  for (int i = 0; i < samples.size(); ++i) {
    tests += samples.ended(i);
    failures += samples.failures(i);
    length += record.samples().step_s();
    const bool is_last = i + 1 == samples.size();
    if (tests < kTestsPerBlock && !(is_last && tests > 0)) continue;
    lost = lost.value_or(0) + failures / tests * length;
    tests = failures = length = 0;
  }
  return lost ? std::optional(std::min(*lost, record.horizon_s())) : std::nullopt;
}

double seconds_per_test(const v1::RunRecord& record, const std::string& capability) {
  const ServiceSamples samples(record, capability);
  const FaultPeriod faults = fault_period_of(record);
  const double step = record.samples().step_s();
  double tests = 0;
  double length = 0;
  for (int i = 1; i < samples.size(); ++i) {  // sample 0 holds the whole steady-state check
    if (!covers(i, step, faults.from_s, faults.to_s)) continue;
    tests += samples.ended(i);
    length += step;
  }
  return tests > 0 && length > 0 ? length / tests : faults.length_s();
}

double unanswered_at_end_s(const v1::RunRecord& record, const std::string& capability) {
  const ServiceSamples samples(record, capability);
  const auto resolution = record.game_day().resolution_s().find(capability);
  if (samples.size() == 0 || resolution == record.game_day().resolution_s().end()) return 0;
  int answered = samples.size();
  while (answered > 0 && samples.ended(answered - 1) <= 0) --answered;
  const double step = record.samples().step_s();
  const double silent = record.horizon_s() - answered * step;
  return silent > resolution->second + 2 * step ? silent : 0;
}

double failures_during(const v1::RunRecord& record, const v1::DownWindow& outage) {
  const ServiceSamples samples(record, outage.capability());
  double failures = 0;
  for (int i = 0; i < samples.size(); ++i) {
    if (covers(i, record.samples().step_s(), outage.from_s(), outage.to_s())) {
      failures += samples.failures(i);
    }
  }
  return failures;
}

}  // namespace chokepoint::controller
