#include "cli/gameday/commands/series_days.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "analysis/compare/days/day_cases.h"
#include "analysis/compare/days/series_table.h"
#include "analysis/compare/days/untried_events.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/played_design.h"
#include "base/hyphenated.h"
#include "cli/commands/bad_days.h"
#include "cli/commands/playing.h"
#include "gameday/plan/sha256.h"
#include "gameday/plan/watch.h"
#include "scenarios/model/canonical_bytes.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMostChoicesOfDay = 20;
constexpr double kBaselineOfDay = 10;  // seconds, roughly, to measure the healthy system and plan

std::string key_of_day(v1::BadDay day, const v1::Scenario& design,
                       const GameDayRunArguments& arguments) {
  const controller::PlanRequest& request = arguments.plan.request;
  day.clear_title();
  day.clear_sources();
  day.clear_assumes();
  day.clear_every();
  day.clear_guessed();
  return controller::sha256(
      canonical_bytes(day) +
      fmt::format("{} {} {} {} {} {}", sim::played_digest(design, {}), arguments.plan.deployment,
                  static_cast<int>(arguments.fail_on), request.duration.value_or(0), request.pace,
                  request.overrides));
}

}  // namespace

std::string reason_from(const Error& error) {
  std::string text = error.message;
  if (text.ends_with('.')) text.pop_back();
  if (!error.hint.empty()) text += "; " + error.hint;
  std::ranges::replace(text, '\n', ' ');
  return text;
}

SeriesDays::SeriesDays(const GameDayRunArguments& arguments, const Io& io)
    : arguments_(arguments),
      io_(io),
      source_(arguments.plan.file, io, ScenarioSource::Import::quiet) {}

Finding<v1::Series> SeriesDays::load() {
  const controller::PlanRequest& request = arguments_.plan.request;
  const Finding<sim::Design> design = source_.design(
      {request.variant, request.overrides}, {.seed = request.seed, .samples_components = false});
  if (!design) return design.errors;
  const Finding<std::vector<sim::Day>> days = days_in(arguments_.plan.against, io_);
  if (!days) return days.errors;
  scenario_ = design.value.scenario;
  v1::Series series;
  series.set_scenario(scenario_.scenario());
  series.set_variant(design.value.options.variant);
  if (arguments_.fail_on == FailOn::worse) series.set_fails_on_worse(true);
  for (const sim::Day& day : days.value) names_.insert(day.spec.name());
  const bool is_gate = arguments_.fail_on == FailOn::system || series.fails_on_worse();
  for (const sim::Day& day : days.value) {
    for (const auto& [word, meant] : sim::similar_targets(
             {design.value.scenario}, {day.spec.phases().begin(), day.spec.phases().end()})) {
      if (!meant.is_misspelt || !is_gate) continue;
      return Error{.message = fmt::format("the day '{}' names '{}', which the design lacks",
                                          day.spec.name(), word),
                   .hint = fmt::format("did you mean '{}'? Nothing was injected", meant.name)};
    }
    if (const Status added = add_rows(design.value, day, series); !added) return added.error();
  }
  return series;
}

// It names a folder too.
std::string SeriesDays::unused_name(const std::string& day, const std::string& target) {
  constexpr std::size_t kLongestTarget = 60;
  const std::string stem = day + hyphenated("-" + target.substr(0, kLongestTarget));
  std::string name = stem;
  for (int number = 2; !names_.insert(name).second; ++number)
    name = fmt::format("{}-{}", stem, number);
  return name;
}

