#include "gameday/plan/objectives.h"

#include <algorithm>
#include <map>
#include <string>

#include "analysis/judge/judge.h"
#include "analysis/judge/objectives.h"
#include "analysis/judge/record/request_ledger.h"
#include "base/sorted.h"
#include "gameday/plan/exposure.h"
#include "gameday/plan/faults/schedule.h"
#include "gameday/plan/service/bands.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::controller {
namespace {

// The faults that have a time, serialized without it.
std::map<std::string, std::string> timed_faults(const v1::Scenario& scenario) {
  std::map<std::string, std::string> timed;
  for (const auto& [name, spec] : scenario.faults()) {
    if (!spec.has_at()) continue;
    v1::Fault fault = spec;
    fault.clear_at();
    // A plan may predict a lost place as one that is cut off.
    if (spec.has_cut_off()) *fault.mutable_down() = spec.cut_off();
    timed[name] = fault.SerializeAsString();
  }
  return timed;
}

bool is_share_of_run(const std::string& measure) {
  return measure == "availability" || measure == "success_ratio";
}

bool is_probed_measure(const std::string& measure) {
  return measure == "response_p99" || measure == "lost_time" ||
         std::ranges::find(kComparedMeasures, measure) != std::end(kComparedMeasures);
}

v1::PlannedObjective objective_of(const std::string& name, const v1::Expectation& expectation) {
  v1::PlannedObjective objective;
  objective.set_name(name);
  const v1::Bounds& bounds = expectation.is();
  if (bounds.has_least()) objective.set_at_least(bounds.least().value());
  if (bounds.has_most()) objective.set_at_most(bounds.most().value());
  if (expectation.has_measure()) {
    objective.set_capability(expectation.of());
    objective.set_measure(expectation.measure());
  }
  const v1::Condition& never = expectation.never();
  if (never.has_down() && !never.has_share()) {
    objective.set_capability(never.down());
    objective.set_measure("longest_outage");
    objective.set_at_most(never.for_());
  }
  return objective;
}

// An upper limit on outages or response times: it also holds for fewer or shorter faults.
bool limits_harm(const v1::PlannedObjective& objective) {
  const std::string& measure = objective.measure();
  return objective.has_at_most() && objective.at_least() <= 0 && is_probed_measure(measure) &&
         measure != "onset" && !is_share_of_run(measure);
}

// A probe also counts the requests that fail without any fault, which the judge excuses.
bool fails_too_many_tests(const v1::PlannedObjective& objective, const v1::RunRecord& run) {
  return objective.name() == objective_name("rto", objective.capability()) &&
         sim::RequestLedger(run, objective.capability()).lost_s().value_or(0) > objective.at_most();
}

std::vector<v1::PlannedObjective> from_expectations(const v1::Scenario& written,
                                                    const v1::Scenario& played) {
  const auto timed = timed_faults(written);
  const auto timed_now = timed_faults(played);
  const bool is_same_run = timed.empty() || timed == timed_now;
  const bool is_part_of_run = std::ranges::all_of(
      timed_now, [&](const auto& entry) { return timed.contains(entry.first); });
  std::vector<v1::PlannedObjective> objectives;
  for (const std::string& name : sorted_names(played.expect())) {
    const v1::PlannedObjective objective = objective_of(name, played.expect().at(name));
    const bool has_other_length = written.has_horizon() && written.horizon() != played.horizon();
    if (is_share_of_run(objective.measure()) && has_other_length) continue;
    if (is_same_run || (is_part_of_run && limits_harm(objective))) objectives.push_back(objective);
  }
  return objectives;
}

void add_slos(const v1::Scenario& scenario, std::vector<v1::PlannedObjective>& objectives) {
  for (const std::string& capability : sorted_names(scenario.capabilities())) {
    const v1::Slo& slo = scenario.capabilities().at(capability).slo();
    std::vector<SloLimit> limits = slo_limits(slo);
    if (slo.has_rpo()) limits.push_back({"rpo", "data_lost", slo.rpo()});
    for (const SloLimit& limit : limits) {
      v1::PlannedObjective& objective = objectives.emplace_back();
      objective.set_name(objective_name(limit.objective, capability));
      objective.set_capability(capability);
      objective.set_measure(std::string(limit.measure));
      objective.set_at_most(limit.seconds);
      objective.set_unit(v1::UNIT_DURATION);
    }
  }
}

}  // namespace

