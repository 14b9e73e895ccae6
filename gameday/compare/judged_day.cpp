#include "gameday/compare/judged_day.h"

#include <algorithm>
#include <set>
#include <vector>

#include "gameday/compare/observation.h"
#include "gameday/plan/service_samples.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::controller {

std::optional<StatedObjective> stated_objective(const v1::PlannedObjective& objective,
                                                const Prediction& prediction) {
  // Plans of version 0.3 name the capability of an objective only if a probe observes it.
  std::set<std::string> candidates = {objective.of(), objective.capability()};
  for (const v1::Band& band : prediction.bands) candidates.insert(band.capability());
  for (const std::string& capability : candidates) {
    for (const std::string_view kind : {"rto", "p95", "rpo"}) {
      if (objective.name() == objective_name(kind, capability))
        return StatedObjective{kind, capability};
    }
  }
  return std::nullopt;
}

double failed_tests_s(const Prediction& prediction, const v1::RunRecord& record,
                      const std::string& capability) {
  const double outage = measure_of(record, capability, "outage").value_or(0);
  const auto probe = prediction.probes.find(capability);
  if (probe == prediction.probes.end()) return outage;
  const ServiceSamples samples(record, capability);
  double failures = 0;
  // Sample 0 holds the steady-state check.
  for (int i = 1; i < samples.size(); ++i) failures += samples.failures(i);
  // Commands run one at a time, so those that hang make fewer tests than planned.
  const double planned_s = probe->second.every() * pace_of(record);
  const double seen_s = seconds_per_test(record, capability);
  // The first and the last test of an outage can each stand for less than an interval.
  return std::max(outage, (failures - 1) * (seen_s > 2 * planned_s ? seen_s : planned_s));
}

const v1::WriteCheck* write_check_of(const v1::RunRecord& record, const std::string& capability) {
  const auto& checks = record.game_day().writes();
  const auto found = std::ranges::find(checks, capability, &v1::WriteCheck::capability);
  return found == checks.end() ? nullptr : &*found;
}

sim::ObservedJudgement observed_harm(const Prediction& prediction, const v1::RunRecord& record,
                                     bool is_whole) {
  sim::ObservedRun run{.record = record};
  for (const auto& [name, resolution] : resolutions_of(record)) {
    const v1::WriteCheck* writes = write_check_of(record, name);
    run.capabilities[name] = {.lost_s = failed_tests_s(prediction, record, name),
                              .lost_writes_s = writes != nullptr ? writes->lost_s() : 0};
  }
  for (const v1::PlannedObjective& objective :
       prediction.objectives.value_or(std::vector<v1::PlannedObjective>())) {
    const auto stated = stated_objective(objective, prediction);
    if (!stated || !run.capabilities.contains(stated->capability)) continue;
    v1::Slo& slo = run.capabilities.at(stated->capability).slo;
    if (stated->kind == "rto") slo.set_rto(objective.at_most());
    if (stated->kind == "p95") slo.set_p95(objective.at_most());
    if (stated->kind == "rpo") slo.set_rpo(objective.at_most());
  }
  for (const auto& [fault, period] : fault_periods_of(record))
    run.faults[fault] = {period.from_s, period.to_s};
  if (!is_whole) {
    run.missing_s = std::max(record.samples().step_s(), prediction.horizon_s - record.horizon_s());
  }
  return sim::judge_observed(run);
}

}  // namespace chokepoint::controller
