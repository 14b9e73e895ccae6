#include "gameday/verdict/terms.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/judge/record/thresholds.h"
#include "gameday/plan/exposure.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/verdict/observation.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::controller {
namespace {

// If the record has no extents, only the objectives of its plan say it. Without any, a changed
// length may be a much shorter one.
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

double lateness_in(const Prediction& plan, const v1::RunRecord& record) {
  double most = 0;
  for (const v1::InjectionImpact& played : record.game_day().impacts()) {
    const auto planned =
        std::ranges::find(plan.injections, played.injection(), &v1::PlannedInjection::id);
    if (planned == plan.injections.end() || !played.has_from_s()) continue;
    const double start_s = planned->at_s() * pace_of(record);
    const double end_s = start_s + planned->duration_s() * pace_of(record);
    most = std::max(most, played.from_s() - start_s - std::max(0.0, played.to_s() - end_s));
  }
  return most;
}

std::map<std::string, FaultMeans> means_in(const Prediction& plan) {
  std::map<std::string, FaultMeans> means;
  std::map<std::string, int> open_pauses;  // without a block of their ports
  for (const v1::PlannedInjection& planned : plan.injections) {
    const v1::PrimitiveFault fault = primitive_fault(planned);
    FaultMeans& one = means[planned.cause()];
    if (fault.has_rpc_answer())
      (fault.rpc_answer().stale() ? one.repeats_answers : one.falsifies_results) = true;
    one.leaves_ports_open |= fault.has_rpc_answer() || fault.has_http_abort() ||
                             fault.has_service_delay() || fault.has_http_delay() ||
                             fault.has_stream_delay() || fault.has_response_loss();
    if (fault.has_process_pause() || fault.has_cgroup_freeze()) ++open_pauses[planned.cause()];
    if (fault.has_service_block()) --open_pauses[planned.cause()];
  }
  for (const auto& [fault, count] : open_pauses) means[fault].leaves_ports_open |= count > 0;
  return means;
}

bool is_brief_delay(const v1::PlannedInjection& planned) {
  const v1::PrimitiveFault fault = primitive_fault(planned);
  const double delay = std::max(fault.service_delay().delay(), fault.packet_delay().delay());
  return delay > 0 && delay < kDelayOfTakeover;
}

}  // namespace

std::optional<StatedObjective> stated_objective(const v1::PlannedObjective& objective) {
  // Only the name has the kind of the objective. Expectation names have no spaces.
  for (const std::string_view kind : {"rto", "p95", "rpo"}) {
    const std::string start = objective_name(kind, "");
    if (objective.name().starts_with(start))
      return StatedObjective{kind, objective.name().substr(start.size())};
  }
  return std::nullopt;
}

bool Terms::states(std::string_view kind, const std::string& capability) const {
  return std::ranges::contains(objectives, objective_name(kind, capability),
                               &v1::PlannedObjective::name);
}

Terms terms_of(const Prediction& plan, const v1::RunRecord& record) {
  Terms terms{.probes = plan.probes,
              .shortened_by_s = shortening_in(plan, record),
              .late_by_s = lateness_in(plan, record),
              .means = means_in(plan),
              .overruns = overruns_of(plan.injections, record)};
  // Only the bands name the capabilities that have neither a probe nor a limit.
  for (const v1::Band& band : plan.bands) terms.capabilities.insert(band.capability());
  for (const v1::FaultExtent& fault : record.game_day().extents()) {
    if (plan.is_absent)
      terms.capabilities.insert(fault.capabilities().begin(), fault.capabilities().end());
  }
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