double shortening_of(const std::string& name, const v1::Scenario& written,
                     const v1::Scenario& played) {
  constexpr double kEndless = 365 * 86400;
  const v1::Fault& fault = played.faults().at(name);
  if (!fault.has_at() || !fault.has_for_()) return 0;
  // A fault that is not written stands for a finding, whose failure lasts until it is repaired.
  const auto original = written.faults().find(name);
  if (original == written.faults().end() || !original->second.has_for_()) return kEndless;
  return std::max(0.0, longest_of(original->second.for_()) - longest_of(fault.for_()));
}

std::vector<v1::PlannedObjective> planned_objectives(
    const v1::Scenario& written, const v1::Scenario& played, const v1::Deployment& deployment,
    const std::vector<v1::RunRecord>& predictions) {
  std::vector<v1::PlannedObjective> objectives = from_expectations(written, played);
  // A plan has no design, so it lists the `default_objectives` like stated ones.
  v1::Scenario judged = played;
  for (auto& [name, spec] : *judged.mutable_capabilities()) {
    if (played.has_default_objectives()) *spec.mutable_slo() = objectives_of(played, spec);
  }
  add_slos(judged, objectives);
  double shortened_by_s = 0;
  for (const std::string& name : sorted_names(played.faults()))
    shortened_by_s += shortening_of(name, written, played);
  std::vector<google::protobuf::RepeatedPtrField<v1::Verdict>> verdicts;
  for (v1::RunRecord record : predictions) {
    sim::judge_objectives(judged, record);
    verdicts.push_back(record.verdicts());
  }
  for (v1::PlannedObjective& objective : objectives) {
    objective.set_of(objective.capability());
    if (played.capabilities().contains(objective.of()) && objective.measure() == "data_lost") {
      objective.set_is_at_risk(can_lose_writes(played, predictions.front(), objective.of()));
    } else if (played.capabilities().contains(objective.of()) &&
               (limits_harm(objective) || is_share_of_run(objective.measure()))) {
      objective.set_is_at_risk(can_harm(played, predictions.front(), objective.of()));
    }
    if (!deployment.probes().contains(objective.capability()) ||
        !is_probed_measure(objective.measure())) {
      objective.clear_capability();
    }
    objective.set_shortened_by_s(shortened_by_s);
    double met = 0;
    for (std::size_t run = 0; run < verdicts.size(); ++run) {
      const auto& of_run = verdicts[run];
      const auto verdict = std::ranges::find(of_run, objective.name(), &v1::Verdict::name);
      const bool is_judged = verdict != of_run.end();
      if (is_judged) objective.set_unit(verdict->unit());
      if ((!is_judged || verdict->met()) && !fails_too_many_tests(objective, predictions[run]))
        ++met;
    }
    objective.set_predicted_met(met / static_cast<double>(predictions.size()));
  }
  return objectives;
}

std::optional<double> stated_p95(const v1::GameDayPlan& plan, const std::string& capability) {
  const auto found = std::ranges::find(plan.objectives(), objective_name("p95", capability),
                                       &v1::PlannedObjective::name);
  return found == plan.objectives().end() ? std::nullopt : std::optional(found->at_most());
}

HarmLimits harm_limits_of(const v1::GameDayPlan& plan, const std::string& capability) {
  HarmLimits limits;
  for (const v1::PlannedObjective& objective : plan.objectives()) {
    if (objective.capability() != capability || !limits_harm(objective)) continue;
    if (objective.measure() == "outages" && objective.at_most() >= 1) continue;
    std::optional<double>& limit =
        objective.measure().starts_with("response_") ? limits.response_s : limits.outage_s;
    limit = std::min(limit.value_or(objective.at_most()), objective.at_most());
  }
  return limits;
}

}  // namespace chokepoint::controller
