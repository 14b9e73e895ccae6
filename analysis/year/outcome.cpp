#include "analysis/year/outcome.h"

#include <algorithm>
#include <cstring>
#include <map>
#include <set>
#include <string_view>

#include "analysis/judge/objectives.h"
#include "analysis/judge/record/statements.h"
#include "analysis/play/harm_ranges.h"
#include "analysis/play/run_outcome.h"
#include "base/assert.h"
#include "base/sorted.h"
#include "sim/results/shard_outages.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

EpisodeCourse course_of(const v1::Scenario& scenario, const v1::RunRecord& record) {
  EpisodeCourse course;
  std::set<std::string> harmed;
  for (const v1::Interval& interval : record.intervals()) {
    const std::string& scope = interval.scope();
    const double end = interval.to_s() - kWarmUp;
    const bool is_open = interval.to_s() >= record.horizon_s();
    if (scope == "fault" && !is_open && scenario.faults().at(interval.subject()).has_at())
      course.faults_end = std::max(course.faults_end, end);
    if (interval.state() == "up" || interval.from_s() < kWarmUp || scope == "place" ||
        scope == "rack")
      continue;
    // An autoscaler starts replicas also when nothing is wrong.
    if (interval.cause().empty() && interval.state() == "starting" &&
        !harmed.contains(interval.subject()))
      continue;
    harmed.insert(interval.subject());
    if (is_open && (scope == "replica" || scope == "standby")) course.is_unrepaired = true;
    if (!is_open || scope != "fault") course.restored = std::max(course.restored, end);
  }
  for (const v1::Measure& measure : record.measures()) {
    if (measure.name() == findings::kLostWrites)
      course.lost_writes = std::max(course.lost_writes, measure.value());
  }
  if (course.is_unrepaired)
    course.restored = std::max(course.restored, course.faults_end + kAssumedRepair);
  return course;
}

// Failed requests, each divided by the factor by which faults made users busy at that time.
double failed_without_surges(const v1::Scenario& scenario, const v1::RunRecord& record,
                             const v1::Column& failed) {
  const Demand demand(scenario);
  const double step = record.samples().step_s();
  std::vector<double> samples(failed.values().begin(), failed.values().end());
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "fault") continue;
    const double surge = demand.surge(failed.subject(), scenario.faults().at(interval.subject()));
    for (auto i = static_cast<std::size_t>(interval.from_s() / step);
         surge > 1 && i < samples.size(); ++i) {
      const double from = static_cast<double>(i) * step;
      const double covered =
          std::min(interval.to_s(), from + step) - std::max(interval.from_s(), from);
      if (covered <= 0) break;
      samples[i] /= 1 + (surge - 1) * covered / step;
    }
  }
  double sum = 0;
  for (const double sample : samples) sum += sample;
  return sum;
}

}  // namespace

EpisodeOutcome EpisodeOutcome::of(const Job& job, const ExperimentResult& result,
                                  const Background& background) {
  const v1::RunRecord& record = result.record;
  const Demand demand(job.scenario);
  std::map<std::string, CapabilityLoss> losses;
  for (const v1::Column& column : record.samples().columns()) {
    if (column.scope() != "capability" || column.metric() != "failed") continue;
    const std::string& name = column.subject();
    const double usual = demand.usual_rate(name);
    if (usual <= 0) continue;
    const double anyway = background.failed(name, job.options.demand_from,
                                            job.options.demand_from + record.horizon_s());
    double failed = 0;
    for (const double sample : column.values()) failed += sample;
    losses[name] = {.failed = (failed - anyway) / usual,
                    .lost = (failed_without_surges(job.scenario, record, column) - anyway) / usual};
  }
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "capability") continue;
    CapabilityLoss& loss = losses[interval.subject()];
    if (interval.state() == "down")
      loss.longest_outage = std::max(loss.longest_outage, interval.to_s() - interval.from_s());
    loss.is_unrecovered = result.is_cut_off && interval.state() != "up";  // the last one counts
  }
  EpisodeOutcome outcome{.course = course_of(job.scenario, record), .capabilities = {}};
  outcome.course.work = result.work;
  outcome.judgement =
      outcome_of_run(job.scenario, record, background.usual_in(record, job.options.demand_from));
  v1::RunRecord whole = record;
  *whole.mutable_design() = job.scenario;
  const v1::TargetHarm harm = harm_of_run(whole, outcome.judgement);
  for (const v1::HarmRange& range : harm.ranges()) {
    if (range.kind() != v1::HarmRange::KIND_DOWNTIME &&
        range.kind() != v1::HarmRange::KIND_WRITES && range.kind() != v1::HarmRange::KIND_LATENCY)
      *outcome.other_harm.add_ranges() = range;
  }
  for (const std::string& name : sorted_names(job.scenario.capabilities())) {
    CapabilityLoss& loss = outcome.capabilities.emplace_back(losses[name]);
    const ShardOutage of_shard = longest_shard_outage(record, name);
    loss.longest_outage = std::max(loss.longest_outage, of_shard.seconds);
    loss.user_share = of_shard.user_share.value_or(0);
    const auto rto = objective_row(job.scenario, record, outcome.judgement, "rto", name);
    const auto rpo = objective_row(job.scenario, record, outcome.judgement, "rpo", name);
    const auto p95 = objective_row(job.scenario, record, outcome.judgement, "p95", name);
    loss.misses_rto = rto && !rto->met();
    loss.misses_rpo = rpo && !rpo->met();
    loss.misses_p95 = p95 && !p95->met();
    loss.misses_recovery = loss.misses_rto || loss.misses_rpo;
    if (rpo) loss.lost_writes = rpo->value();
  }
  return outcome;
}

std::string EpisodeOutcome::encode() const {
  const std::size_t count = capabilities.size();
  std::string bytes(reinterpret_cast<const char*>(&course), sizeof course);
  bytes.append(reinterpret_cast<const char*>(&count), sizeof count);
  for (const CapabilityLoss& loss : capabilities)
    bytes.append(reinterpret_cast<const char*>(&loss), sizeof loss);
  const std::string harm = other_harm.SerializeAsString();
  const std::size_t size = harm.size();
  bytes.append(reinterpret_cast<const char*>(&size), sizeof size);
  return bytes + harm + judgement.SerializeAsString();
}

EpisodeOutcome EpisodeOutcome::decode(const std::string& bytes) {
  EpisodeOutcome outcome;
  std::string_view rest = bytes;
  const auto read = [&rest](auto& value) {
    rest.copy(reinterpret_cast<char*>(&value), sizeof value);
    rest.remove_prefix(sizeof value);
  };
  std::size_t count = 0;
  read(outcome.course);
  read(count);
  outcome.capabilities.resize(count);
  for (CapabilityLoss& loss : outcome.capabilities) read(loss);
  read(count);
  const bool is_parsed = outcome.other_harm.ParseFromString(std::string(rest.substr(0, count))) &&
                         outcome.judgement.ParseFromString(std::string(rest.substr(count)));
  CHOKEPOINT_ASSERT(is_parsed, "a child that exits normally has sent its whole result");
  return outcome;
}

}  // namespace chokepoint::sim