Status SeriesDays::add_rows(const sim::Design& design, sim::Day day, v1::Series& series) {
  day.tries_each_machine = true;
  v1::SeriesDay row;
  row.set_name(day.spec.name());
  row.set_title(day.spec.title());
  row.set_key(key_of_day(day.spec, design.scenario, arguments_));
  const Playing playing(io_, "runs of " + row.name());
  sim::Effort effort = playing.effort();
  effort.judges_each_case = true;
  const Result<sim::Played> played = sim::play(design, sim::bad_day(day), effort);
  if (!played) {
    if (Error error = played.error(); error.code != Code::not_found) {
      error.message =
          fmt::format("the day '{}' cannot be simulated: {}", row.name(), error.message);
      return error;
    }
    row.set_stage(v1::SeriesDay::STAGE_NO_TARGET);
    row.set_reason(reason_from(played.error()));
    *series.add_days() = row;
    return Ok{};
  }
  row.set_stage(v1::SeriesDay::STAGE_PLANNED);
  row.set_reason(played->omission);
  const auto add_row = [&](const std::string& target) -> v1::SeriesDay& {
    v1::SeriesDay& own = *series.add_days() = row;
    own.set_target(target);
    if (played->cases.size() == 1) return own;
    own.set_choice_of(row.name());
    own.set_name(unused_name(row.name(), target));
    own.set_title(fmt::format("{}: {}", row.title(), target));
    return own;
  };
  std::vector<std::string> left_out;
  for (std::size_t rank = 0; rank < played->cases.size(); ++rank) {
    const sim::PlayedCase& one = played->cases[rank];
    if (rank >= kMostChoicesOfDay) {
      left_out.push_back(one.target);
      continue;
    }
    v1::SeriesDay& own = add_row(one.target);
    sim::set_prediction(one.record, own);
    choices_[own.name()] = {one.faults, one.job.options.overrides};
    for (const std::string& name : one.faults)
      (*scenario_.mutable_faults())[fmt::format("{}-choice-{}", name, rank + 1)] =
          one.job.scenario.faults().at(name);
  }
  if (left_out.empty()) return Ok{};
  v1::SeriesDay& rest = add_row("other targets");
  rest.set_stage(v1::SeriesDay::STAGE_SKIPPED);
  rest.set_reason(fmt::format("a day plays at most {} targets; name {} in days of their own",
                              kMostChoicesOfDay, sim::short_list(left_out)));
  return Ok{};
}

GameDayRunArguments SeriesDays::arguments_of(const v1::SeriesDay& day) const {
  GameDayRunArguments own{.plan = arguments_.plan, .fail_on = arguments_.fail_on};
  if (own.plan.output == Output::json) own.plan.output = Output::text;
  if (const auto choice = choices_.find(day.name()); choice != choices_.end()) {
    own.plan.request.faults = choice->second.faults;
    own.plan.request.overrides = choice->second.overrides;
  }
  return own;
}

void SeriesDays::check(const ControllerSession& session, v1::SeriesDay& day) const {
  const Finding<v1::GameDayPlan> plan = check_game_day(arguments_of(day), session, io_);
  if (is_interrupted()) return;
  if (!plan) {
    day.set_stage(v1::SeriesDay::STAGE_SKIPPED);
    return day.set_reason(reason_from(plan.errors.front()));
  }
  day.set_length_s(kBaselineOfDay + plan.value.deployment().guards().steady_before() +
                   controller::length_of(plan.value));
  predict(plan.value, day);
}

void join_skipped_choices(v1::Series& series) {
  std::set<std::string> playable;
  for (const v1::SeriesDay& day : series.days()) {
    if (day.stage() != v1::SeriesDay::STAGE_SKIPPED) playable.insert(day.choice_of());
  }
  std::set<std::string> joined;
  const auto all = std::exchange(*series.mutable_days(), {});
  for (v1::SeriesDay day : all) {
    if (day.stage() == v1::SeriesDay::STAGE_SKIPPED && !playable.contains(day.choice_of()) &&
        day.has_choice_of()) {
      if (!joined.insert(day.choice_of()).second) continue;
      day.set_name(day.choice_of());
      day.mutable_title()->resize(day.title().rfind(": " + day.target()));
      day.clear_choice_of();
      day.clear_target();
    }
    *series.add_days() = std::move(day);
  }
}

void SeriesDays::predict(const v1::GameDayPlan& plan, v1::SeriesDay& day) const {
  const Finding<sim::Design> design = source_.design(
      {plan.variant(), {plan.overrides().begin(), plan.overrides().end()}},
      {.seed = plan.first_seed(), .fault_seed = plan.first_seed(), .samples_components = false});
  if (!design) return;
  const Playing playing(io_);
  if (const Result<sim::Played> played = sim::play(design.value, sim::as_drawn(), playing.effort()))
    sim::set_prediction(played->worst().record, day);
}

}  // namespace chokepoint::cli
