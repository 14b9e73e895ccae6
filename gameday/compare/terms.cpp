#include "gameday/compare/terms.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/record/thresholds.h"
#include "gameday/compare/observation.h"
#include "gameday/plan/actions.h"
#include "gameday/plan/exposure.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::controller {
namespace {

// Up to version 0.5, only the objectives of a plan say it. Without any, a changed length may be a
// much shorter one.
double shortening_in(const Prediction& plan, const v1::RunRecord& record) {
  double total = 0;
  for (const v1::FaultExtent& one : record.game_day().extents()) total += one.shortened_by_s();
  if (!record.game_day().extents().empty()) return total;
  if (plan.objectives && !plan.objectives->empty())
    return plan.objectives->front().shortened_by_s();
  const bool sets_length = std::ranges::any_of(plan.overrides, [](std::string_view change) {
    const std::string_view path = change.substr(0, change.find('='));
    const bool is_new_fault = std::ranges::count(path, '.') == 1;
    return path.starts_with("faults.") && (is_new_fault || path.ends_with(".for"));
  });
  return sets_length ? sim::kFailureLasts : 0;
}

bool is_brief_delay(const v1::PlannedInjection& planned) {
  const v1::PrimitiveFault fault = primitive_fault(planned);
  const double delay = std::max(fault.service_delay().delay(), fault.packet_delay().delay());
  return delay > 0 && delay < kDelayOfTakeover;
}

}  // namespace

std::optional<StatedObjective> stated_objective(const v1::PlannedObjective& objective) {
  // Plans of version 0.3 have the capability only in the name. Expectation names have no spaces.
  for (const std::string_view kind : {"rto", "p95", "rpo"}) {
    const std::string start = objective_name(kind, "");
    if (objective.name().starts_with(start))
      return StatedObjective{kind, objective.name().substr(start.size())};
  }
  return std::nullopt;
}

bool Terms::states(std::string_view kind, const std::string& capability) const {
  return std::ranges::count(objectives, objective_name(kind, capability),
                            &v1::PlannedObjective::name) > 0;
}

Terms terms_of(const Prediction& plan, const v1::RunRecord& record) {
  Terms terms{.probes = plan.probes, .shortened_by_s = shortening_in(plan, record)};
  // Only the bands name the capabilities that have neither a probe nor a limit.
  for (const v1::Band& band : plan.bands) terms.capabilities.insert(band.capability());
  for (const auto& [name, probe] : plan.probes) terms.capabilities.insert(name);
  for (const v1::PlannedInjection& planned : plan.injections) {
    double& end_s = terms.planned_ends_s[planned.cause()];
    end_s = std::max(end_s, (planned.at_s() + planned.duration_s()) * pace_of(record));
  }
  const bool spares_data =
      !plan.injections.empty() && std::ranges::all_of(plan.injections, is_brief_delay);
  for (v1::PlannedObjective objective :
       plan.objectives.value_or(std::vector<v1::PlannedObjective>())) {
    const std::optional<StatedObjective> stated = stated_objective(objective);
    if (!stated) continue;
    objective.clear_predicted_met();
    objective.set_is_at_risk(stated->kind != "rpo" || !spares_data);
    terms.capabilities.insert(stated->capability);
    terms.objectives.push_back(objective);
  }
  return terms;
}

}  // namespace chokepoint::controller
