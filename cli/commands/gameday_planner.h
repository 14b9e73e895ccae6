#pragma once
// Makes the plan of `gameday plan` and `gameday run`. It changes the scenario, by overrides, until
// the simulation has the faults that agents will really inject.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "cli/commands/gameday_plan.h"
#include "cli/files/scenario_source.h"
#include "cli/terminal/fail.h"
#include "gameday/plan/complete_deployment.h"
#include "gameday/plan/differences.h"

namespace chokepoint::cli {

// Call load(), bind() and plan() in this order, and stop at the first errors.
class GameDayPlanner {
 public:
  GameDayPlanner(const GameDayPlanArguments& arguments, const Io& io);

  // Reads the files, and chooses the faults.
  Errors load();
  const v1::Scenario& scenario() const { return loaded_.scenario; }
  // Whether bind() must have a controller, and whether it can use one to locate primaries.
  bool needs_offers() const { return is_partial_; }
  bool has_primaries() const;

  // Derives what the deployment lacks, and locates primaries. `address` may be null unless
  // needs_offers().
  Errors bind(const v1::ControllerAddress* address);

  // The plan may have errors of its own: see plan_errors.
  Finding<v1::GameDayPlan> plan();

  // The text of the deployment if no file has it; otherwise empty.
  std::string derived_text() const { return bound_.text == file_.text ? "" : bound_.text; }

 private:
  Errors choose_faults();
  Errors add_finding(std::vector<std::string>& faults);
  Errors complete();
  // Applies the overrides if the scenario accepts them, and adds a warning.
  void account_for(const controller::Difference& difference);
  // Extends `records_` to this many seeds.
  Status simulate(std::size_t seeds);
  Errors fit_horizon();
  void warn_about_plan(const std::vector<v1::PlannedObjective>& objectives);

  const GameDayPlanArguments& arguments_;
  const Io& io_;
  const ScenarioSource source_;
  Selection selection_;
  v1::Scenario written_;                      // with only the user's overrides
  LoadResult loaded_;                         // with `selection_`
  std::vector<std::string> required_faults_;  // the game day is refused without one of them
  bool fits_horizon_ = false;
  controller::DeploymentFile file_;
  bool is_partial_ = false;
  v1::Deployment derived_;
  LoadedDeployment bound_;
  std::map<std::string, std::string> primaries_;  // agent by component
  std::vector<v1::RunRecord> records_;            // of `loaded_`
  std::vector<std::string> warnings_;
};

}  // namespace chokepoint::cli
