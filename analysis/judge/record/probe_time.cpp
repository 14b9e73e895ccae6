// The time that the failed tests of a game day's probe stand for.
#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include "analysis/judge/record/request_ledger.h"

namespace chokepoint::sim {
namespace {

constexpr double kTestsPerBlock = 5;

struct TestBlock {
  double tests = 0;
  double failures = 0;
  double length_s = 0;
};

}  // namespace

double RequestLedger::usual_test_interval_s() const {
  const double first_fault_s = record_.injections().empty() ? 0 : record_.injections(0).at_s();
  std::vector<double> counts;
  double healthy_tests = 0;
  double healthy_samples = 0;
  for (std::size_t sample = 1; sample < size(); ++sample) {
    counts.push_back(entry(sample).ended);
    if (start_of(sample + 1) > first_fault_s) continue;
    healthy_tests += counts.back();
    ++healthy_samples;
  }
  if (counts.empty()) return 0;
  std::ranges::sort(counts);
  const double per_sample =
      healthy_tests > 0 ? healthy_tests / healthy_samples : counts[counts.size() / 2];
  return per_sample > 0 ? step_s_ / per_sample : 0;
}

// Each test stands for one interval of its probe, however late it ends. But some probes, such as
// commands, skip tests while one waits. The skipped time fails like the tests of those blocks that
// have too few.
std::optional<double> RequestLedger::lost_s_of_probe(const ProbeSchedule& probe) const {
  const double interval = probe.every_s > 0 ? probe.every_s : usual_test_interval_s();
  TestBlock all;
  TestBlock block;
  double lacking_s = 0;
  double lacking_failed_s = 0;
  for (std::size_t sample = 0; sample < size(); ++sample) {
    const Entry one = entry(sample);
    // Sample 0 holds the whole steady-state check.
    const double weight = sample == 0 && interval > 0 && one.ended > 0
                              ? std::min(1.0, step_s_ / interval / one.ended)
                              : 1;
    block.tests += weight * one.ended;
    block.failures += weight * one.failed;
    block.length_s += step_s_;
    const bool is_last = sample + 1 == size();
    if (block.tests < kTestsPerBlock && !(is_last && block.tests > 0)) continue;
    const double lack_s = std::max(0.0, block.length_s - (block.tests * interval));
    lacking_s += lack_s;
    lacking_failed_s += lack_s * block.failures / block.tests;
    all = {all.tests + block.tests, all.failures + block.failures, all.length_s + block.length_s};
    block = {};
  }
  if (all.tests <= 0) return std::nullopt;
  const double per_test_s = std::min(interval, all.length_s / all.tests);
  const double skipped_s = probe.has_ended ? all.length_s - (all.tests * per_test_s) : 0;
  const double skipped_share = lacking_s > 0 ? lacking_failed_s / lacking_s : 0;
  return (all.failures * per_test_s) + (skipped_s * skipped_share);
}

}  // namespace chokepoint::sim
