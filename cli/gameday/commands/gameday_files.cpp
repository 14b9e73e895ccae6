#include "cli/gameday/commands/gameday_files.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>
#include <vector>

#include "analysis/design/failures/failures.h"
#include "analysis/play/run/run_bands.h"
#include "analysis/search/repeat/named_failures.h"
#include "base/processors.h"
#include "base/sorted.h"
#include "cli/commands/run_finding.h"
#include "cli/gameday/commands/learning.h"
#include "cli/gameday/files/staging_files.h"
#include "cli/gameday/remote/controller_client.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/signals.h"
#include "gameday/plan/faults/schedule.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/text_file.h"
#include "sim/run.h"
#include "sim/users/demand.h"

namespace chokepoint::cli {
namespace {

std::vector<v1::PlannedRate> planned_rates(const v1::Scenario& scenario, double horizon) {
  const sim::Demand demand(scenario);
  std::vector<v1::PlannedRate> rates;
  for (const std::string& capability : sorted_names(scenario.capabilities())) {
    v1::PlannedRate& rate = rates.emplace_back();
    rate.set_capability(capability);
    rate.set_per_second(demand.rate(capability, 0, horizon));
  }
  return rates;
}

Errors search_for_faults(const ScenarioSource& source, const controller::PlanRequest& request,
                         const Io& io, const v1::Scenario& scenario,
                         std::map<std::string, v1::Fault>& faults) {
  const Selection selection{.variant = request.variant, .overrides = request.overrides};
  const Result<sim::ChosenFinding> chosen =
      chosen_failures(source, selection, request.seed, {}, request.finding, io);
  if (!chosen) return {chosen.error()};
  if (!chosen->script_warning.empty()) spdlog::warn("{}", chosen->script_warning);
  const sim::Failures& failures = chosen->failures;
  if (const Status known = sim::check_targets(scenario, failures); !known) return {known.error()};
  faults =
      sim::faults_of(scenario, failures, controller::finding_duration_s(scenario, request.pace));
  for (auto& [name, fault] : faults) fault.set_every(sim::kYear);
  return {};
}

Result<std::vector<v1::RunRecord>> run_predictions(const controller::PredictingRuns& runs,
                                                   std::uint64_t fault_seed, const Io& io) {
  std::vector<sim::Job> jobs;
  for (std::size_t i = 0; i < runs.count; ++i) {
    sim::Job& job = jobs.emplace_back(sim::Job{.scenario = runs.loaded.scenario,
                                               .options = {.seed = runs.first_seed + i,
                                                           .fault_seed = fault_seed,
                                                           .variant = runs.selection.variant,
                                                           .overrides = runs.selection.overrides,
                                                           .digest = runs.loaded.digest}});
    if (runs.check_recovery_every > 0) job.options.stop.check_every = runs.check_recovery_every;
  }
  const unsigned workers = usable_processors();
  std::vector<v1::RunRecord> records;
  Progress progress(io.err);
  for (Result<v1::RunRecord>& record : sim::run_forked(jobs, workers, progress.callback())) {
    if (!record) return record.error();
    records.push_back(*std::move(record));
  }
  if (!runs.covers_ranges) return records;
  return bands::with_runs_at_ends(jobs.front(), std::move(records),
                                  {.workers = workers, .progress = progress.callback()});
}

std::vector<controller::Observation> observations_behind(const ScenarioSource& source,
                                                         const std::string& variant) {
  controller::StagingRecords records;
  add_records_behind(source.load({variant}).scenario, source.name(), records);
  return controller::observations_in(records, variant, learning_simulator(source)).observations;
}

// The result refers to all three arguments.
controller::PlanSimulator plan_simulator_of(const ScenarioSource& source,
                                            const controller::PlanRequest& request, const Io& io) {
  return {.load = [&](const Selection& selection) { return source.load(selection); },
          .load_with_faults =
              [&](Selection& selection, const std::vector<std::string>& faults) {
                return source.load_with_faults(selection, faults, request.seed);
              },
          .faults_of_finding =
              [&](const v1::Scenario& scenario, std::map<std::string, v1::Fault>& faults) {
                return search_for_faults(source, request, io, scenario, faults);
              },
          .run =
              [&](const controller::PredictingRuns& runs) {
                return run_predictions(runs, request.seed, io);
              },
          .rates = planned_rates,
          .learning = learning_simulator(source),
          .observations = [&] { return observations_behind(source, request.variant); }};
}

}  // namespace

FilePlanner::FilePlanner(const GameDayPlanArguments& arguments, const Io& io)
    : arguments_(arguments),
      source_(arguments.file, io),
      planner_(arguments.request, plan_simulator_of(source_, arguments.request, io)) {}

Errors FilePlanner::load() {
  if (Errors errors = planner_.load(); !errors.empty()) return errors;
  source_.warn_of_ignored_fields({arguments_.request.variant}, arguments_.request.overrides);
  if (arguments_.deployment.empty()) return planner_.use_deployment({});
  const Result<std::string> text = read_text_file(arguments_.deployment);
  if (!text) return {text.error()};
  return planner_.use_deployment({.name = arguments_.deployment, .text = *text});
}

Errors FilePlanner::bind(const v1::ControllerAddress* address) {
  if (!needs_offers() && !has_questions()) return {};
  // The connection ends before the simulations fork.
  const auto client = address != nullptr
                          ? ControllerClient::dial(*address)
                          : Error{.code = Code::unavailable, .message = "no controller answers"};
  if (!client) return planner_.bind(client.error());
  return planner_.bind(controller::StagingQueries{
      .agents = [&] { return (*client)->agents(true); },
      .locate_primary = [&](const std::string& name) { return (*client)->locate_primary(name); }});
}

Errors FilePlanner::measure_baseline(const v1::ControllerAddress& address) {
  // The connection ends before the simulations fork.
  const auto reply = [&]() -> Result<v1::BaselineReply> {
    const auto client = ControllerClient::dial(address);
    if (!client) return client.error();
    return (*client)->measure_baseline(planner_.deployment(), is_interrupted);
  }();
  if (!reply) return {reply.error()};
  Errors problems;
  for (const v1::PlanProblem& problem : reply->problems()) {
    problems.push_back({.message = problem.message(), .hint = problem.hint()});
  }
  return problems.empty() ? planner_.use_baseline(reply->baseline()) : problems;
}

Finding<controller::Staging> FilePlanner::staging() {
  controller::Staging staging;
  if (const Errors errors = planner_.plan_for_trials(staging.plan); !errors.empty()) return errors;
  staging.scenario = scenario();
  staging.has_own_outside_band = planner_.has_own_outside_band();
  return staging;
}

Finding<v1::GameDayPlan> FilePlanner::plan() {
  v1::GameDayPlan plan;
  if (const Errors errors = planner_.plan(plan); !errors.empty()) {
    if (errors.size() == 1) return errors.front();
    return errors;
  }
  plan.set_scenario_file(std::filesystem::absolute(arguments_.file).lexically_normal());
  if (library_scenario_at(arguments_.file) != nullptr) plan.set_scenario_file(arguments_.file);
  if (derived_text().empty()) {
    plan.set_deployment_file(std::filesystem::absolute(arguments_.deployment).lexically_normal());
  }
  return plan;
}

}  // namespace chokepoint::cli
