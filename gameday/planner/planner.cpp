// A plan repeats one run, and is judged by many: the first seed decides the faults, and all seeds
// decide the predicted range.
#include "gameday/planner/planner.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>
#include <utility>

#include "base/sorted.h"
#include "base/wall_clock.h"
#include "gameday/plan/baseline/copies.h"
#include "gameday/plan/deployment/cluster_deployment.h"
#include "gameday/plan/deployment/derive_deployment.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/reduce.h"
#include "gameday/plan/faults/schedule.h"
#include "gameday/plan/make_plan.h"
#include "gameday/plan/objectives.h"
#include "gameday/plan/service/bands.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/planner/moved_primaries.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"
#include "scenarios/text/field_writer.h"

namespace chokepoint::controller {
namespace {

constexpr double kShortHorizon = 600;  // real seconds; a longer one is fitted to the faults
constexpr double kRecoveryCheckInterval = 30;
constexpr double kLongFault = 1800;
constexpr const char* kNoHorizon = "horizon=null";

std::string_view path_of_override(std::string_view change) {
  return change.substr(0, change.find('='));
}

bool contradicts(const std::vector<std::string>& changes, const std::string& change) {
  return std::ranges::any_of(changes, [&](const std::string& other) {
    return other != change && path_of_override(other) == path_of_override(change);
  });
}

Error no_probes(const v1::Scenario& scenario) {
  return {.message = "the controller has no probe for any capability of the scenario",
          .hint = fmt::format(
              "add one to 'probes' in its configuration, or with --local or --cluster pass "
              "--probe CAPABILITY=URL; the capabilities are: {}",
              fmt::join(sorted_names(scenario.capabilities()), ", "))};
}

// Names the faults that agents inject although the user has chosen others.
std::vector<std::string> further_fault_warnings(const std::vector<v1::PlannedInjection>& injections,
                                                const v1::Scenario& scenario,
                                                const std::vector<std::string>& chosen) {
  if (chosen.empty()) return {};
  std::set<std::string> scheduled;
  std::set<std::string> triggered;
  for (const v1::PlannedInjection& injection : injections) {
    const auto fault = scenario.faults().find(injection.cause());
    if (fault == scenario.faults().end() || std::ranges::contains(chosen, fault->first)) continue;
    (fault->second.has_when() ? triggered : scheduled).insert(fault->first);
  }
  std::vector<std::string> warnings;
  if (!scheduled.empty()) {
    warnings.push_back(
        fmt::format("The plan also injects the scheduled faults: {}. Leave them out with --alone.",
                    fmt::join(scheduled, ", ")));
  }
  if (!triggered.empty()) {
    warnings.push_back(fmt::format("The plan also injects the faults whose 'when' comes true: {}.",
                                   fmt::join(triggered, ", ")));
  }
  return warnings;
}

}  // namespace

GameDayPlanner::GameDayPlanner(PlanRequest arguments, PlanSimulator simulator)
    : arguments_(std::move(arguments)),
      simulator_(std::move(simulator)),
      selection_{.variant = arguments_.variant == "base" ? "" : arguments_.variant,
                 .overrides = arguments_.overrides} {}

Errors GameDayPlanner::load() {
  loaded_ = simulator_.load(selection_);
  if (!loaded_.errors.empty()) return loaded_.errors;
  written_ = loaded_.scenario;
  return choose_faults();
}

Errors GameDayPlanner::use_deployment(DeploymentFile file) {
  file_ = std::move(file);
  is_partial_ = is_partial(file_);
  if (!is_partial_ && !arguments_.in_cluster.is_empty()) return {choices_need_cluster()};
  return is_partial_ ? Errors{} : complete();
}

Errors GameDayPlanner::add_finding(std::vector<std::string>& faults) {
  std::map<std::string, v1::Fault> found;
  if (Errors errors = simulator_.faults_of_finding(written_, found); !errors.empty()) return errors;
  int count = 0;
  for (const auto& [name, fault] : found) {
    if (written_.faults().contains(name)) {
      faults.push_back(name);
      continue;
    }
    // The history tells game days apart by the names of their faults, and ranks change.
    std::string own = name;
    std::ranges::replace_if(
        own, [](char letter) { return letter == ' ' || letter == '/'; }, '-');
    if (written_.faults().contains(own)) own += fmt::format("-{}", ++count);
    selection_.overrides.push_back(
        fmt::format("faults.{}={}", own, FieldWriter(written_.currency()).message(fault).line()));
    faults.push_back(own);
  }
  loaded_ = simulator_.load(selection_);
  return loaded_.errors;
}

Errors GameDayPlanner::choose_faults() {
  std::vector<std::string> faults = arguments_.faults;
  if (Selection scratch = selection_; !faults.empty()) {
    if (Errors errors = simulator_.load_with_faults(scratch, faults).errors; !errors.empty()) {
      return errors;
    }
  }
  if (!arguments_.finding.empty()) {
    if (Errors errors = add_finding(faults); !errors.empty()) return errors;
  }
  const bool is_exclusive =
      !arguments_.finding.empty() || (arguments_.plays_only_chosen && !faults.empty());
  if (is_exclusive) required_faults_ = faults;
  const Result<std::vector<std::string>> schedule =
      schedule_overrides(loaded_.scenario, {.faults = faults,
                                            .is_exclusive = is_exclusive,
                                            .duration = arguments_.duration,
                                            .pace = arguments_.pace});
  if (!schedule) return {schedule.error()};
  std::ranges::copy(*schedule, std::back_inserter(selection_.overrides));
  const bool is_long =
      !written_.has_horizon() || written_.horizon() > kShortHorizon * arguments_.pace;
  const bool is_chosen =
      !faults.empty() || (arguments_.plays_only_chosen && !written_.has_horizon());
  fits_horizon_ = !contradicts(arguments_.overrides, kNoHorizon) &&
                  (arguments_.duration || !arguments_.finding.empty() || (is_chosen && is_long));
  if (fits_horizon_ && written_.has_horizon()) selection_.overrides.emplace_back(kNoHorizon);
  loaded_ = simulator_.load_with_faults(selection_, faults);
  return loaded_.errors;
}

Errors GameDayPlanner::complete() {
  bound_ = complete_deployment(file_, derived_, arguments_.checks, scenario());
  if (arguments_.deletes_local_data && bound_.deployment.has_cluster())
    bound_.deployment.mutable_cluster()->set_deletes_local_data(true);
  for (const auto& [component, agent] : primaries_) {
    // Any replica of a quorum can lead, so their order stays.
    if (!bound_.errors.empty() || scenario().components().at(component).has_quorum()) continue;
    v1::ComponentBinding& binding = bound_.deployment.mutable_components()->at(component);
    const auto measured = measured_primaries_.find(component);
    measured == measured_primaries_.end() ? bind_primary(agent, binding)
                                          : bind_primary(measured->second, binding);
  }
  if (baseline_ && bound_.errors.empty())
    put_busy_pods_first(*baseline_, scenario(), bound_.deployment);
  return bound_.errors;
}

bool GameDayPlanner::has_primaries() const {
  return std::ranges::any_of(bound_.deployment.components(),
                             [](const auto& entry) { return !entry.second.primary().empty(); });
}

bool GameDayPlanner::has_questions() const {
  return has_primaries() || bound_.deployment.has_cluster();
}

Status GameDayPlanner::derive(const v1::AgentsReply& offered) {
  cluster_ = offered.cluster();
  load_rate_ = offered.load().rate();
  if (!offered.has_cluster() && !arguments_.in_cluster.is_empty()) return choices_need_cluster();
  Result<ClusterDeployment> made =
      offered.has_cluster() ? derive_cluster_deployment(scenario(), offered, arguments_.in_cluster)
                            : ClusterDeployment{.derived = derive_deployment(scenario(), offered)};
  if (!made) return made.error();
  derived_ = std::move(made->derived.deployment);
  std::ranges::move(made->warnings, std::back_inserter(warnings_));
  for (const Difference& difference : made->derived.differences) account_for(difference);
  return Ok{};
}

Errors GameDayPlanner::bind(const Result<StagingQueries>& client) {
  if (!is_partial_ && bound_.deployment.has_cluster()) {
    const Result<v1::AgentsReply> offered = client ? client->agents() : client.error();
    if (offered) cluster_ = offered->cluster();
    if (!offered)
      warnings_.emplace_back("No controller answers, so the plan lists no local data of pods.");
  }
  if (!is_partial_ && !has_primaries()) return {};
  if (!client && !is_partial_) {
    warnings_.push_back(fmt::format(
        "Primaries could not be located ({}), so the plan assumes the first member of each.",
        client.error().message));
    return {};
  }
  if (!client) {
    const std::string& cure = client.error().hint;
    return {{.code = client.error().code,
             .message = "cannot derive the deployment: " + client.error().message,
             .hint = (cure.empty() ? "start the controller" : cure) +
                     "; or name a file with places, components and probes in --deployment; for "
                     "this host alone, use `gameday run --local`"}};
  }
  if (is_partial_) {
    const Result<v1::AgentsReply> offered = client->agents();
    if (!offered) return {offered.error()};
    if (Status derived = derive(*offered); !derived) return {derived.error()};
    if (Errors errors = complete(); !errors.empty()) {
      const bool lacks_probes = derived_.probes().empty() && bound_.deployment.probes().empty();
      return lacks_probes ? Errors{no_probes(scenario())} : errors;
    }
  }
  Errors errors;
  for (const std::string& component : sorted_names(bound_.deployment.components())) {
    const std::string& command = bound_.deployment.components().at(component).primary();
    if (command.empty()) continue;
    if (const auto located = agent_of_primary(component, command, client->locate_primary)) {
      primaries_[component] = *located;
    } else {
      errors.push_back(located.error());
    }
  }
  return errors.empty() ? complete() : errors;
}

bool GameDayPlanner::apply(const std::vector<std::string>& overrides) {
  if (overrides.empty()) return false;
  Selection changed = selection_;
  changed.overrides.insert(changed.overrides.end(), overrides.begin(), overrides.end());
  LoadResult loaded = simulator_.load(changed);
  if (!loaded.errors.empty()) return false;
  selection_ = std::move(changed);
  loaded_ = std::move(loaded);
  records_.clear();
  return true;
}

void GameDayPlanner::account_for(const Difference& difference) {
  // What the user has set wins.
  const bool is_included = std::ranges::none_of(difference.overrides,
                                                [&](const std::string& change) {
                                                  return contradicts(arguments_.overrides, change);
                                                }) &&
                           apply(difference.overrides);
  if (is_included && difference.is_misplaced) {
    v1::Correction& correction = corrections_.emplace_back();
    correction.set_text(difference.text);
    correction.mutable_overrides()->Assign(difference.overrides.begin(),
                                           difference.overrides.end());
  }
  std::string warning = difference.text;
  warning += is_included ? " The prediction allows for this." : " The prediction ignores this.";
  if (!difference.advice.empty()) warning += " " + difference.advice;
  differences_.emplace_back(difference, warning);
  if (difference.needs_warning && !std::ranges::contains(warnings_, warning))
    warnings_.push_back(std::move(warning));
}

Status GameDayPlanner::allow_for_platform() {
  if (!deployment().has_cluster()) return Ok{};
  if (Status done = simulate(1); !done) return done;
  for (const Difference& difference :
       platform_differences({scenario(), deployment(), records_.front(), primaries_}, cluster_))
    account_for(difference);
  return Ok{};
}

std::vector<std::string> GameDayPlanner::move_to_extents(FaultExtents& extents) const {
  std::vector<std::string> warnings = warnings_;
  for (const auto& [difference, warning] : differences_) {
    if (extents.add(difference)) std::erase(warnings, warning);
  }
  return warnings;
}

double GameDayPlanner::recovery_check_interval() const {
  return fits_horizon_ ? kRecoveryCheckInterval * arguments_.pace : 0;
}

Status GameDayPlanner::simulate(std::size_t seeds) {
  if (records_.size() >= seeds) return Ok{};
  Result<std::vector<v1::RunRecord>> more =
      simulator_.run({.loaded = loaded_,
                      .selection = selection_,
                      .first_seed = arguments_.seed + records_.size(),
                      .count = seeds - records_.size(),
                      .check_recovery_every = recovery_check_interval()});
  if (!more) return more.error();
  for (v1::RunRecord& record : *more) records_.push_back(std::move(record));
  return Ok{};
}

Result<std::vector<v1::RunRecord>> GameDayPlanner::run_over_ranges(
    LoadResult loaded, const Selection& selection) const {
  clear_fault_ranges(loaded.scenario);
  return simulator_.run({.loaded = loaded,
                         .selection = selection,
                         .first_seed = arguments_.seed,
                         .count = arguments_.seeds,
                         .check_recovery_every = recovery_check_interval(),
                         .covers_ranges = true});
}

Status GameDayPlanner::predict() {
  if (scenario().ranges().empty()) return simulate(arguments_.seeds);
  Result<std::vector<v1::RunRecord>> records = run_over_ranges(loaded_, selection_);
  if (!records) return records.error();
  records_ = *std::move(records);
  if (fits_horizon_ || scenario().has_horizon()) return Ok{};
  // The game day must last long enough to see the latest recovery.
  const double longest = std::ranges::max(records_, {}, &v1::RunRecord::horizon_s).horizon_s();
  const bool is_extended =
      longest > records_.front().horizon_s() && apply({"horizon=" + format_duration(longest)});
  return is_extended ? predict() : Ok{};
}

Errors GameDayPlanner::fit_horizon() {
  if (Status done = predict(); !done) return {done.error()};
  const std::optional<double> recovered = recovered_at(records_);
  if (!recovered && !written_.has_horizon()) {
    return {{.message = "a fault of the game day has no end",
             .hint = "say how long it lasts: --for 1min"}};
  }
  std::erase(selection_.overrides, kNoHorizon);
  if (recovered) {
    const double watched = bound_.deployment.guards().watch_after() * arguments_.pace;
    double horizon = std::max(1.0, std::ceil(*recovered + watched));
    if (written_.has_horizon() && !arguments_.duration && arguments_.finding.empty()) {
      horizon = std::min(horizon, written_.horizon());
    }
    selection_.overrides.push_back("horizon=" + format_duration(horizon));
  }
  loaded_ = simulator_.load(selection_);
  records_.clear();
  return loaded_.errors;
}

void GameDayPlanner::warn_about_plan(const std::vector<v1::PlannedObjective>& objectives) {
  std::vector<std::string> unjudged = sorted_names(written_.expect());
  for (const v1::PlannedObjective& objective : objectives) std::erase(unjudged, objective.name());
  if (!unjudged.empty()) {
    warnings_.push_back(
        fmt::format("These expectations describe another run, so they are not judged: {}.",
                    fmt::join(unjudged, ", ")));
  }
  double longest = 0;
  const std::vector<v1::PlannedInjection> injections =
      reduce(records_.front(), scenario(), bound_.deployment, arguments_.pace).injections;
  // They come first, because a full screen leaves out the last warnings.
  const std::vector<std::string> further = further_fault_warnings(
      injections, scenario(), required_faults_.empty() ? arguments_.faults : required_faults_);
  warnings_.insert(warnings_.begin(), further.begin(), further.end());
  if (baseline_) {
    std::ranges::move(reach_warnings(injections, bound_.deployment, *baseline_),
                      std::back_inserter(warnings_));
  }
  for (const v1::PlannedInjection& injection : injections) {
    longest = std::max(longest, injection.duration_s());
  }
  if (longest > kLongFault) {
    warnings_.push_back(
        fmt::format("A fault lasts {}; by default, agents allow less than 1 h. Shorten it with "
                    "--for 1min.",
                    readable_duration(longest)));
  }
  for (const v1::Measure& measure : records_.front().measures()) {
    const auto probe = bound_.deployment.probes().find(measure.subject());
    if (measure.name() != "response_p95" || probe == bound_.deployment.probes().end() ||
        measure.value() <= probe->second.timeout()) {
      continue;
    }
    warnings_.push_back(
        fmt::format("Users of {} are predicted to wait {}, but its probe gives up after {}. Raise "
                    "its 'timeout' in the deployment.",
                    measure.subject(), readable_duration(measure.value()),
                    readable_duration(probe->second.timeout())));
  }
  const double recovery_s =
      (recovered_at(records_).value_or(0) - fault_period_of(records_.front()).to_s) /
      arguments_.pace;
  if (const v1::Guards& guards = deployment().guards();
      guards.has_recover_within() && recovery_s > guards.recover_within()) {
    warnings_.push_back(fmt::format(
        "The recovery is predicted to take {}, but the probes give up after {}. Raise "
        "'recover_within' in the deployment.",
        readable_duration(std::ceil(recovery_s)), readable_duration(guards.recover_within())));
  }
  if (!is_partial_) return;
  for (const std::string& capability : sorted_names(scenario().capabilities())) {
    if (bound_.deployment.probes().contains(capability)) continue;
    warnings_.push_back(fmt::format("No probe tests {}, so its outages go unseen.", capability));
  }
}

// Corrections add users, so those of the written scenario count.
Errors GameDayPlanner::fit_probes() {
  constexpr double kRatePeriod = 60;
  ProbeTerms terms{.objectives = planned_objectives(written_, scenario(), deployment(), records_),
                   .pace = arguments_.pace};
  for (const v1::CapabilityBaseline& one : baseline_.value_or(v1::Baseline()).capabilities()) {
    for (const double answer_s : one.response_s())
      terms.slow_answer_s = std::max(terms.slow_answer_s, answer_s);
  }
  double delay_s = 0;
  for (const auto& [name, fault] : scenario().faults()) {
    if (fault.has_at() && fault.by().unit() == v1::UNIT_DURATION)
      delay_s = std::max(delay_s, fault.by().value());
  }
  terms.slow_answer_s += delay_s;
  limit_probe_rates(written_, simulator_.rates(written_, kRatePeriod * arguments_.pace),
                    arguments_.pace, derived_);
  fit_to_objectives(written_, terms, own_guards(file_, deployment().guards()), derived_);
  return complete();
}

Errors GameDayPlanner::plan(v1::GameDayPlan& made) {
  if (Status done = simulate(1); !done) return {done.error()};
  FaultExtents extents(written_, scenario(), records_.front());
  for (const auto find : {placement_differences, injection_differences, stand_in_differences}) {
    if (Status done = simulate(1); !done) return {done.error()};
    const std::vector<Difference> found = find({.scenario = scenario(),
                                                .deployment = bound_.deployment,
                                                .record = records_.front(),
                                                .primaries = primaries_});
    Errors unplayed;
    for (const Difference& difference : found) {
      account_for(difference);
      if (!std::ranges::contains(required_faults_, difference.unplayed_fault)) continue;
      unplayed.push_back({.message = difference.text, .hint = binding_hint(difference.text)});
    }
    if (!unplayed.empty()) return unplayed;
  }
  if (Status done = allow_for_platform(); !done) return {done.error()};
  if (Errors errors = fits_horizon_ ? fit_horizon() : Errors{}; !errors.empty()) return errors;
  if (Status done = predict(); !done) return {done.error()};
  const std::vector<v1::PlannedRate> rates =
      simulator_.rates(scenario(), records_.front().horizon_s());
  if (Errors errors = is_partial_ ? fit_probes() : Errors{}; !errors.empty()) return errors;
  if (Status done = allow_for_load(rates); !done) return {done.error()};
  const std::vector<v1::PlannedObjective> objectives =
      planned_objectives(written_, scenario(), bound_.deployment, records_);
  warn_about_plan(objectives);
  const Result<std::optional<v1::WrittenPrediction>> as_written = predict_as_written();
  if (!as_written) return {as_written.error()};
  const std::vector<std::string> warnings = move_to_extents(extents);
  made = make_plan({.scenario = scenario(),
                    .predictions = records_,
                    .deployment = bound_.deployment,
                    .deployment_text = bound_.text,
                    .pace = arguments_.pace,
                    .now = seconds_since_1970(),
                    .objectives = objectives,
                    .rates = rates,
                    .warnings = warnings,
                    .baseline = baseline_,
                    .corrections = corrections_,
                    .as_written = *as_written,
                    .extents = extents.all(),
                    .cluster = &cluster_});
  return {};
}

}  // namespace chokepoint::controller
