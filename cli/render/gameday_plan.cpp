#include "cli/render/gameday_plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "base/sorted.h"
#include "cli/render/bands.h"
#include "cli/render/baseline.h"
#include "cli/render/reading.h"
#include "cli/render/table.h"
#include "gameday/plan/bands.h"
#include "gameday/plan/service.h"
#include "scenarios/model/bounds.h"
#include "scenarios/model/readable.h"

namespace chokepoint::cli {
namespace {

// To the millisecond.
std::string seconds(double value) { return exact_duration(std::round(value * 1000) / 1000); }

// The fault without its duration, which has a column of its own.
std::string body_of(const v1::PlannedInjection& injection) {
  std::string text = injection.fault().substr(injection.fault().find('\n') + 1);
  while (text.ends_with('\n')) text.pop_back();
  return text;
}

std::string injections_of(const v1::GameDayPlan& plan, Colour colour) {
  Table table({Align::right, Align::right, Align::left, Align::left, Align::left});
  table.add({{"at", Tone::dim},
             {"for", Tone::dim},
             {"agent", Tone::dim},
             {"cause", Tone::dim},
             {"fault", Tone::dim}});
  for (const v1::PlannedInjection& injection : plan.injections()) {
    table.add({{seconds(injection.at_s())},
               {seconds(injection.duration_s())},
               {injection.agent()},
               {injection.cause()},
               {body_of(injection)}});
  }
  return paint("Injected", Tone::strong, colour) + "\n" + table.text(colour);
}

std::string work_of(const v1::GameDayPlan& plan, Colour colour) {
  if (plan.work().empty()) return "";
  Table table({Align::right, Align::right, Align::left, Align::left});
  table.add({{"begin", Tone::dim}, {"done", Tone::dim}, {"by", Tone::dim}, {"step", Tone::dim}});
  for (const v1::PlannedWork& one : plan.work()) {
    table.add({{seconds(one.from_s())}, {seconds(one.to_s())}, {one.by()}, {one.action()}});
  }
  return "\n" + paint("Manual steps", Tone::strong, colour) + " (the prediction assumes them)\n" +
         table.text(colour);
}

std::string unbound_of(const v1::GameDayPlan& plan, Colour colour) {
  // One line for each reason and fault: there may be many racks and replicas.
  std::map<std::tuple<std::string, std::string>, std::pair<std::string, int>> groups;
  for (const v1::UnboundInjection& one : plan.unbound()) {
    auto& [first, count] = groups[{one.reason(), one.injection().fault()}];
    if (count++ == 0) first = one.injection().target();
  }
  if (groups.empty()) return "";
  Table table({Align::left, Align::left, Align::left});
  for (const auto& [key, group] : groups) {
    const auto& [reason, fault] = key;
    const std::string more = group.second > 1 ? fmt::format(" and {} more", group.second - 1) : "";
    table.add({{fault.empty() ? "-" : fault}, {group.first + more}, {reason}});
  }
  return "\n" + paint("Only simulated", Tone::strong, colour) + "\n" + table.text(colour);
}

std::string bands_of(const v1::GameDayPlan& plan, Colour colour) {
  Table table({Align::left, Align::left, Align::right, Align::right, Align::right, Align::right});
  table.add({{"capability", Tone::dim},
             {"measure", Tone::dim},
             {"lowest", Tone::dim},
             {"median", Tone::dim},
             {"highest", Tone::dim},
             {"in runs", Tone::dim}});
  std::string last;
  for (const v1::Band& band : plan.bands()) {
    if (controller::is_auxiliary(band.measure())) continue;
    const bool is_new = band.capability() != last;
    last = band.capability();
    table.add({{is_new ? band.capability() : ""},
               {band.measure()},
               {reading(band.low(), band.unit())},
               {reading(band.median(), band.unit())},
               {reading(band.high(), band.unit())},
               {reading(band.share(), v1::UNIT_RATIO)}});
  }
  return "\n" + paint("Predicted", Tone::strong, colour) +
         fmt::format(" by {} runs, seeds {} to {}{} (scenario time)\n",
                     controller::predicting_runs(plan), plan.first_seed(),
                     plan.first_seed() + plan.seeds() - 1,
                     plan.has_range_bands() ? ", over the scenario's ranges" : "") +
         table.text(colour) + widest_values(plan.range_bands(), colour);
}

std::string objectives_of(const v1::GameDayPlan& plan, Colour colour) {
  if (plan.objectives().empty()) return "";
  Table table({Align::left, Align::left, Align::left});
  for (const v1::PlannedObjective& objective : plan.objectives()) {
    v1::Bounds bounds;
    if (objective.has_at_least()) bounds.mutable_least()->set_value(objective.at_least());
    if (objective.has_at_most()) bounds.mutable_most()->set_value(objective.at_most());
    const bool has_bounds = bounds.has_least() || bounds.has_most();
    const std::uint32_t runs = controller::predicting_runs(plan);
    const auto missed = std::lround((1 - objective.predicted_met()) * runs);
    std::string text =
        missed == 0 ? "predicted to hold" : fmt::format("missed in {} of {} runs", missed, runs);
    if (missed == 0 && objective.shortened_by_s() > 0) text += " with the shortened fault";
    if (objective.capability().empty()) {
      const bool is_rpo = objective.measure() == "data_lost" && objective.has_is_at_risk();
      if (!is_rpo) text += "; probes cannot observe it";
      if (is_rpo && objective.is_at_risk()) text += "; only a `writes` probe can test it";
    }
    table.add({{objective.name()},
               {has_bounds ? readable_text(in_words(bounds, objective.unit())) : ""},
               {text, missed == 0 ? Tone::dim : Tone::bad}});
  }
  return "\n" + paint("Objectives", Tone::strong, colour) + "\n" + table.text(colour);
}

std::string warnings_of(const v1::GameDayPlan& plan, Colour colour) {
  if (plan.warnings().empty()) return "";
  std::string text = "\n" + paint("Warnings", Tone::warning, colour) + "\n";
  for (const std::string& warning : plan.warnings()) text += "  " + warning + "\n";
  return text;
}

std::string guards_of(const v1::GameDayPlan& plan, Colour colour) {
  const v1::Guards& guards = plan.deployment().guards();
  Table table({Align::left, Align::left});
  table.add({{"outside the band"},
             {fmt::format("a capability has an unpredicted outage of {}{}",
                          seconds(guards.outside_band()),
                          guards.tolerate_within_objectives() ? ", beyond its objectives" : "")}});
  table.add(
      {{"agent lost"}, {fmt::format("an agent is silent for {}", seconds(guards.agent_lost()))}});
  for (const std::string& capability : guards.never_down()) {
    table.add({{"never down"}, {capability}});
  }
  for (const std::string& check : sorted_names(guards.checks())) {
    table.add({{"check"}, {check + " fails"}});
  }
  table.add({{"unknown state"}, {"the state of a fault cannot be verified"}});
  table.add({{"blast radius"},
             {fmt::format("{} agent{} at the same time", plan.agents_hit(),
                          plan.agents_hit() == 1 ? "" : "s")}});
  return "\n" + paint("Guards", Tone::strong, colour) + "\n" + table.text(colour);
}

}  // namespace

std::string gameday_plan(const v1::GameDayPlan& plan, Colour colour) {
  std::string name = plan.scenario();
  if (!plan.variant().empty()) name += ", " + plan.variant();
  std::string text = paint(name, Tone::strong, colour);
  text += fmt::format(
      " on {}: {} {}\n\n", plan.deployment().deployment(), exact_duration(plan.horizon_s()),
      plan.pace() == 1 ? "simulated" : "in " + seconds(plan.horizon_s() / plan.pace()));
  text += baseline_text(plan, colour);
  text += injections_of(plan, colour) + work_of(plan, colour) + unbound_of(plan, colour) +
          bands_of(plan, colour) + objectives_of(plan, colour) + guards_of(plan, colour) +
          warnings_of(plan, colour);
  text += "\n" + paint("Bound to", Tone::strong, colour) + "\n";
  Table table({Align::left, Align::left});
  table.add({{"scenario"}, {plan.scenario_sha256()}});
  table.add({{"deployment"}, {plan.deployment_sha256()}});
  table.add({{"plan"}, {plan.prediction_sha256()}});
  return text + table.text(colour);
}

}  // namespace chokepoint::cli
