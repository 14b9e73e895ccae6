#pragma once
// Makes the plan of `gameday plan` and `gameday run`. It changes the scenario, by overrides, until
// the simulation has the faults that agents will really inject.

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "gameday/plan/deployment/complete_deployment.h"
#include "gameday/plan/extents.h"
#include "gameday/plan/faults/differences.h"
#include "gameday/planner/plan_request.h"

namespace chokepoint::controller {

// Call load(), use_deployment(), bind() and plan() in this order, and stop at the first errors.
class GameDayPlanner {
 public:
  GameDayPlanner(PlanRequest arguments, PlanSimulator simulator);

  // Loads the scenario, and chooses the faults.
  Errors load();
  // An empty or partial file is completed from what the agents offer.
  Errors use_deployment(DeploymentFile file);
  const v1::Scenario& scenario() const { return loaded_.scenario; }
  // Whether bind() must have a controller, and whether it can use one to locate primaries.
  bool needs_offers() const { return is_partial_; }
  // Whether a running controller can tell it more than a complete deployment does.
  bool has_questions() const;
  bool has_primaries() const;

  // Derives what the deployment lacks, and locates primaries. `client` may be an error unless
  // needs_offers().
  Errors bind(const Result<StagingQueries>& client);

  // Complete after bind().
  const v1::Deployment& deployment() const { return bound_.deployment; }
  // Empty unless the deployment was derived from a cluster.
  const v1::ClusterState& cluster() const { return cluster_; }
  // Optional, between bind() and plan(). Takes primaries from it, and corrects the scenario.
  Errors use_baseline(const v1::Baseline& baseline);

  // The plan lacks the paths of its files. It may have errors of its own: see plan_errors.
  Errors plan(v1::GameDayPlan& made);

  // Instead of plan(), after use_baseline(): what the plans of all trials share.
  Errors plan_for_trials(v1::GameDayPlan& made);
  bool has_own_outside_band() const;

  // The text of the deployment if no file has it; otherwise empty.
  std::string derived_text() const { return bound_.text == file_.text ? "" : bound_.text; }

 private:
  Errors choose_faults();
  Errors add_finding(std::vector<std::string>& faults);
  Status derive(const v1::AgentsReply& offered);
  Errors complete();
  // False if the scenario does not accept them.
  bool apply(const std::vector<std::string>& overrides);
  // Corrects the scenario, unless that breaks what the design has learned from.
  void learn_from(const v1::Baseline& baseline);
  void correct(v1::Correction correction);
  // Predicts again if staging gets more requests than these, which the scenario's users send.
  Status allow_for_load(const std::vector<v1::PlannedRate>& rates);
  // Nothing if no correction has changed the scenario, or if the plan is invalid without them.
  Result<std::optional<v1::WrittenPrediction>> predict_as_written() const;
  double recovery_check_interval() const;
  // Applies the overrides if the scenario accepts them, and adds a warning. Misplaced copies also
  // become a correction.
  void account_for(const Difference& difference);
  Status allow_for_platform();
  // The warnings, without those that an extent has as a spared part.
  std::vector<std::string> move_to_extents(FaultExtents& extents) const;
  // Extends `records_` to this many seeds.
  Status simulate(std::size_t seeds);
  // Runs of all seeds, and then those at the ends of the ranges.
  Result<std::vector<v1::RunRecord>> run_over_ranges(LoadResult loaded,
                                                     const Selection& selection) const;
  // Fills `records_` with all predicting runs.
  Status predict();
  Errors fit_horizon();
  Errors fit_probes();
  void warn_about_plan(const std::vector<v1::PlannedObjective>& objectives);

  const PlanRequest arguments_;
  const PlanSimulator simulator_;
  Selection selection_;
  v1::Scenario written_;                      // with only the user's overrides
  LoadResult loaded_;                         // with `selection_`
  std::vector<std::string> required_faults_;  // the game day is refused without one of them
  bool fits_horizon_ = false;
  DeploymentFile file_;
  bool is_partial_ = false;
  v1::Deployment derived_;
  v1::ClusterState cluster_;
  LoadedDeployment bound_;
  std::map<std::string, std::string> primaries_;  // agent by component
  std::vector<v1::RunRecord> records_;            // of `loaded_`
  std::vector<std::string> warnings_;
  std::vector<std::pair<Difference, std::string>> differences_;  // each with its warning
  std::optional<v1::Baseline> baseline_;
  double load_rate_ = 0;  // of the controller's load command
  std::map<std::string, v1::ComponentBaseline> measured_primaries_;  // part of `primaries_`
  std::vector<v1::Correction> corrections_;
};

}  // namespace chokepoint::controller
