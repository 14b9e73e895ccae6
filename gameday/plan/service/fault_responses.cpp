#include "gameday/plan/service/fault_responses.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include "gameday/plan/service/service_samples.h"

namespace chokepoint::controller {
namespace {

constexpr double kLeastSuccessShare = 0.2;  // as in lab/validation

// The tail of a sample stands for its slowest answer, or for the quarter of its answers that is
// nearer in rank to the tail than to the median.
std::array<ResponseDistribution::Answers, 2> answers_in(const ServiceSamples& samples, int sample) {
  const double count = samples.ended(sample) - samples.failures(sample);
  const double in_tail = count < 2 ? count / 4 : std::max(1.0, count / 4);
  const double tail_s = samples.tail_s(sample);
  const double median_s = count == 1 ? tail_s : std::min(samples.response_s(sample), tail_s);
  return {{{median_s, count - in_tail}, {tail_s, in_tail}}};
}

}  // namespace

ResponseDistribution::ResponseDistribution(std::vector<Answers> answers)
    : cumulative_(std::move(answers)) {
  std::ranges::stable_sort(cumulative_, {}, &Answers::response_s);
  double sum = 0;
  for (Answers& one : cumulative_) {
    sum += one.count;
    one.count = sum;
  }
}

double ResponseDistribution::quantile(double rank) const {
  if (cumulative_.empty() || rank <= 0) return 0;
  const auto found = std::ranges::lower_bound(cumulative_, rank * count(), {}, &Answers::count);
  return (found != cumulative_.end() ? *found : cumulative_.back()).response_s;
}

double FaultResponses::added_s(double rank, double healthy_rank) const {
  const double added = during.quantile(rank) - healthy.quantile(healthy_rank);
  return std::max(0.0, std::round(added * 1000) / 1000);
}

double FaultResponses::least_added_s(const AddedResponse& percentile) const {
  const double slack = std::max((percentile.rank - percentile.low_rank) / success_share,
                                kStragglerSeconds / answered_s);
  return added_s(percentile.rank - slack, percentile.rank);
}

double FaultResponses::most_added_s(const AddedResponse& percentile) const {
  return std::max(added_s(percentile.rank, percentile.rank),
                  added_s(percentile.high_rank, percentile.high_rank));
}

std::optional<FaultResponses> fault_responses_of(const v1::RunRecord& record,
                                                 const std::string& capability) {
  std::map<std::string, FaultPeriod> periods = fault_periods_of(record);
  if (periods.size() > 1) periods.erase("");  // consequences, which no agent injects
  const auto meets_fault = [&](double from_s, double to_s) {
    return std::ranges::any_of(periods, [&](const auto& one) {
      return one.second.from_s <= to_s && from_s < one.second.to_s;
    });
  };
  const auto is_in_fault = [&](double at_s) { return meets_fault(at_s, at_s); };
  const ServiceSamples samples(record, capability);
  const double step = record.samples().step_s();
  const double first_fault_s = fault_period_of(record).from_s;
  const double pace = record.game_day().pace() > 0 ? record.game_day().pace() : 1;
  std::vector<ResponseDistribution::Answers> before, during, after;
  double failures = 0;
  double faults_s = 0;
  for (int i = 0, size = samples.size(); i < size; ++i) {
    // Sample 0 of a game day holds the steady-state check, whose first answers can be slow.
    if (i == 0 && record.has_game_day()) {
      if (samples.response_s(0) > 0) before.push_back({samples.response_s(0), samples.ended(0)});
      continue;
    }
    // A game day records its tests up to a step late.
    const double ended_s = (record.has_game_day() ? i : i + .5) * step;
    if (is_in_fault(ended_s)) {
      failures += samples.failures(i);
      faults_s += step;
    }
    if (samples.response_s(i) <= 0) continue;
    for (const ResponseDistribution::Answers& some : answers_in(samples, i)) {
      if (some.count <= 0) continue;
      const double began_s = ended_s - some.response_s * pace;  // known to one step
      if ((i + 1) * step <= first_fault_s) {
        before.push_back(some);
      } else if (is_in_fault(began_s)) {
        during.push_back(some);
      } else if (!meets_fault(began_s - step, ended_s)) {
        after.push_back(some);
      }
    }
  }
  if (before.empty()) before = std::move(after);
  if (before.empty() || during.empty() || faults_s <= 0) return std::nullopt;
  FaultResponses responses{.healthy = ResponseDistribution(std::move(before)),
                           .during = ResponseDistribution(std::move(during))};
  responses.success_share = responses.during.count() / (responses.during.count() + failures);
  responses.answered_s = faults_s * responses.success_share;
  if (responses.success_share < kLeastSuccessShare) return std::nullopt;
  return responses;
}

}  // namespace chokepoint::controller
