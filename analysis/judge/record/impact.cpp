#include "analysis/judge/record/impact.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/judge/record/request_ledger.h"
#include "analysis/judge/record/thresholds.h"
#include "scenarios/model/user_share.h"
#include "sim/results/shard_outages.h"

namespace chokepoint::findings {
namespace {

struct Downtime {
  double from_s;
  double to_s;
};

// What a record says about one capability.
struct Evidence {
  v1::CapabilityImpact impact;
  std::vector<Downtime> outages;
  std::span<const double> requested;
  std::span<const double> failed;
  std::span<const double> median_s;
};

using EvidenceByName = std::map<std::string, Evidence>;

void collect_outages(const v1::RunRecord& record, EvidenceByName& all) {
  for (const v1::Outage& outage : record.outages()) {
    Evidence& evidence = all[outage.capability()];
    // The outages of different shards can overlap.
    if (!evidence.outages.empty() && outage.from_s() < evidence.outages.back().to_s) {
      evidence.outages.back().to_s = std::max(evidence.outages.back().to_s, outage.to_s());
    } else {
      evidence.outages.push_back({outage.from_s(), outage.to_s()});
    }
    if (outage.is_lasting()) evidence.impact.set_is_lasting(true);
  }
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "capability") continue;
    Evidence& evidence = all[interval.subject()];
    // Game days record states, but no outages.
    if (!record.has_game_day() || !record.outages().empty() || interval.state() != "down") continue;
    evidence.outages.push_back({interval.from_s(), interval.to_s()});
    if (interval.to_s() >= record.horizon_s()) evidence.impact.set_is_lasting(true);
  }
}

void collect_numbers(const v1::RunRecord& record, EvidenceByName& all) {
  for (const v1::Measure& measure : record.measures()) {
    if (measure.scope() != "capability") continue;
    v1::CapabilityImpact& impact = all[measure.subject()].impact;
    if (measure.name() == "longest_outage") impact.set_longest_outage_s(measure.value());
    if (measure.name() == "value_lost") impact.set_value_lost(measure.value());
    if (measure.name() == "success_ratio") impact.set_failed_share(1 - measure.value());
  }
  for (const v1::Column& column : record.samples().columns()) {
    if (column.scope() != "capability" || column.values().empty()) continue;
    Evidence& evidence = all[column.subject()];
    const std::span values(column.values().data(), static_cast<std::size_t>(column.values_size()));
    if (column.metric() == "requested") evidence.requested = values;
    if (column.metric() == "failed") evidence.failed = values;
    if (column.metric() == "response_p50_s") evidence.median_s = values;
  }
}

bool succeeds_in_part(const Evidence& evidence, double step_s) {
  double requested = 0;
  double failed = 0;
  auto outage = evidence.outages.begin();
  for (std::size_t i = 0; i < std::min(evidence.requested.size(), evidence.failed.size()); ++i) {
    // The first and the last sample of an outage mix two states.
    const double from_s = static_cast<double>(i) * step_s;
    while (outage != evidence.outages.end() && outage->to_s < from_s + 2 * step_s) ++outage;
    if (outage == evidence.outages.end()) break;
    if (from_s - step_s < outage->from_s) continue;
    requested += evidence.requested[i];
    failed += evidence.failed[i];
  }
  return failed < (1 - sim::kPartialOutageShare) * requested;
}

// The first median of the run. If it is slow already and the run ends faster, the last one.
double usual_response(std::span<const double> medians) {
  double first = 0;
  double last = 0;
  for (const double median : medians) {
    if (median <= 0) continue;
    if (first == 0) first = median;
    last = median;
  }
  return first >= sim::kSlowFactor * last ? last : first;
}

std::vector<std::size_t> slow_samples_of(const Evidence& evidence, double step_s, double min_s) {
  const double usual = usual_response(evidence.median_s);
  const double limit = std::max(sim::kSlowFactor * usual, usual + sim::kSlowMargin);
  const std::size_t samples =
      std::min({evidence.median_s.size(), evidence.requested.size(), evidence.failed.size()});
  std::vector<std::size_t> slow;
  for (std::size_t i = 0; i < samples; ++i) {
    if (2 * evidence.failed[i] > evidence.requested[i] || evidence.median_s[i] < limit) continue;
    slow.push_back(i);
  }
  if (static_cast<double>(slow.size()) * step_s < min_s) slow.clear();
  return slow;
}

