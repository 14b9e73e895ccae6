#include "analysis/judge/objectives.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "analysis/judge/judge.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/reading.h"
#include "base/sorted.h"
#include "scenarios/model/bounds.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/user_share.h"
#include "sim/results/shard_outages.h"

namespace chokepoint::sim {
namespace {

// The largest value of this measure, if the run has any.
std::optional<double> largest_measure(const v1::RunRecord& record, std::string_view name,
                                      const std::set<std::string>& subjects) {
  std::optional<double> most;
  for (const v1::Measure& measure : record.measures()) {
    if (measure.name() != name || !subjects.contains(measure.subject())) continue;
    most = std::max(most.value_or(measure.value()), measure.value());
  }
  return most;
}

// Describes a loss of data that has no length, because the backup is missing or of unknown age.
// Empty if there is none.
std::string unmeasured_loss(const v1::RunRecord& record, const v1::Scenario& scenario,
                            const std::set<std::string>& needed) {
  std::string unknown;
  for (const v1::Event& event : record.events()) {
    const std::string& name = event.subject();
    if (!needed.contains(name)) continue;
    const v1::DataEvent what = event.data();
    if (what == v1::DATA_EVENT_GONE) return fmt::format("total ('{}' has no backup)", name);
    const bool needs_backup = what == v1::DATA_EVENT_RESTORED || what == v1::DATA_EVENT_DESTROYED;
    if (unknown.empty() && needs_backup && !scenario.components().at(name).has_backup())
      unknown = fmt::format("unknown ('{}' does not say how old its 'backup' is)", name);
  }
  return unknown;
}

v1::Verdict row_with_limit(std::string name, double limit, double observed) {
  v1::Bounds bounds;
  bounds.mutable_most()->set_value(limit);
  v1::Verdict row;
  row.set_name(std::move(name));
  row.set_met(allows(bounds, observed));
  row.set_expected(in_words(bounds, v1::UNIT_DURATION));
  row.set_observed(format_duration(observed));
  row.set_value(observed);
  row.set_unit(v1::UNIT_DURATION);
  return row;
}

v1::Verdict rpo_row(const v1::Scenario& design, const v1::RunRecord& record,
                    const std::string& capability) {
  const std::set<std::string> needed = needed_for(capability, design);
  v1::Verdict row = row_with_limit(objective_name("rpo", capability),
                                   design.capabilities().at(capability).slo().rpo(),
                                   largest_measure(record, "data_lost", needed).value_or(0));
  if (const std::string loss = unmeasured_loss(record, design, needed); !loss.empty()) {
    row.set_met(false);
    row.set_observed(loss);
    row.clear_value();
  }
  return row;
}

std::optional<v1::Verdict> measured_row(const v1::Scenario& design, const v1::RunRecord& record,
                                        std::string_view objective, const std::string& capability) {
  const auto spec = design.capabilities().find(capability);
  if (spec == design.capabilities().end()) return std::nullopt;
  const v1::Slo& slo = spec->second.slo();
  if (objective == "rpo" && slo.has_rpo()) return rpo_row(design, record, capability);
  for (const SloLimit& limit : slo_limits(slo)) {
    if (limit.objective != objective) continue;
    const std::optional<double> observed = largest_measure(record, limit.measure, {capability});
    if (!observed) break;
    const ShardOutage of_shard =
        objective == "rto" ? longest_shard_outage(record, capability) : ShardOutage();
    v1::Verdict row = row_with_limit(objective_name(objective, capability), limit.seconds,
                                     std::max(*observed, of_shard.seconds));
    if (of_shard.user_share)
      *row.mutable_observed() += " for " + share_of_users(*of_shard.user_share);
    return row;
  }
  return std::nullopt;
}

// How the harm misses a stated objective; empty if it does not.
std::string how_it_misses(const v1::CapabilityHarm& harm, std::string_view objective) {
  if (objective == "p95" && harm.is_too_slow())
    return findings::reading(harm.p95_s(), v1::UNIT_DURATION) + " during the faults";
  if (objective != "rto" || !(harm.has_rto_s() || harm.only_for_good())) return "";
  if (harm.until_repaired() || harm.only_for_good()) return "no recovery without a repair";
  if (exceeds_rto(harm)) return "an outage of " + findings::length_of(harm.outage_s());
  if (harm.loses_users()) return "users leave for good";
  return "failed requests equal to an outage of " + findings::length_of(harm.lost_s());
}

// Only a run without faults can miss a `target`, and the row exists only if it does.
void set_target_row(const v1::Scenario& design, const v1::CapabilityHarm& harm,
                    const v1::RunRecord& calm, v1::RunRecord& record) {
  const RequestLedger requests(calm, harm.capability());
  const double succeeded =
      requests.has_stand_ins()
          ? 1 - (requests.lost_s().value_or(0) / calm.horizon_s())
          : largest_measure(calm, "success_ratio", {harm.capability()}).value_or(1);
  if (!breaks_target(design, harm.capability(), 1 - succeeded)) return;
  const v1::Capability& spec = design.capabilities().at(harm.capability());
  const std::string name = objective_name("target", harm.capability());
  auto& rows = *record.mutable_verdicts();
  const auto known = std::ranges::find(rows, name, &v1::Verdict::name);
  v1::Verdict& row = known == rows.end() ? *rows.Add() : *known;
  row.set_name(name);
  row.set_expected("at least " + format_quantity(spec.slo().target(), v1::UNIT_RATIO));
  row.set_observed(format_quantity(succeeded, v1::UNIT_RATIO) +
                   (&calm == &record ? "" : " even without a fault"));
  row.set_value(succeeded);
  row.set_unit(v1::UNIT_RATIO);
}

void write_rows(const v1::Scenario& design, const v1::Judgement& judgement, v1::RunRecord& record) {
  auto& rows = *record.mutable_verdicts();
  const auto is_objective = [&](const v1::Verdict& row) {
    return !design.expect().contains(row.name()) &&
           !row.name().starts_with(objective_name("target", ""));
  };
  rows.erase(std::remove_if(rows.begin(), rows.end(), is_objective), rows.end());
  for (const std::string& name : sorted_names(design.capabilities())) {
    if (!gets_verdicts(design, name)) continue;
    for (const std::string_view objective : {"p95", "rto", "rpo"}) {
      if (auto row = objective_row(design, record, judgement, objective, name))
        *rows.Add() = *std::move(row);
    }
  }
  for (const v1::CapabilityHarm& harm : judgement.harm().capabilities()) {
    if (judgement.faults().empty()) set_target_row(design, harm, record, record);
  }
  record.set_outcome(std::ranges::all_of(rows, &v1::Verdict::met) ? v1::OUTCOME_MET
                                                                  : v1::OUTCOME_MISSED);
}

}  // namespace

std::optional<v1::Verdict> missed_by_measure(const v1::Scenario& design,
                                             const v1::RunRecord& record,
                                             std::string_view objective,
                                             const std::string& capability) {
  std::optional<v1::Verdict> row = measured_row(design, record, objective, capability);
  return row && row->met() ? std::nullopt : row;
}

std::optional<v1::Verdict> objective_row(const v1::Scenario& design, const v1::RunRecord& record,
                                         const v1::Judgement& judgement, std::string_view objective,
                                         const std::string& capability) {
  std::optional<v1::Verdict> row = measured_row(design, record, objective, capability);
  const v1::Harm& all = judgement.harm();
  if (row && row->met() && objective == "rpo" && all.has_risk() &&
      all.lost_writes_s() > design.capabilities().at(capability).slo().rpo() &&
      largest_measure(record, "data_lost", needed_for(capability, design))) {
    row->set_met(false);
    row->set_observed(findings::length_of(all.lost_writes_s()) + " with some seeds");
  }
  const auto harm =
      std::ranges::find(all.capabilities(), capability, &v1::CapabilityHarm::capability);
  if (!row || !row->met() || harm == all.capabilities().end()) return row;
  std::string observed = how_it_misses(*harm, objective);
  if (observed.empty()) return row;
  if (all.has_risk() && all.risk().seed() != record.seed()) observed += " with some seeds";
  row->set_met(false);
  row->set_observed(observed);
  return row;
}

void add_missed_targets(const v1::RunRecord& calm, v1::RunRecord& record) {
  const v1::Judgement at_rest = calm_judgement_of(record.design(), calm);
  for (const v1::CapabilityHarm& harm : at_rest.harm().capabilities())
    set_target_row(record.design(), harm, calm, record);
}

void set_judgement(v1::Judgement judgement, v1::RunRecord& record) {
  write_rows(record.design(), judgement, record);
  *record.mutable_judgement() = std::move(judgement);
}

void judge_objectives(const v1::Scenario& design, v1::RunRecord& record) {
  const auto has_slo = [](const auto& entry) { return entry.second.has_slo(); };
  if (std::ranges::any_of(design.capabilities(), has_slo))
    write_rows(design, judgement_of(design, record, {}), record);
}

}  // namespace chokepoint::sim
