#include "analysis/play/trials/data_loss.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "analysis/design/failures/data_stores.h"
#include "analysis/judge/record/statements.h"
#include "analysis/play/outcomes/destroyed_data.h"
#include "scenarios/loader/stated_ranges.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

// An upper bound, for the end of a run.
double longest_restore(const v1::Scenario& design, const std::string& store) {
  constexpr double kUnusualDraw = 5;  // times the mean
  double seconds = 0;
  for (const auto& [name, team] : design.teams()) {
    for (const auto& [step, spec] : team.runbook()) seconds += mean_of(spec.takes());
  }
  double bandwidth = 1e9;  // below that of a rack
  for (const auto& [path, place] : design.places()) {
    if (place.bandwidth() > 0) bandwidth = std::min(bandwidth, place.bandwidth());
  }
  double stated = 0;
  std::vector<std::string> destroyed = mirrors_of(design, store);
  destroyed.push_back(store);
  for (const std::string& name : destroyed) {
    const double restore = design.components().at(name).restore();
    if (restore < kNeverSeconds) stated = std::max(stated, restore);
  }
  return stated + kUnusualDraw * (seconds + design.components().at(store).data() / bandwidth);
}

}  // namespace

bool needs_restore_run(const DesignView& view, const std::string& store) {
  const v1::Component& spec = view.spec(store);
  const DataObjectives stated = objectives_for(view, store);
  const bool states_backup = spec.has_backup() || spec.no_backup();
  return has_restore_step(view.design, store) || (states_backup && (stated.rpo || stated.has_rto));
}

void prepare_restore_run(const std::string& store, double hidden_for, Job& job) {
  constexpr double kLongestWait = 6 * 3600;  // longer timers get a run of their own
  auto& components = *job.scenario.mutable_components();
  if (!components.contains(store)) return;  // the failure comes from another design
  const v1::Component& spec = components.at(store);
  for (const std::string& name : mirrors_of(job.scenario, store)) {
    v1::Component& mirror = components.at(name);
    mirror.set_no_backup(spec.no_backup());
    mirror.clear_backup();
    if (spec.has_backup()) mirror.set_backup(spec.backup());
    if (spec.has_restore() && !mirror.has_restore()) mirror.set_restore(spec.restore());
  }
  StopRule& stop = job.options.stop;
  stop.linger = std::min(hidden_for, kLongestWait) + kFailureLasts / 2;
  stop.extended_limit += 2 * stop.linger + longest_restore(job.scenario, store);
}

std::optional<double> end_without_restore(const std::string& store, const v1::RunRecord& record) {
  if (std::ranges::contains(findings::components_with_event(record, v1::DATA_EVENT_RESTORED),
                            store))
    return std::nullopt;
  return record.horizon_s();
}

void add_unsimulated_data_losses(const FailureSpace& space, TrialResults& results) {
  for (std::size_t index = 0; index < space.candidates.size(); ++index) {
    if (space.candidates[index].kind() != kinds::kDestroyed) continue;
    v1::SearchRun& result = results[{index}];
    if (result.has_harm() && !result.harm().is_estimate()) continue;
    const std::string& store = space.candidates[index].name();
    const v1::Component& spec = space.scenario.components().at(store);
    v1::Harm& harm = *result.mutable_harm();
    const std::optional<std::size_t> crash = space.find(kinds::kComponent, store);
    if (crash && !has_restore_step(space.scenario, store)) harm = space.predicted_harm(*crash);
    harm.set_is_estimate(true);
    harm.set_loses_all_data(spec.no_backup());
    const DesignView& view = space.judge->view();
    if (!objectives_for(view, store).rpo || backup_breaks_rpo(view, store))
      harm.set_lost_writes_s(spec.backup());
    result.set_lost_writes_s(spec.backup());
  }
}

}  // namespace chokepoint::sim