void add_slowness(Evidence& evidence, double step_s, double min_s) {
  const double usual = usual_response(evidence.median_s);
  v1::CapabilityImpact& impact = evidence.impact;
  for (const std::size_t i : slow_samples_of(evidence, step_s, min_s)) {
    impact.set_slow_s(impact.slow_s() + step_s);
    impact.set_slowdown(std::max(impact.slowdown(), evidence.median_s[i] / usual));
  }
}

void sort_worst_first(const v1::Scenario& design, v1::RunFindings& found) {
  std::set<std::string> used;
  for (const auto& [name, users] : design.users()) {
    for (const v1::Use& use : users.uses()) used.insert(use.name());
  }
  std::ranges::stable_sort(*found.mutable_capabilities(), {}, [&](const v1::CapabilityImpact& one) {
    return std::tuple(!one.is_down(), one.is_down() ? -one.value_lost() : 0,
                      !used.contains(one.capability()), -one.longest_outage_s());
  });
}

}  // namespace

void add_impacts(const v1::RunRecord& record, v1::RunFindings& found) {
  EvidenceByName all;
  collect_outages(record, all);
  collect_numbers(record, all);
  for (auto& [name, evidence] : all) {
    v1::CapabilityImpact& impact = evidence.impact;
    impact.set_capability(name);
    for (const Downtime& outage : evidence.outages) {
      impact.set_outage_count(impact.outage_count() + 1);
      impact.set_outage_s(impact.outage_s() + outage.to_s - outage.from_s);
    }
    const sim::ShardOutage of_shard = sim::longest_shard_outage(record, name);
    impact.set_longest_outage_s(std::max(impact.longest_outage_s(), of_shard.seconds));
    if (of_shard.user_share) impact.set_user_share(*of_shard.user_share);
    impact.set_outage_s(std::max(impact.outage_s(), impact.longest_outage_s()));
    impact.set_is_down(impact.outage_s() > 0 && impact.outage_s() >= found.min_outage_s());
    impact.set_is_partial(succeeds_in_part(evidence, record.samples().step_s()));
    const sim::RequestLedger requests(record, name);
    impact.set_lost_s(requests.lost_s().value_or(0));
    if (requests.has_stand_ins()) impact.set_failed_share(impact.lost_s() / record.horizon_s());
    add_slowness(evidence, record.samples().step_s(), found.min_outage_s());
    *found.add_capabilities() = std::move(impact);
  }
  sort_worst_first(record.design(), found);
}

std::map<std::string, std::vector<std::size_t>> slow_samples(const v1::RunRecord& record,
                                                             double min_s) {
  EvidenceByName all;
  collect_numbers(record, all);
  std::map<std::string, std::vector<std::size_t>> slow;
  for (const auto& [name, evidence] : all)
    slow[name] = slow_samples_of(evidence, record.samples().step_s(), min_s);
  return slow;
}

std::map<std::string, double> added_latency_s(const v1::RunRecord& record, double min_s) {
  constexpr double kFewestSlowSamples = 3;
  EvidenceByName all;
  collect_numbers(record, all);
  const double step_s = record.samples().step_s();
  if (std::ranges::all_of(all, [&](const auto& entry) {
        return slow_samples_of(entry.second, step_s, min_s).empty();
      }))
    return {};
  std::map<std::string, double> added_s;
  for (const auto& [name, evidence] : all) {
    // A capability that is seldom used has few slow samples, but can have the longest delay.
    std::vector<double> slow;
    for (const std::size_t i :
         slow_samples_of(evidence, step_s, std::min(min_s, kFewestSlowSamples * step_s)))
      slow.push_back(evidence.median_s[i]);
    if (slow.empty()) continue;
    std::ranges::sort(slow);
    added_s[name] = slow[slow.size() / 2] - usual_response(evidence.median_s);
  }
  return added_s;
}

bool loses_requests(const v1::CapabilityImpact& impact, const v1::RunFindings& found) {
  return impact.failed_share() >= sim::kMentionedErrorShare ||
         impact.lost_s() > found.min_outage_s();
}

bool is_explained_by_outages(const v1::CapabilityImpact& impact) {
  return impact.outage_s() * users_hit(impact) > impact.lost_s() / 2;
}

}  // namespace chokepoint::findings
